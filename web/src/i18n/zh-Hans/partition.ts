import type { Catalogue } from '../catalogue';

export const partition: Catalogue['partition'] = {
  servers: (count) => `${count} 台服务器`,
  count: (have, of) => `${have}/${of} 台`,
  joint: (oldHave, oldOf, have, of) => `旧配置 ${oldHave}/${oldOf}，新配置 ${have}/${of}`,
  noVoters: '这里没有运行中的投票成员',
  outlooks: {
    commits: (count) => `${count}：可以提交`,
    can_elect: (count) => `${count}：可以选举`,
    waits: (count) => `${count}：只能等待`,
    majority: (count) => `${count}：多数派`,
    no_majority: (count) => `${count}：不过半`,
  },
  details: {
    stopped: (count) => `${count} 台没有运行`,
    withoutVote: (count) => `${count} 台没有投票权`,
    noLeader: '没有领导者',
    noLeaderYet: '还没有领导者',
    leads: (server) => `S${server} 是领导者`,
    stillLeads: (server) => `S${server} 仍是领导者`,
  },
  write: (value) => `在此写入 ${value}`,
  writeShort: '写入',
  preview: {
    cutOff: (count, all) => `隔开 ${all} 台中的 ${count} 台`,
    link: (one, other) => `切断链路 S${one}–S${other}`,
    crossed: '切断这道墙经过的链路',
    edge: (server) => `松开即隔开 S${server}`,
    join: (server, names) => `S${server} 加入 ${names}`,
    joinAll: '连通所有服务器',
  },
  hints: {
    nothing: '没有切断任何链路。请圈出要隔开的服务器。',
    everyServer: '这是整个集群。请只圈出要隔开的服务器。',
    already: (names) => `已经隔开：${names}。`,
    moved: (server) => `你移动了 S${server}。要隔开它，请从它旁边起笔把它圈起来。`,
    noLeader: '只有领导者接受写入，而这一侧票数不够，选不出领导者。',
    noLeaderYet: '只有领导者接受写入。请等这一侧选出领导者。',
  },
};
