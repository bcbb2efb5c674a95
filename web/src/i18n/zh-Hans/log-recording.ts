/** 普通运行日志的文字：故障和事件。 */

import type { Catalogue } from '../catalogue';

const term = (number: number): string => (number > 0 ? `任期 ${number}` : '任期未知');

export const logRecording: Catalogue['logRecording'] = {
  day: (day) => `第 ${day} 天`,
  hint: '虚线是推断的；“?”表示未知。',
  thinned: (count) => `日志很长，“事件”省略了 ${count} 行普通内容，选举都已保留。所有行可在“文件”中查看。`,
  failure: {
    head: (count) => `文件记录了 ${count} 次故障`,
    more: (count) => `另有 ${count} 次，见“检查”。`,
  },
  durations: {
    under: (time) => `不到 ${time}`,
    at_least: (time) => `至少 ${time}`,
    at_most: (time) => `至多 ${time}`,
  },
  states: {
    timeout: (server) => `S${server} 没有按时收到领导者的消息。`,
    campaign: (server) => `S${server} 请求投票。`,
    transfer: (server) => `S${server} 参与移交领导权。`,
    lost_quorum: (server) => `S${server} 与多数派失联。`,
    higher_term: (server) => `S${server} 见到了更高的任期。`,
    slow_disk: (server) => `S${server} 写盘很慢。`,
    failed_contact: (server, other) =>
      other > 0 ? `S${server} 联系不上 S${other}。` : `S${server} 联系不上另一台服务器。`,
    late_heartbeat: (server) => `S${server} 的心跳发晚了。`,
    overload: (server) => `S${server} 运行缓慢。`,
    removed: (server, other) => `S${server} 报告 S${other > 0 ? other : server} 被移除。`,
    restored: (server) => `S${server} 报告数据已从备份恢复。`,
    no_leader: (server) => `S${server} 没有领导者。`,
    new_leader: (server) => `S${server} 得知已选出领导者。`,
    resigns: (server) => `S${server} 宣布即将下台。`,
    connected: (server) => `S${server} 与另一台服务器建立了连接。`,
    wrong_cluster: (server) => `S${server} 与另一台服务器不属于同一集群。`,
    vote_refused: (server, other) => (other > 0 ? `S${server} 拒绝给 S${other} 投票。` : `S${server} 拒绝投票。`),
    disk_error: (server) => `S${server} 写盘失败。`,
    not_voter: (server) => `S${server} 没有投票权，不发起选举。`,
    error: (server) => `S${server} 记录了一条不常见的错误。`,
    stopped: (server) => `S${server} 正在关闭。`,
    exited: (server) => `S${server} 已完成关闭。`,
    started_empty: (server) => `S${server} 启动时没有已落盘的任期。`,
    panicked: (server) => `S${server} 因致命错误退出。`,
    restarted: (server) => `S${server} 重启。`,
    last_line: (server) => `这是 S${server} 在停顿前的最后一行。`,
    follower: (server) => `S${server} 是跟随者。`,
    vote_from: (server, other) => `S${server} 得到 S${other} 的选票。`,
    leader_is: (server, other) => (other === server ? `S${server} 确认自己是领导者。` : `S${server} 跟随 S${other}。`),
    leader_lost: (server, other) =>
      other > 0 && other !== server ? `S${server} 不再跟随 S${other}。` : `S${server} 不知道谁是领导者。`,
  },
  events: {
    term: (server, number) => (number > 0 ? `S${server} 处于任期 ${number}。` : `S${server} 的任期未知。`),
    candidate: (server) => `S${server} 发起选举。`,
    leader: (server) => `S${server} 成为领导者，任期未知。`,
    inferredLeader: (server, number) => `据推断，S${server} 是领导者（${term(number)}）。`,
    step_down: (server) => `S${server} 下台。`,
    start: (server, number) => `S${server} 启动（${term(number)}）。`,
    crash: (server) => `S${server} 的进程结束。`,
    gap: (server) => `已识别的行都没有显示 S${server} 此时在做什么。`,
    gapToRestart: (server) => `已识别的行都没有显示 S${server} 从此时到重启之间做了什么。`,
  },
};
