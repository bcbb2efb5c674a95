/** The places of the site that are not items of the catalogue. The first three are offered when nothing matches. */

import type { Kind } from '../../../src/catalogue/catalogue';

type Texts = readonly [title: string, sentence: string, otherNames: string];

export interface Place {
  readonly address: string;
  /** A build has the place if it has items of this kind. Stages come with all features, and sections with all documents. */
  readonly comesWith: Kind;
  readonly en: Texts;
  readonly 'zh-Hans': Texts;
}

export const PLACES: Readonly<Record<string, Place>> = {
  learn: {
    address: '?learn',
    comesWith: 'scene',
    en: ['Learn', 'Raft by chapter.', 'lessons, course, chapters, contents'],
    'zh-Hans': ['学习', '按章节学习 Raft。', '课程，目录'],
  },
  essay: {
    address: 'invent-raft.html',
    comesWith: 'section',
    en: [
      'Invent Raft',
      'An essay with live figures. Start with one server, break it, and add each rule when you need it.',
      'essay, invent, raft, what is raft, how does raft work, raft explained, consensus, what is consensus, beginner',
    ],
    'zh-Hans': [
      '发明 Raft',
      '一篇带交互插图的文章：从一台服务器开始，把它弄坏，再逐条加上规则。',
      '文章，什么是 Raft，Raft 是什么，原理，入门，共识',
    ],
  },
  practise: {
    address: '?practise',
    comesWith: 'change',
    en: [
      'Practise',
      'Test yourself with questions on Raft, and see your wrong answers.',
      'practice, exam, exercises, homework, exam preparation, interview questions, my wrong answers, my mistakes',
    ],
    'zh-Hans': ['练习', '用关于 Raft 的题目考考自己，并查看答错的题。', '考试，面试题，复习，错题'],
  },
  sequel: {
    address: 'keep-raft-running.html',
    comesWith: 'section',
    en: [
      'Keep Raft running',
      'The second essay: what real systems add to Raft, and four cases in which it went wrong.',
      'second essay, raft in production, real incidents',
    ],
    'zh-Hans': [
      '让 Raft 持续运行',
      '第二篇文章：真实系统给 Raft 加上了什么，以及四个出错的案例。',
      '第二篇文章，生产环境，真实事故',
    ],
  },
  test: {
    address: '?practise=test',
    comesWith: 'change',
    en: [
      'Test me',
      'Twelve questions that start with the rules you missed.',
      'quiz, quiz me, exam, test myself, ten questions',
    ],
    'zh-Hans': ['考考我', '一轮题目，先问你答错过的。', '测验，自测，十道题'],
  },
  quiz: {
    address: '#logs=quiz',
    comesWith: 'stage',
    en: ['Log quiz', 'A new question on a set of logs, with its answer.', 'quiz, quiz me'],
    'zh-Hans': ['日志测验', '一道关于一组日志的新题目，附有答案。', '测验'],
  },
  reads: {
    address: '#logs=reads',
    comesWith: 'stage',
    en: ['Read quiz', 'Which values can this read return?', 'history quiz'],
    'zh-Hans': ['读取测验', '这次读取可能返回哪些值？', '历史测验'],
  },
  server: {
    address: '#logs=server',
    comesWith: 'stage',
    en: ['Be the server', 'Ten messages arrive, and you reply by the rules of Figure 2.', 'game, drill, receiver'],
    'zh-Hans': ['你来当服务器', '十条消息依次到达，由你按图 2 的规则回复。', '游戏，扮演，接收方'],
  },
  solver: {
    address: '#logs=',
    comesWith: 'stage',
    en: [
      'Solve an exam question',
      'Type the logs of a cluster. See whether a run can produce them, who can be elected, and which entries are safe. Or type a history, or a message to a server.',
      'Solve logs, Check my logs, solver, homework, is this history linearizable, what does the server reply, possible logs, impossible logs',
    ],
    'zh-Hans': [
      '求解考题',
      '输入集群的日志，看它们能否出现、谁能当选、哪些条目是安全的。也可以输入操作历史，或发给服务器的消息。',
      '求解日志，检查我的日志，求解器，作业，判断操作历史是否线性一致',
    ],
  },
  break: {
    address: '?break',
    comesWith: 'change',
    en: ['Break Raft', 'Change one rule, guess the result, and see what happens.', 'Change Raft, all changes, what if'],
    'zh-Hans': ['破坏 Raft', '改动一条规则，先猜结果，再看会发生什么。', '修改 Raft，改动 Raft'],
  },
  'own-change': {
    address: '?break=own',
    comesWith: 'stage',
    en: [
      'Your own change',
      'Edit the code of a Raft, and search for a run in which it does harm.',
      'Change Raft, my own change',
    ],
    'zh-Hans': ['自己改代码', '修改 Raft 的代码，并搜索会造成危害的运行。', '修改 Raft'],
  },
  code: {
    address: '?code',
    comesWith: 'stage',
    en: [
      'Code',
      'Write a Raft, run your raft.go, or check a trace or server logs.',
      'Bring your own Raft, raft.go, run my raft.go, 6.824, 6.5840, MIT lab, TinyKV, CMU, 15-440, 14-736, Go lab, debug, debug my raft, test my implementation, my code',
    ],
    'zh-Hans': [
      '编程',
      '自己写 Raft，运行你的 raft.go，或检查轨迹和服务器日志。',
      '调试，我的代码，测试我的实现，MIT 实验，作业',
    ],
  },
  build: {
    address: '#build=',
    comesWith: 'stage',
    en: [
      'Build your own Raft',
      'Twelve stages in JavaScript or Python, in this page.',
      'implement raft, write raft, editor, programming',
    ],
    'zh-Hans': ['自己实现 Raft', '在本页用 JavaScript 或 Python 分十二步完成。', '写代码，编辑器，手写'],
  },
  play: {
    address: '',
    comesWith: 'scene',
    en: [
      'Playground',
      'Crash servers, cut the network and write values in a running cluster.',
      'home, front page, sandbox, simulator, visualization',
    ],
    'zh-Hans': ['自由探索', '在运行中的集群里让服务器崩溃、切断网络、写入值。', '首页，模拟器，可视化'],
  },
  progress: {
    address: '?learn=progress',
    comesWith: 'scene',
    en: [
      'Your progress',
      'At the foot of Learn. Save your progress to a file, load one, or reset it.',
      'progress, save my progress, load my progress, reset my progress, delete my progress, start the course again',
    ],
    'zh-Hans': [
      '学习进度',
      '在“学习”页的末尾：可以把进度保存为文件、从文件导入，或者重置。',
      '进度，保存进度，重置进度，删除进度',
    ],
  },
  gallery: {
    address: 'figures.html',
    comesWith: 'section',
    en: ['Gallery of figures', 'Live figures to copy into course notes and slides.', 'gallery, figures'],
    'zh-Hans': ['插图库', '可以复制到讲义和幻灯片里的交互插图。', '插图，图库'],
  },
  manual: {
    address: 'manual/index.html',
    comesWith: 'section',
    en: [
      'Manual',
      'How to use, embed and host the playground, and its commands and formats.',
      'documentation, docs, reference',
    ],
    'zh-Hans': ['手册', '使用、嵌入和部署的方法，以及命令和格式（英文）。', '文档，说明书'],
  },
};
