/** 起始页。问题就是相应场景的标题。 */

import type { Catalogue } from '../catalogue';

export const firstScreen: Catalogue['firstScreen'] = {
  head: '五台服务器，维护一份一致的列表，部分出故障也不怕。',
  invitation: '这就是 Raft。先看一分钟，再试着破坏它。',
  start: '开始一分钟导览',
  ways: {
    learn: ['学习 Raft', '一门课程：先预测，再动手'],
    explore: ['动手破坏', '让服务器崩溃、切断链路、关闭规则'],
    build: ['自己实现 Raft', '十二关，用 JavaScript 或 Python'],
    own: ['检查你自己的 Raft', '你的 raft.go、轨迹或运行日志'],
  },
  scenes: '简短的场景，以及论文中的图',
  or: '或者直接看一个问题',
  questions: {
    'leader-dies': '领导者崩溃了会怎样？',
    'two-leaders': '会同时有两个领导者吗？',
    'split-vote': '选票被瓜分了会怎样？',
    'majority-dies': '5 台中有 3 台崩溃会怎样？',
    'cut-off-leader': '写给被隔开的领导者的值会怎样？',
    'ask-follower': '客户端请求跟随者会怎样？',
  },
};
