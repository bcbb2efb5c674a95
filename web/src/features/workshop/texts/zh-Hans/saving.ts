/** “自己实现 Raft”中保存的代码、文件和链接。 */

import type * as en from '../en/saving';

export const SAVING: typeof en.SAVING = {
  results: {
    saved: '已保存在此浏览器中',
    full: '未保存：浏览器的存储空间已满。请下载代码，或删除旧版本。',
    forbidden: '未保存：本页无权使用浏览器的存储。离开前请下载代码。',
    newer: '未保存：已存储的代码来自本页的更新版本。请先下载代码，再刷新页面。',
    other_tab: '另一个标签页修改过代码。这里的代码已保存，那个标签页的代码已留作一个版本。',
    damaged: '已存储的代码已损坏。这里的代码已保存，损坏的内容已留作一个版本。',
  },
  changedElsewhere: '另一个标签页修改了代码。如果在这里继续输入，那边的代码会留作一个版本。',
  versions: {
    passed: (stage) => `通过第 ${stage} 关`,
    work: (stage) => `第 ${stage} 关未完成的代码`,
    replaced: (stage) => `在第 ${stage} 关被替换`,
    other_tab: (stage) => `来自另一个标签页，第 ${stage} 关`,
    file: (stage) => `来自进度文件，第 ${stage} 关`,
    link: (stage) => `修改过的链接代码，第 ${stage} 关`,
    damaged: (stage) => `在第 ${stage} 关发现的损坏数据`,
  },
  notOpened: (name, why) => `无法打开 ${name}：${why}。`,
  codeTooLong: (found, most) => `代码有 ${found} 个字符；最多允许 ${most} 个`,
  file: {
    ending: '扩展名不对；应为 .js 或 .py',
    empty: '文件是空的；应包含 Raft 类',
  },
  link: {
    unpacked: (most) => `数据解压后超过了 ${most} 字节的上限`,
    newer: (found, known) => `链接的版本是 ${found}；本页只能读取版本 ${known}`,
    wrong: (field, found, expected) => `${field} 的值：${found}；应为：${expected}`,
    missing: '缺失',
    whole: (least, most) => `${least} 到 ${most} 之间的整数`,
    language: '"javascript" 或 "python"',
    text: '文本',
    name: '测试的名称',
    object: '对象',
    list: '对象的列表',
  },
};
