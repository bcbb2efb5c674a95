/** 服务器周围发生的事，以及对运行所做的操作。 */

import { type EntryId, n, s, told, word } from '../event-fields';
import type { Catalogue } from '../catalogue';
import { settingText } from '../format';
import { listed } from './common';
import { properties } from './properties';
import { refused } from './rejected-messages';
import { called, client, entry, ms, quoted, range, spaced, way } from './event-helpers';

const servers = (ids: readonly number[]): string => listed([...ids].sort((a, b) => a - b).map((id) => `S${id}`));

export const happenings: Catalogue['happenings'] = {
  sent: (r) => `${s(r['from'])} 在任期 ${n(r['term'])} 向 ${s(r['to'])} 发送 ${called(r['name'])}。`,
  delivered: (r) => `${way(r, '消息')}到达。`,
  lost: (r) => {
    const why: Record<string, string> = { receiver_down: '：接收者已崩溃', too_many_in_flight: '：在途的消息太多', by_hand: '：被丢弃了', backlog_full: '：接收者那里等待处理的太多' };
    return `${way(r, '消息')}丢失${why[String(r['why'])] ?? ''}。`;
  },
  blocked: (r) => `${way(r, '消息')}${n(r['wall']) > 0 ? `被墙 ${n(r['wall'])} 挡住` : '遇到被切断的链路而停下'}。`,
  duplicated: (r) => `${way(r, '消息')}变成了两份。`,
  waits: (r) => `${way(r, '消息')}到达，等待 ${s(r['to'])} 处理。`,
  held: (r) => `${way(r, '消息')}被扣在原处。`,
  released: (r) => `${way(r, '消息')}继续前进。`,
  link_turned: (r) => `${way(r, '链路')}${r['cut'] === true ? '断开' : '恢复'}。`,
  crashed: (r) =>
    n(r['written']) > 0
      ? `${s(r['server'])} 在写盘途中崩溃：其中 ${n(r['written'])} 段已落盘；没有落盘的内容全部丢失。`
      : `${s(r['server'])} 崩溃：磁盘上没有的内容全部丢失。`,
  restarted: (r) => `${s(r['server'])} 以磁盘上的内容重新启动。`,
  refused: (r) => `${s(r['server'])} 拒收来自 ${s(r['from'])} 的一条消息：${told(refused, r['why'])}。`,
  server_appeared: (r) => `${s(r['server'])} 出现，磁盘是空的。它还不是成员，等待别人把日志发给它。`,
  leadership_lost: (r) => {
    const [from, last] = [n(r['uncertain_from']), n((r['last'] as EntryId | undefined)?.index)];
    return from > last ? `${s(r['server'])} 不再是领导者；它追加的一切都已提交。` : `${s(r['server'])} 不再是领导者，不知道${range(from, last)} 的条目最终能否提交。`;
  },
  change_abandoned: (r) => `${s(r['server'])} 不再变更成员：${s(r['learner'])} 没有赶上进度。`,
  snapshot_unreadable: (r) => `${s(r['server'])} 无法读取快照（${entry(r['last_included'])}），以空的状态继续。`,
  read_answered: (r) => `${s(r['server'])} 读取${quoted(r['key'])}，截至索引 ${n(r['index'])}：${typeof r['value'] === 'string' ? quoted(r['value']) : '从未写入过'}。`,
  read_failed: (r) => {
    const why: Record<string, string> = {
      leadership_lost: '就它所知，被询问的领导者已不再是领导者',
      timed_out: '在一个选举超时内没有响应',
      not_leader: '它询问的服务器不是领导者',
      crashed: '它崩溃了',
    };
    return `${s(r['server'])} 没有响应对${quoted(r['key'])}的读取：${word(why, r['why'])}。`;
  },
  client_requested: (r) => {
    const text = String(r['value'] ?? '');
    const append = /^([^=]*)\+=(.*)$/s.exec(text);
    if (r['reads']) return `${client(r)}向 ${s(r['server'])} 读取${quoted(text.slice(0, -1))}。`;
    return append ? `${client(r)}请 ${s(r['server'])} 把${quoted(append[2])}追加到${quoted(append[1])}。` : `${client(r)}请 ${s(r['server'])} 写入${quoted(text)}。`;
  },
  client_answered: (r) => `${client(r)}得到 ${s(r['server'])} 的响应：${typeof r['value'] === 'string' ? `读到${quoted(r['value'])}` : '所请求的已完成'}。`,
  client_gave_up: (r) => `${client(r)}不再等待 ${s(r['server'])} 的响应：这项操作可能已经完成，可能稍后完成，也可能永远不会完成。`,
  client_retries: (r) => {
    const why: Record<string, string> = {
      no_answer: '没有及时得到响应',
      not_leader: '它询问的服务器不是领导者',
      replaced: '它的条目所在的位置已是另一个条目',
      not_read: '它询问的服务器无法响应读请求',
      unknown: '它询问的服务器已说不清结果如何',
    };
    return `${client(r)}改为询问 ${s(r['server'])}：${why[String(r['why'])] ?? '它再试一次'}。`;
  },
  input_refused: (r) => `一项操作无法执行：${String(r['why'])}。`,
  violated: (r) => `“${properties.list[r['property'] as keyof typeof properties.list]?.[0] ?? String(r['property'])}”被破坏。`,
};

const leader = (server: number | undefined): string => (server ? ` ${s(server)} ` : '领导者');
const direction = ({ from, to }: { from: number; to: number }): string => `从 S${from} 到 S${to} `;

export const inputs: Catalogue['inputs'] = {
  crash: ({ server }) => `S${server} 被强制崩溃。`,
  restart: ({ server }) => `S${server} 被重启。`,
  pause: ({ server }) => `S${server} 被暂停：发给它的一切都要等待。`,
  resume: ({ server }) => `S${server} 恢复运行；等待中的内容现在得到处理。`,
  slow: ({ server, step_us }) => (step_us > 0 ? `S${server} 变慢：每件事要用 ${ms(step_us)}。` : `S${server} 恢复正常速度。`),
  set_disk: ({ server, us_min, us_max, lies }) => `S${server} 的磁盘设置改变：一次写盘要用 ${ms(us_min)} 到 ${ms(us_max)}${lies ? '，而且会在崩溃仍会丢失内容时就报告已完成' : ''}。`,
  edit_disk: ({ server, term, voted_for: vote, keep, log }) => {
    const changes = [
      term === undefined ? '' : `任期 ${term}`,
      vote === undefined ? '' : vote > 0 ? `选票投给 S${vote}` : '没有投票',
      keep === undefined ? '' : keep > 0 ? `日志保留到索引 ${keep}` : '不保留日志',
      log?.length ? '其后是新的条目' : '',
    ];
    return `S${server} 的磁盘被改写：${changes.filter(Boolean).join('，')}。`;
  },
  set_clock: ({ server, rate_ppm, ahead_us }) => `S${server} 的时钟现在以真实时间的 ${settingText(rate_ppm / 10_000)}% 运行${ahead_us ? `，并拨快 ${ms(ahead_us)}` : ''}。`,
  time_out: ({ server }) => `S${server} 被强制超时。`,
  heartbeat: ({ server }) => `S${server} 被要求发送心跳。`,
  compact: ({ server }) => `S${server} 被要求创建快照。`,
  new_server: () => '一台新服务器启动。',
  set_members: ({ server, voters, learners }) => `请求${leader(server)}变更成员：投票成员为 ${servers(voters)}${learners?.length ? `，学习者为 ${servers(learners)}` : ''}。`,
  leave_joint: ({ server }) => `请求${leader(server)}退出联合共识。`,
  read: ({ server, key }) => `客户端向${server ? ` ${s(server)} ` : '集群'}读取${quoted(key ?? 'x')}。`,
  transfer: ({ server, to }) => `S${server} 被要求把领导权移交给 S${to}。`,
  propose: ({ server, value }) => `向${server ? ` ${s(server)} ` : '集群'}写入${quoted(value)}。`,
  cut: (link) => `切断${direction(link)}的链路。`,
  uncut: (link) => `修复${direction(link)}的链路。`,
  partition: ({ groups }) => `网络分区：${groups.map((group) => servers(group)).join(' | ')}${groups.length === 1 ? ' 与其余服务器断开' : ''}。`,
  heal: () => '网络恢复：所有的墙被移除，所有的链路被修复。',
  flap: (link) => `让${direction(link)}的链路反复断开又恢复。`,
  hold: ({ message }) => `消息 ${message} 被扣住。`,
  release: ({ message }) => `消息 ${message} 被放行。`,
  drop: ({ message }) => `消息 ${message} 被丢弃。`,
  deliver: ({ message }) => `消息 ${message} 被立即送达。`,
  duplicate: ({ message }) => `消息 ${message} 被复制。`,
  set_delay: ({ message, us }) => `消息 ${message} 改为从现在起 ${ms(us)} 后到达。`,
  hold_latest: (link) => `扣住${direction(link)}的最新一条消息。`,
  release_all: () => '所有被扣住的消息都被放行。',
  set_link: (link) => `改变${direction(link)}的链路。`,
  move: ({ server }) => `S${server} 被移动。`,
  wall: ({ wall }) => `墙 ${wall} 已放置：它切断穿过它的链路。`,
  set_wall: ({ wall, loss_ppm = 1_000_000, stops = 'both' }) => {
    const what = stops === 'both' ? '消息' : '来自一侧的消息';
    return `墙 ${wall} 的设置改变：它挡住${loss_ppm === 1_000_000 ? `所有${what}` : `${spaced(`${loss_ppm / 10_000}%`)} 的${what}`}。`;
  },
  remove_wall: ({ wall }) => `墙 ${wall} 被移除。`,
};
