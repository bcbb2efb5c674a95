/** 起始页。问题就是相应场景的标题。 */

import type { Catalogue } from '../catalogue';

export const firstScreen: Catalogue['firstScreen'] = {
  head: '五台服务器共同维护一份一致的列表，部分服务器出故障也不怕。',
  invitation: '这就是 Raft。先看一分钟，再试着破坏它。',
  start: '开始：选出领导者',
  or: '或者直接看一个问题',
  explore: '我想自己探索',
  questions: {
    'leader-dies': '领导者崩溃了会怎样？',
    'two-leaders': '会同时有两个领导者吗？',
    'split-vote': '选票被瓜分了会怎样？',
    'majority-dies': '5 台中有 3 台崩溃会怎样？',
    'cut-off-leader': '写给被隔开的领导者的值会怎样？',
    'ask-follower': '客户端请求跟随者会怎样？',
  },
};
