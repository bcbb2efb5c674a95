/** 打开、保存和打印课程。 */

import type { Catalogue } from '../catalogue';

export const teaching: Catalogue['teaching'] = {
  unknown: (attribute, found, names) => `${attribute} 是 ${found}；应为 ${names} 之一`,
  errors: {
    head: '无法打开课程',
    unchanged: '页面保持原样。',
    conflict: (one, other) => `同时给出了 ${one} 和 ${other}；应只给出其中一个`,
    inFile: (file, why) => `${file}：${why}`,
    atLine: (file, line, found, expected) => `${file} 第 ${line} 行：实际是 ${found}；应为 ${expected}`,
    lessons: (count) => `找到 ${count} 个课程；应为一个课程及其场景和译文`,
    together: (why, files) => `${why}。请把课程和 ${files} 一起选中或拖入`,
    tooLarge: (most) => `文件过大；最多 ${most} KiB`,
    missing: '主机上没有这个文件；应为课程文件的网址',
    unreachable: '请求失败；文件应与页面位于同一网站',
    unreadable: '文件没有读完；请再试一次',
  },
  share: {
    draft: '保存为课程',
    draftAbout: '这次运行的每个书签成为一步，文字由你来写。',
    needsBookmarks: '在每次操作前按 B 设置书签。每个书签成为一步。',
    drafted: (file) => `已保存 ${file}。写好文字后，把它拖到本页即可。`,
    handout: '把本课保存为单个文件',
    handoutAbout: '可分发给学生的页面，双击即可打开，不含你的回答。',
    htmlAbout: '把本课嵌入你自己的网页。',
    htmlCopied: '已复制本课的 HTML。',
    printAbout: '一份练习纸：每一步配一张图，答案在最后一页。',
  },
  sheet: {
    name: '姓名：',
    why: '为什么？',
    outcome: '会发生什么？为什么？',
    laboratory: '这一步需要使用页面上的超时实验室。',
    answers: (title) => `答案：${title}`,
  },
};
