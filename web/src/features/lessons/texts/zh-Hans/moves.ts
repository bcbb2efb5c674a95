/** The buttons of a task. */

import type * as en from '../en/moves';

const messages = (count: number): string => (count === 1 ? '这条消息' : `这 ${count} 条消息`);

export const MOVES: typeof en.MOVES = {
  write: (value, name) => (name ? `向 ${name} 写入 ${value}` : `写入 ${value}`),
  read: (key, name) => (name ? `在 ${name} 读取 ${key}` : `读取 ${key}`),
  transfer: (name) => `把领导权移交给 ${name}`,
  clock: (name, percent) => `让 ${name} 的时钟以 ${percent}% 的速度运行`,
  lyingDisk: (name) => `让 ${name} 的磁盘谎报`,
  ofServer: {
    crash: (name) => `让 ${name} 崩溃`,
    restart: (name) => `重启 ${name}`,
    time_out: (name) => `让 ${name} 超时`,
    pause: (name) => `暂停 ${name}`,
    resume: (name) => `让 ${name} 继续运行`,
    slow: (name) => `改变 ${name} 的速度`,
    heartbeat: (name) => `让 ${name} 发送心跳`,
    compact: (name) => `让 ${name} 创建快照`,
    set_disk: (name) => `更改 ${name} 的磁盘`,
    edit_disk: (name) => `编辑 ${name} 的磁盘内容`,
    move: (name) => `移动 ${name}`,
  },
  members: {
    voter: (names) => `把 ${names} 加为投票成员`,
    learner: (names) => `把 ${names} 设为学习者`,
    none: (names) => `移除 ${names}`,
  },
  changeMembers: '变更成员',
  cutOff: (names) => `隔开 ${names}`,
  drawWall: '画出这道墙',
  cutLinks: '切断链路',
  changeLink: (from, to) => `更改链路 ${from} → ${to}`,
  holdTo: (name) => `扣住发往 ${name} 的消息`,
  ofMessages: {
    hold: (count) => `扣住${messages(count)}`,
    release: (count) => `放行${messages(count)}`,
    drop: (count) => `丢弃${messages(count)}`,
    duplicate: (count) => `复制${messages(count)}`,
    deliver: (count) => `送达${messages(count)}`,
    set_delay: (count) => `延迟${messages(count)}`,
  },
  ofCluster: {
    heal: '恢复网络',
    uncut: '恢复链路',
    remove_wall: '移除这道墙',
    set_wall: '更改这道墙',
    release_all: '放行被扣住的消息',
    new_server: '启动一台新服务器',
    leave_joint: '退出联合共识',
  },
  pressInstead: (label) => `下一个操作是“${label}”。`,
  wait: '请先让时间运行。',
  tooLate: '这样已经无法达成目标，请重做本步。',
};
