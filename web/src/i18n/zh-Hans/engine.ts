/** 引擎拒绝操作的原因，按种类列出。 */

import type { Catalogue } from '../catalogue';
import { told, word } from '../event-fields';

const rejections: Catalogue['engine']['rejections'] = {
  not_leader: ({ leader }) => (leader === null ? '它不是领导者，也不知道谁是' : `它不是领导者；请尝试 S${leader}`),
  transfer_under_way: ({ to }) => `领导权正在移交给 S${to}`,
  no_transfer_to: ({ to }) => `领导权不能移交给 S${to}；请选择另一个投票成员`,
  leader_has_no_election_timer: () => '领导者没有选举定时器',
  lease_may_run: ({ us_ago }) => `${us_ago} 微秒前的租约可能仍然有效；请等待选举超时`,
  not_a_voter: () => '它不是投票成员',
  change_under_way: ({ index, learner }) => (learner ? `S${learner} 的提升仍在等待；请在它追上或领导者放弃后重试` : `索引 ${index} 处的成员变更尚未完成`),
  nothing_committed_in_term: ({ term }) => `任期 ${term} 还没有已提交的条目`,
  nothing_to_change: () => '配置中已是这些成员',
  not_joint: () => '当前配置不是联合配置',
  invalid_members: (why) => (why.because === 'empty' ? '配置中必须有投票成员' : why.because === 'twice' ? `S${why.server} 重复出现` : `S${why.server} 不能既是投票成员又是学习者`),
  batch_size: ({ found }) => `一批不能有 ${found} 条命令`,
  too_much_uncommitted: ({ found, limit }) => `未提交的数据将达到 ${found} 字节；应不超过 ${limit}`,
  cannot_compact: ({ upto, snapshot, applied }) => `快照索引是 ${upto}；应大于 ${snapshot} 且不超过 ${applied}`,
  terms_used_up: () => '任期已达上限',
  unknown_save: ({ claimed, issued }) => `写盘编号是 ${claimed}；不应超过 ${issued}`,
};

const unchanged: Catalogue['engine']['unchanged'] = {
  position: '服务器已在该位置',
  wall: '墙已经是这样设置的',
  partition: '链路已经这样切断',
  healed: '没有手动切断的链路，也没有墙',
  link: '链路已经是这样设置的',
  flap: '链路已经这样时断时续',
  held: '消息已被扣住',
  none_to_hold: '这条链路上没有可扣住的消息',
  not_held: '消息没有被扣住',
  none_held: '没有被扣住的消息',
  delay: '消息的延迟已是该值',
  paused: '服务器已暂停',
  not_paused: '服务器没有暂停',
  slow: '服务器的处理延迟已是该值',
  disk: '磁盘已经是这样设置的',
  content: '磁盘上已是这些内容',
  clock: '时钟已是该速度',
};

export const errors: Catalogue['engine']['errors'] = {
  invalid: ({ field, found, expected }) => `${field} 是 ${found}；应为 ${expected}`,
  server_is_down: ({ server }) => `S${server} 已崩溃；请先重启`,
  server_is_paused: ({ server }) => `S${server} 已暂停；请先恢复运行`,
  server_is_up: ({ server }) => `S${server} 正在运行；请先让它崩溃`,
  refused: ({ server, why }) => `S${server} 拒绝：${told(rejections as never, why)}`,
  cannot_start: ({ server, why }) => `S${server} 无法从磁盘启动：${why}`,
  already_cut: ({ from, to }) => `从 S${from} 到 S${to} 的链路已经切断`,
  not_cut: ({ from, to }) => `从 S${from} 到 S${to} 的链路没有手动切断`,
  no_such_message: ({ message }) => `消息 ${message} 不在途中`,
  too_many_in_flight: ({ at_most }) => `已达上限：最多 ${at_most} 条在途消息`,
  no_such_wall: ({ wall }) => `没有墙 ${wall}`,
  too_many_walls: ({ at_most }) => `已达上限：最多 ${at_most} 道墙`,
  too_many_servers: ({ at_most }) => `已达上限：最多 ${at_most} 台服务器`,
  nobody_leads: () => '没有领导者；请等待选举',
  too_many_waiting: ({ at_most }) => `已达上限：最多 ${at_most} 个等待中的请求`,
  too_many_inputs: ({ at_most }) => `已达上限：最多 ${at_most} 项操作`,
  nothing_to_change: ({ because }) => `什么也不会改变：${word(unchanged, because)}`,
  stopped: () => '运行已停在性质被破坏之处',
};

export const engine: Catalogue['engine'] = { errors, rejections, unchanged };
