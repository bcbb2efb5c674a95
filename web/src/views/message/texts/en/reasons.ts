/** A server's reasons, for the card of a message and for the solver. `me` is that server, and `own` one of its values. */

import { translatable } from '../../../../i18n/feature-texts';

export const REASONS = translatable({
  entry: (index: number) => `entry ${index}`,
  entries: (first: number, last: number) => `entries ${first} to ${last}`,
  sameLastTerm: (term: number, index: number, own: number) =>
    `both logs end in term ${term}, the candidate’s at index ${index} and the voter’s at ${own}`,
  otherLastTerm: (term: number, own: number) =>
    `its last term is ${term} and the voter’s is ${own}, so the length does not matter`,
  of: {
    term_adopted: (me: number, term: number, own: number) =>
      `Term ${term} is higher than ${own}, so S${me} adopts term ${term} and clears its vote.`,
    stepped_down: (me: number) => `S${me} becomes a follower.`,
    yielded: (me: number, leader: number) =>
      `S${leader} has won this term, so S${me} becomes a follower. It keeps its vote.`,
    old_request: (me: number, term: number, own: number) =>
      `S${me} replies false: term ${term} is lower than its own term ${own}.`,
    heard_leader: (me: number, leader: number) =>
      `S${leader} is the current leader, so S${me} resets its election timer.`,
    log_too_short: (me: number, index: number, last: number) =>
      `S${me} rejects: it has no entry ${index}. Its last index is ${last}.`,
    other_term: (me: number, index: number, term: number, own: number) =>
      `S${me} rejects: its entry ${index} has term ${own}, not ${term}. A rejection deletes nothing.`,
    start_matches: (me: number) => `S${me} accepts: prevLogIndex 0 matches every log.`,
    prev_matches: (me: number, index: number, term: number) => `S${me} accepts: it has entry ${index} of term ${term}.`,
    already_stored: (text: string) => `It already has ${text}.`,
    removed: (index: number, term: number, own: number, text: string) =>
      `Its entry ${index} has term ${own}, not ${term}, so it deletes ${text}.`,
    appended: (text: string) => `It appends ${text}.`,
    surplus_kept: (text: string) => `It keeps ${text}: only a conflict deletes entries.`,
    commits_verified: (commit: number, leaders: number) =>
      `It commits up to ${commit}, not ${leaders}: this message has verified the log only that far.`,
    commits_all: (commit: number) => `It commits up to ${commit}, as leaderCommit says.`,
    commit_lower: (commit: number, leaders: number) =>
      `Its commitIndex stays ${commit}: leaderCommit ${leaders} is lower.`,
    commit_unverified: (commit: number, index: number) =>
      `Its commitIndex stays ${commit}: this message has verified the log only up to index ${index}.`,
    log_up_to_date: (text: string) => `The candidate’s log is at least as up to date: ${text}.`,
    vote_granted: (me: number, candidate: number) =>
      `S${me} has not voted in this term, so it votes for S${candidate}.`,
    vote_repeated: (me: number, candidate: number) =>
      `S${me} has already voted for S${candidate} in this term, and grants the same vote again.`,
    already_voted: (me: number, voted: number) =>
      `S${me} refuses: it has already voted for ${voted === me ? 'itself' : `S${voted}`} in this term.`,
    log_newer: (me: number, text: string) => `S${me} refuses. The candidate’s log is less up to date: ${text}.`,
    election_started: (me: number, term: number, index: number, lastTerm: number) =>
      `S${me} becomes a candidate in term ${term}, and votes for itself. Its RequestVote has lastLogIndex ${index} and lastLogTerm ${lastTerm}.`,
    no_timer: (me: number) => `Nothing happens: S${me} is a leader, and has no election timer.`,
    vote_counted: (me: number, have: number, needed: number) => `Votes for S${me}: ${have}. A majority is ${needed}.`,
    vote_denied: (me: number, from: number) => `S${from} has refused its vote. S${me} stays a candidate.`,
    counted_already: (me: number, from: number) => `S${me} has already counted the vote of S${from}.`,
    elected: (me: number, term: number, next: number) =>
      `S${me} becomes the leader of term ${term}. Each nextIndex is ${next}, and each matchIndex 0.`,
    old_reply: (me: number, term: number, own: number) =>
      `S${me} ignores the reply: term ${term} is lower than its own term ${own}.`,
    not_candidate: (me: number) => `S${me} is not a candidate, so it counts no votes.`,
    not_leader: (me: number) => `S${me} is not a leader, so it ignores the reply.`,
    matched: (me: number, follower: number, index: number) =>
      `S${me} raises the matchIndex of S${follower} to ${index}.`,
    match_stays: (follower: number, index: number) =>
      `The matchIndex of S${follower} stays ${index}: a late or repeated reply never lowers it.`,
    retries: (me: number, follower: number) =>
      `S${me} stays the leader. If the logs did not match, it retries S${follower} with a lower nextIndex.`,
    leader_commits: (me: number, commit: number, copies: number) =>
      `Entry ${commit} is of the current term and on a majority (copies: ${copies}), so S${me} commits up to it.`,
    commit_withheld: (me: number, index: number, term: number, own: number) =>
      `Entry ${index} is on a majority, but has term ${term}, not ${own}, so S${me} does not commit it.`,
    no_majority: (me: number, index: number, copies: number, needed: number) =>
      `S${me} commits nothing: it knows of ${copies} copies of entry ${index}, and a majority is ${needed}.`,
    restarted: (me: number) =>
      `S${me} reads its term, vote and log from disk, and starts as a follower with commitIndex 0.`,
    rejected: (text: string) => `No correct server sends this message: ${text}. raft-core drops it.`,
  },
  flaws: {
    no_such_entry: (index: number, term: number) =>
      `index ${index} cannot have term ${term}, because indexes and terms of entries count from 1`,
    term_falls: (index: number, term: number, after: number) => `entry ${index} has term ${term} after term ${after}`,
    entry_from_the_future: (term: number, senders: number) =>
      `a sender in term ${senders} has no entry of term ${term}`,
    second_leader: (leader: number) => `S${leader} is the leader of this term`,
    would_erase_committed: (index: number) => `it would replace committed entry ${index}`,
    ack_past_the_end: (index: number, last: number) =>
      `it acknowledges entry ${index}, but the leader’s last index is ${last}`,
  },
});
