/** “练习”页和“十道题”。 */

import type * as en from './en';

export const PRACTISE: typeof en.PRACTISE = {
  lead: '检验你对 Raft 的理解，或核对自己的习题。',
  unknown: (name) => `没有名为“${name}”的练习。请在本页选择。`,
  missed: (count) => `${count} 道错题`,
  exercises: {
    server: {
      title: '你来当服务器',
      about: '十条消息依次到达。由你决定接受还是拒绝，并更新任期、日志和 commitIndex。',
    },
    break: { title: '破坏 Raft', about: '按章节列出对 Raft 规则的全部改动。先猜最坏的后果，再观看过程。' },
    quiz: { title: '日志测验', about: 'Raft 可能产生这些日志吗？谁能赢得下一次选举？哪些条目必定保留？' },
    reads: { title: '读取测验', about: '三个客户端并发读写。线性一致读可能返回哪些值？' },
    own: { title: '自己改代码', about: '用 JavaScript 修改一份可运行的 Raft，本页会为你的改动搜索反例。' },
    logs: {
      title: '求解考题',
      about: '粘贴日志、操作历史或消息，查看谁能当选、是否满足线性一致性，或服务器会怎么处理。',
    },
    review: { title: '复习课程', about: '重做课程中未答对的问题。' },
  },
};

export const ROUND: typeof en.ROUND = {
  name: '十道题',
  about: '既有对 Raft 的改动，也有日志测验。先出错题，再出新题。',
  aboutChanges: '猜一猜十项改动对 Raft 的影响。先出错题，再出新题。',
  start: '开始答题',
  restart: '新开一轮',
  resume: (number, count) => `继续：第 ${number}/${count} 题`,
  last: (score) => `上一轮：${score}`,
  position: (number, count) => `第 ${number}/${count} 题`,
  foreign: '这个浏览器里没有那一轮，所以开始了新的一轮。要把某道题发给别人，请用“分享”。',
  missing: '这道题未能加载。你可以跳过此题。',
  finish: '查看结果',
  summary: '十道题的结果',
  score: (right, count) => `${count} 题答对 ${right} 题`,
  missedFirst: '下一轮会先出错题。',
  again: '再来十道题',
  outcomes: { right: '答对', wrong: '答错', skipped: '跳过' },
  quiz: {
    unanswered: '日志测验',
    possible: '日志测验：这些日志可能出现吗？',
    winners: '日志测验：谁能当选？',
    certain: '日志测验：哪些条目必定保留？',
    doomed: '日志测验：哪些条目必定丢失？',
  },
};
