/** “设置”下的开关，以及报告性质被破坏的卡片。 */

import type { Catalogue } from '../catalogue';

export const switches: Catalogue['switches'] = {
  newRun: '新的运行',
  servers: '服务器',
  seed: '种子',
  more: '更多选项',
  replays: '更改设置后，你的操作会按新设置重放。',
  compare: '对比',
  compareAbout: '并排显示新设置和原设置下的运行',
  list: {
    pre_vote: {
      tells: '服务器在进入新任期之前，先询问自己能否赢得它。这样，从墙后回来的服务器不会迫使领导者下台。',
      section: 'D§9.6',
    },
    check_quorum: {
      tells: '领导者一旦与多数派失联就主动下台；服务器只要还能收到领导者的消息，就不理会别人的投票请求。',
      section: 'D§6.2',
    },
    lease_reads: {
      tells: '只要不可能有别人当选，领导者就不必询问任何人，直接响应读请求：从多数派响应过的那次心跳起，为时一个最短的选举超时。若想亲手在这段时间内操作，请把选举超时调长。',
      section: 'D§6.4.1',
    },
    eager_commit: {
      tells: '一有提交就立刻通知跟随者，而不是等到下一次心跳。',
      section: 'P§5.3',
    },
  },
  preVoteAlone: '没有多数派检查时，只能联系到少数服务器的领导者可能使集群无法选举，也无法提交。请同时打开“多数派检查”。',
  leaseNeeds: '请先打开“多数派检查”：租约的前提是服务器会继续认可自己的领导者。',
  snapshots: ['每隔', '条日志创建一次快照'],
  snapshotsTell: '服务器自上次快照以来应用了这么多条日志后，就再创建一次快照，并丢弃此前的日志；0 表示只在收到指示时才创建。',
  snapshotsSection: 'P§7',
  must: '关掉一条规则',
  mustTell: '这些规则 Raft 缺一不可。关掉一条，看看它防范的是什么：图 3 的各条性质及其依据始终都在检查之中。',
  without: (what) => `否则：${what}`,
};

export const violation: Catalogue['violation'] = {
  violated: (property) => `“${property}”被破坏。`,
  playOn: '继续播放',
  showHarm: '看看会出什么事',
  evidence: '证据何在',
};
