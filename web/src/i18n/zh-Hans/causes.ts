/** The likely cause of a violation in Chinese. The engine writes the English sentence. */

import type { CauseFacts, Departure } from '../departure';

const PARTS = { term: '任期', vote: '投票', log: '日志' };

function predicate(it: Departure): string {
  switch (it.kind) {
    case 'not_saved':
      return `更改了自己的${PARTS[it.part]}，尚未保存就使用了它`;
    case 'restored_differently':
      return `重启后的${PARTS[it.part]}与上次保存时的不同`;
    case 'disk_lost':
      return '重启后的任期比已保存的更早。请检查它的磁盘和读盘的代码';
    case 'vote_changed':
      return `已在任期 ${it.term} 投票给 S${it.voted_for}，却在同一任期内忘记或更改了这一票`;
    case 'vote_not_recorded':
      return `投票给了 S${it.candidate}，却没有记入 votedFor`;
    case 'vote_for_older_log':
      if (it.candidate_last.index === 0) return `自己的日志中有条目，却投票给了日志为空的 S${it.candidate}`;
      return (
        `投票给了 S${it.candidate}，其日志止于任期 ${it.candidate_last.term} 的条目 ${it.candidate_last.index}。` +
        `它自己的日志更新，止于任期 ${it.own_last.term} 的条目 ${it.own_last.index}`
      );
    case 'old_vote_counted':
      return `收到过先前任期的选票，随后不到多数派就成为任期 ${it.term} 的领导者`;
    case 'too_few_votes':
      return `连同自己只有 ${it.votes} 票，不到多数派，却成为任期 ${it.term} 的领导者`;
    case 'leadership_kept':
      return `进入了任期 ${it.term}，却仍然担任领导者`;
    case 'higher_term_ignored':
      return `收到了任期 ${it.seen} 的消息，却仍留在任期 ${it.term}`;
    case 'older_term_accepted':
      return `处于任期 ${it.term}，却按任期 ${it.sender_term} 的请求更改了日志`;
    case 'older_term_adopted':
      return `处于任期 ${it.term}，却没有拒绝任期 ${it.sender_term} 的消息，反而采用了该任期`;
    case 'truncated_without_conflict':
      return `删除了条目 ${it.index}，而领导者有相同的条目。只有冲突时才可以删除`;
    case 'appended_without_match':
      return `在条目 ${it.index} 之后追加，而领导者在该处的条目属于另一个任期`;
    case 'old_acknowledgement_counted':
      return `收到过先前任期的回复，随后不到多数派就提交了条目 ${it.index}`;
    case 'too_few_copies':
      return `提交了条目 ${it.index}，而只有 ${it.copies} 台服务器持有它，不到多数派`;
    case 'old_term_committed':
      return `是任期 ${it.term} 的领导者，还没有提交本任期的条目，就提交了任期 ${it.entry.term} 的条目 ${it.entry.index}`;
    case 'commit_beyond_match':
      return `提交到了条目 ${it.index}，超过了与领导者日志一致的最后一个条目`;
    case 'snapshot_kept_conflict':
      return `安装了到条目 ${it.index} 为止的快照，却保留了与它冲突的日志中此后的条目`;
    case 'kept_conflict':
      return `回复了成功，却保留了与领导者日志冲突的条目 ${it.index}`;
    case 'false_acknowledgement':
      return `回复说到条目 ${it.index} 为止都已成功，但它的日志还没有到这个条目`;
    case 'snapshot_went_back':
      return `从条目 ${it.from} 退回到了到条目 ${it.to} 为止的快照`;
  }
}

export const causeText = (cause: CauseFacts): string => `S${cause.server} ${predicate(cause)}。`;
