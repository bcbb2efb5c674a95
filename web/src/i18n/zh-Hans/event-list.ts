/** 事件列表的控件，以及打开解释的问题。 */

import type { Catalogue } from '../catalogue';

export const eventList: Catalogue['eventList'] = {
  echoes: {
    learn: (count) => `共 ${count} 个跟随者得知此事`,
    copy: (count) => `共 ${count} 个跟随者完成复制`,
    refuse: (count) => `共 ${count} 台服务器这样拒绝`,
    vote: (count) => `共 ${count} 台服务器这样投票`,
  },
  all: '也列出消息和定时器',
  only: (servers) => `只看 ${servers}`,
  subject: '列出的事件',
  anySubject: '所有主题',
  subjects: {
    elections: '选举与任期',
    log: '日志与提交',
    members: '成员',
    snapshots: '快照',
    clients: '客户端与读取',
    messages: '消息',
    done: '操作与崩溃',
  },
  noneSuch: '这类事件还没有发生过。',
  onlyRoutine: '最近只有次要事件，例如例行的消息和定时器。',
  goTo: '转到这一时刻',
  why: '为什么？',
  read: '消息',
  readAbout: '查看这条消息',
  whyAbout: '是什么导致了它',
  more: '显示更多',
  gap: '事件没有全部列出。',
  ask: {
    message: '它为什么被发送？',
    role: {
      follower: '它为什么是跟随者？',
      pre_candidate: '它为什么是预候选人？',
      candidate: '它为什么是候选人？',
      leader: '它为什么是领导者？',
    },
    term: (term) => `它为什么在任期 ${term}？`,
    vote: (server, to) => (server === to ? '它为什么投票给自己？' : `它为什么投票给 S${to}？`),
    anyVote: '它为什么投票？',
    noVote: '它在自己的任期没有投票给任何服务器。',
    entry: (server) => `S${server} 为什么持有它？`,
  },
};
