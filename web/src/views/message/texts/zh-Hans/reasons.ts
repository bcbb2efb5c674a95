/** 服务器作出决定的理由，用于消息卡片和求解器。 */

import type * as en from '../en/reasons';

export const REASONS: typeof en.REASONS = {
  entry: (index) => `条目 ${index}`,
  entries: (first, last) => `条目 ${first} 到 ${last}`,
  sameLastTerm: (term, index, own) => `最后的任期都是 ${term}，候选人的最后索引是 ${index}，自己的是 ${own}`,
  otherLastTerm: (term, own) => `候选人最后的任期是 ${term}，自己的是 ${own}，因此不比较长度`,
  of: {
    term_adopted: (me, term, own) => `任期 ${term} 高于 ${own}，S${me} 进入任期 ${term}，在新任期里还没有投票。`,
    stepped_down: (me) => `S${me} 成为跟随者。`,
    yielded: (me, leader) => `S${leader} 已在本任期当选，S${me} 成为跟随者，已投的票不变。`,
    old_request: (me, term, own) => `S${me} 拒绝：任期 ${term} 低于自己的任期 ${own}。`,
    heard_leader: (me, leader) => `S${leader} 是 S${me} 所在任期的领导者，S${me} 重置选举定时器。`,
    log_too_short: (me, index, last) => `S${me} 拒绝：自己没有条目 ${index}，最后的索引是 ${last}。`,
    other_term: (me, index, term, own) =>
      `S${me} 拒绝：自己的条目 ${index} 属于任期 ${own}，不是任期 ${term}。拒绝时不删除条目。`,
    start_matches: (me) => `S${me} 接受：prevLogIndex 为 0，与任何日志都匹配。`,
    prev_matches: (me, index, term) => `S${me} 接受：自己有任期 ${term} 的条目 ${index}。`,
    already_stored: (text) => `日志里已有${text}。`,
    removed: (index, term, own, text) => `原有的条目 ${index} 属于任期 ${own}，不是任期 ${term}，因此删除${text}。`,
    appended: (text) => `追加${text}。`,
    surplus_kept: (text) => `保留${text}：只有发生冲突才删除条目。`,
    commits_verified: (commit, leaders) => `只提交到 ${commit}，而不是 ${leaders}：这条消息只核对到这里。`,
    commits_all: (commit) => `按 leaderCommit 提交到 ${commit}。`,
    commit_lower: (commit, leaders) => `commitIndex 仍为 ${commit}：leaderCommit 只有 ${leaders}。`,
    commit_unverified: (commit, index) => `commitIndex 仍为 ${commit}：这条消息只核对到索引 ${index}。`,
    log_up_to_date: (text) => `候选人的日志至少一样新：${text}。`,
    vote_granted: (me, candidate) => `S${me} 在本任期还没有投票，于是投给 S${candidate}。`,
    vote_repeated: (me, candidate) => `S${me} 在本任期投的就是 S${candidate}，因此再次同意。`,
    already_voted: (me, voted) => `S${me} 拒绝：本任期已经投给了${voted === me ? '自己' : ` S${voted}`}。`,
    log_newer: (me, text) => `S${me} 拒绝。候选人的日志较旧：${text}。`,
    election_started: (me, term, index, lastTerm) =>
      `S${me} 成为任期 ${term} 的候选人，并投票给自己。RequestVote 中的 lastLogIndex 为 ${index}，lastLogTerm 为 ${lastTerm}。`,
    no_timer: (me) => `没有变化：S${me} 是领导者，没有选举定时器。`,
    vote_counted: (me, have, needed) => `S${me} 已有 ${have} 票，多数派需要 ${needed} 票。`,
    vote_denied: (me, from) => `S${from} 拒绝投票，S${me} 仍是候选人。`,
    counted_already: (me, from) => `S${me} 已经计入过 S${from} 的选票。`,
    elected: (me, term, next) => `S${me} 成为任期 ${term} 的领导者。各个 nextIndex 为 ${next}，matchIndex 为 0。`,
    old_reply: (me, term, own) => `S${me} 忽略这条回复：任期 ${term} 低于自己的任期 ${own}。`,
    not_candidate: (me) => `S${me} 不是候选人，因此不计票。`,
    not_leader: (me) => `S${me} 不是领导者，因此不再处理这条回复。`,
    matched: (me, follower, index) => `S${me} 把 S${follower} 的 matchIndex 提高到 ${index}。`,
    match_stays: (follower, index) => `S${follower} 的 matchIndex 仍为 ${index}：迟到或重复的回复不会使它回退。`,
    retries: (me, follower) => `S${me} 仍是领导者。如果失败是因为日志不匹配，就减小 S${follower} 的 nextIndex 后重试。`,
    leader_commits: (me, commit, copies) =>
      `条目 ${commit} 属于当前任期，已有 ${copies} 份副本，构成多数派，S${me} 提交到这里。`,
    commit_withheld: (me, index, term, own) =>
      `条目 ${index} 已在多数派上，但属于任期 ${term}，不是任期 ${own}，因此 S${me} 不提交。`,
    no_majority: (me, index, copies, needed) =>
      `S${me} 不提交：已知条目 ${index} 有 ${copies} 份副本，多数派需要 ${needed} 份。`,
    restarted: (me) => `S${me} 从磁盘读回任期、投票和日志，以跟随者身份启动，commitIndex 为 0。`,
    rejected: (text) => `正确的服务器不会发出这条消息：${text}。raft-core 将其丢弃。`,
  },
  flaws: {
    no_such_entry: (index, term) => `条目的索引和任期都从 1 开始，索引 ${index} 处不可能是任期 ${term}`,
    term_falls: (index, term, after) => `条目 ${index} 属于任期 ${term}，却排在任期 ${after} 之后`,
    entry_from_the_future: (term, senders) => `任期 ${senders} 的发送方不可能有任期 ${term} 的条目`,
    second_leader: (leader) => `本任期的领导者是 S${leader}`,
    would_erase_committed: (index) => `它会覆盖已提交的条目 ${index}`,
    ack_past_the_end: (index, last) => `它确认了条目 ${index}，但领导者最后的索引是 ${last}`,
  },
};
