/** 每一种违反性质的情形各有一句话。 */

import type { Catalogue } from '../catalogue';
import { contradictionText, type ContradictionWords } from '../contradiction';
import { s } from '../event-fields';
import { clientName } from './client-name';
import { listed } from './common';

const CONTRADICTION: ContradictionWords = {
  operation({ client, name, kind, key, value, when, isComplete }, isRecorded) {
    const who = name ? ` ${name} ` : clientName(client, isRecorded);
    const subject = ({ first: '', then: '随后', meanwhile: '其间' }[when] + who).trimStart();
    const reads = isComplete ? `读取 ${key}，` : `开始读取 ${key}，后来`;
    if (kind === 'read') return `${subject}${reads}${value === null ? '没有读到值' : `得到“${value}”`}。`;
    return `${subject}${isComplete ? '完成' : '发起'}了${kind === 'append' ? `追加 ${key}+=` : `写入 ${key}=`}${value}。`;
  },
  answered: ({ client, name }, isRecorded) =>
    `${name ? `${name} ` : clientName(client, isRecorded)}在下一个操作开始之前收到了响应。`,
  noSource: '当时没有任何写入或追加能产生这个值。',
  emptyValue: '从未写入的键没有值，而不是空字符串。',
  replaced: '这个值当时已经被覆盖。',
  orderedByRead: (key, old, next) => `较早的读取表明，${key}=${old} 在 ${key}=${next} 开始之前就已生效。`,
  lacks: (text) => `这个值缺少“${text}”。`,
  repeats: (text, count) => `“${text}”在这个值中出现了 ${count} 次。`,
};

export const violations: Catalogue['violations'] = {
  two_leaders: (v) => `S${v.first} 和 S${v.second} 都担任过任期 ${v.term} 的领导者。`,
  voted_twice: (v) => `S${v.server} 在任期 ${v.term} 投了两次票：先投给 S${v.first}，又投给 S${v.second}。`,
  term_decreased: (v) => `S${v.server} 从任期 ${v.from} 退回到了任期 ${v.to}。`,
  restarted_in_older_term: (v) => `S${v.server} 曾在任期 ${v.sent_in} 启动或发出消息，重启后却回到了任期 ${v.term}。`,
  sent_later_term: (v) => `S${v.server} 还在任期 ${v.current_term}，却发出了任期 ${v.term} 的消息。`,
  leader_lacks_entry: (v) =>
    `任期 ${v.term} 的领导者 S${v.leader} 缺少条目 ${v.index}，而该条目在任期 ${v.committed_in} 已经提交。`,
  match_index_decreased: (v) => `S${v.leader} 把 S${v.follower} 的 matchIndex 从 ${v.from} 降到了 ${v.to}。`,
  next_index_too_low: (v) =>
    `S${v.leader} 为 S${v.follower} 记录的 nextIndex 是 ${v.next_index}，没有大于 matchIndex ${v.match_index}。`,
  log_gap: (v) => `S${v.server} 的日志只到索引 ${v.last}，却写入了条目 ${v.index}。`,
  leader_changed_log: (v) =>
    `任期 ${v.term} 的领导者 S${v.leader} 覆盖或删除了自己日志中的条目，位置在索引 ${v.index} 或之后。`,
  logs_differ: (v) =>
    `S${v.first} 和 S${v.second} 都存储过任期 ${v.term} 的条目 ${v.index}，但到该条目为止，两份日志并不相同。`,
  log_differs_from_earlier: (v) =>
    `S${v.server} 以前就有任期 ${v.term} 的条目 ${v.index}，但到该条目为止，当时的日志与现在不同。`,
  log_terms_decrease: (v) =>
    `S${v.server} 的条目 ${v.index} 属于任期 ${v.term}，前一个条目却属于任期 ${v.previous_term}。`,
  entry_of_later_term: (v) => `S${v.server} 还在任期 ${v.current_term}，却有任期 ${v.term} 的条目 ${v.index}。`,
  entry_not_in_initial_logs: (v) => `S${v.server} 有任期 ${v.term} 的条目 ${v.index}，但所有初始日志中都没有该条目。`,
  entry_without_leader: (v) => `S${v.server} 有任期 ${v.term} 的条目 ${v.index}，但没有观察到该任期有领导者。`,
  entry_not_from_leader: (v) =>
    `S${v.server} 有任期 ${v.term} 的条目 ${v.index}，但 S${v.leader} 担任该任期的领导者期间，没有在索引 ${v.last} 之后写入条目。`,
  term_not_saved: (v) =>
    `S${v.server} 发出了任期 ${v.term} 的消息，但该任期还没有落盘：磁盘上的任期不高于 ${v.saved_term}。`,
  vote_not_saved: (v) => `S${v.server} 在任期 ${v.term} 投票给 S${v.candidate}，但消息发出时选票还没有落盘。`,
  entries_not_saved: (v) =>
    `S${v.server} 确认了条目 ${v.index}，但该条目从未追加，或者还没有落盘：磁盘上没有索引 ${v.saved} 之后的条目。`,
  old_term_committed: (v) =>
    `任期 ${v.term} 的领导者 S${v.leader} 提交了任期 ${v.entry_term} 的条目 ${v.index}，却没有提交本任期的条目。`,
  committed_without_quorum: (v) =>
    `任期 ${v.term} 的领导者 S${v.leader} 提交了条目 ${v.index}，但已持久化的副本至多有 ${v.copies} 份，多数派需要 ${v.needed} 份。`,
  committed_without_joint_quorum: (v) =>
    `任期 ${v.term} 的领导者 S${v.leader} 提交了条目 ${v.index}，但已持久化的副本不够。新投票成员中至多有 ${v.copies} 份，需要 ${v.needed} 份；旧投票成员中至多有 ${v.old_copies} 份，需要 ${v.old_needed} 份。`,
  committed_entry_lost: (v, { servers }) =>
    `S${v.server} 丢失了已提交的条目 ${v.index}。现在 ${listed(servers.map(s))} 可以选出一个缺少该条目的领导者。`,
  committed_entry_missing: (v, { servers }) =>
    `S${v.server} 提交了条目 ${v.index}，但它在 ${listed(servers.map(s))} 上没有持久化。它们可以选出一个缺少该条目的领导者。`,
  acknowledged_entry_lost: (v, { servers }) =>
    `条目 ${v.index} 已向客户端确认，却在 S${v.server} 上丢失了。现在 ${listed(servers.map(s))} 可以选出一个缺少该条目的领导者。`,
  acknowledged_uncommitted: (v) => `S${v.server} 向客户端确认了索引 ${v.index} 处的写入，但该条目还没有提交。`,
  commit_index_decreased: (v) => `S${v.server} 把 commitIndex 从 ${v.from} 降到了 ${v.to}。`,
  committed_beyond_log: (v) => `S${v.server} 提交了索引 ${v.index}，但自己的日志没有这么长。`,
  committed_different_entries: (v) => `S${v.first} 和 S${v.second} 在索引 ${v.index} 处提交了不同的条目。`,
  committed_other_entry: (v) => `S${v.server} 在索引 ${v.index} 处提交的条目，与此前提交的不同。`,
  applied_out_of_order: (v) => `S${v.server} 本应接着应用条目 ${v.expected}，却应用了条目 ${v.index}。`,
  applied_other_entry: (v) => `S${v.server} 在索引 ${v.index} 处应用了一个没有提交的条目。`,
  state_differs: (v) => `应用到条目 ${v.index} 后，S${v.server} 的状态机与最先在该处观察到的状态不同。`,
  state_rolled_back: (v) => `S${v.server} 把状态机从索引 ${v.from} 回退到了 ${v.to}。`,
  snapshot_uncommitted: (v) => `S${v.server} 的快照覆盖到任期 ${v.term} 的条目 ${v.index}，但该条目没有提交。`,
  snapshot_configuration_differs: (v) => `S${v.server} 快照中的配置与已提交日志中的不同。`,
  latest_configuration_unused: (v) => `S${v.server} 没有使用日志中最新的配置（索引 ${v.index}）。`,
  committed_configuration_unused: (v) => `S${v.server} 没有使用自己最近提交的配置（索引 ${v.index}）。`,
  applied_configuration_unused: (v) => `S${v.server} 没有使用自己最近应用的配置（索引 ${v.index}）。`,
  quorums_disjoint: (v) => `S${v.server} 在索引 ${v.index} 处有一份配置，其多数派与前一份配置的多数派可能没有交集。`,
  concurrent_changes: (v) => `索引 ${v.previous} 处的配置还没有提交，S${v.server} 就在索引 ${v.index} 处有了新配置。`,
  stale_read: (v) =>
    `S${v.server} 用索引 ${v.index} 处的旧数据响应了读请求。而读请求发出之前，索引 ${v.answered} 处的操作已经完成。`,
  not_linearizable: (_, violation) =>
    `${contradictionText(violation, CONTRADICTION)}没有任何一种操作顺序能解释这次读取。`,
};
