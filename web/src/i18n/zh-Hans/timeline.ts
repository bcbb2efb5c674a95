/** 时间线、分支和原因。 */

import type { Catalogue } from '../catalogue';

export const past: Catalogue['past'] = {
  line: '时间线',
  moment: '时刻',
  of: (now, lived) => `${now}，已运行到 ${lived}`,
  leads: (leader, term) => `最近一次当选的是 S${leader}，任期 ${term}`,
  elected: (leader, term) => `S${leader} 当选，任期 ${term}`,
  committed: '有条目被提交',
  committedHere: (server, first, last, entries, nobodys) =>
    `S${server} 提交${first === last ? `条目 ${first}` : `条目 ${first} 到 ${last}`}：${entries}。${nobodys ? '领导者以它开始任期（§8），它不是客户端写入的：M 转到下一次提交，P 写入一个值。' : ''}`,
  noQuorum: {
    leader: {
      servers: (needed) => `无法选出领导者：找不到 ${needed} 台能互相通信的服务器。`,
      voters: '无法选出领导者：能互相通信的投票成员不构成多数派。',
      oldVoters: '无法选出领导者：联合共识还需要旧投票成员的多数派，但无法与其通信。',
    },
    commit: {
      servers: (needed) => `无法提交任何日志条目：找不到 ${needed} 台能互相通信的服务器。`,
      voters: '无法提交任何日志条目：能互相通信的投票成员不构成多数派。',
      oldVoters: '无法提交任何日志条目：联合共识还需要旧投票成员的多数派，但无法与其通信。',
    },
  },
  noCommit: {
    noLeader: '从此刻起的十个虚拟秒内没有提交任何日志条目：没有领导者。',
    waiting: (leader, index) => `从此刻起的十个虚拟秒内没有提交任何日志条目：S${leader} 仍在等待提交条目 ${index}。请检查它的链路和各服务器的磁盘。`,
  },
  outrun: (server, key, value) => `S${server} 此时已有 ${key} = ${value}。提出这次读取时，那次写入还没有得到响应，所以读取仍可算在它之前。`,
  violated: '有一条性质被破坏',
  harmed: '造成了损害',
  forked: '这个分支从这里开始',
  branches: {
    head: '分支',
    about: '回到过去再操作，就会产生新分支；每个分支都保留自己的完整过程。',
  },
};
