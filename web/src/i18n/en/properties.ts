/** What Raft guarantees, by the name that records give it: as the page calls it, and what it says. */

import type { Property } from '../../engine-data';
import { spoken } from '../registry';

export const PROPERTIES = spoken('properties', {
  list: {
    election_safety: ['Election Safety', 'At most one leader is elected in a term.'],
    leader_append_only: ['Leader Append-Only', 'A leader never overwrites or deletes entries of its own log; it only appends.'],
    log_matching: ['Log Matching', 'If two logs have an entry with the same index and term, they are the same up to it.'],
    leader_completeness: ['Leader Completeness', 'An entry committed in one term is in the logs of the leaders of all later terms.'],
    state_machine_safety: ['State Machine Safety', 'All servers apply the same entries in the same order, and reach the same state.'],
    one_vote_per_term: ['One Vote per Term', 'A server votes for at most one candidate per term, even across restarts.'],
    terms_never_fall: ['Terms Never Fall', 'A server’s term and the terms along its log never decrease, even across restarts.'],
    indexes_never_fall: ['Indexes Never Fall', 'The commit index and matchIndex never decrease. Only a loss on the follower’s disk lowers matchIndex.'],
    one_author_per_term: ['One Author per Term', 'The entries of a term come from the leader of that term.'],
    own_term_commit: ['Own-Term Commit', 'A leader counts copies only of entries of its own term; older ones are committed along with them.'],
    durable_before_sent: ['Durable before Sent', 'Votes and acknowledged entries are on disk before the message is sent.'],
    committed_is_durable: ['Committed Is Durable', 'A committed entry is on the disks of a quorum, and stays on at least one disk of every quorum.'],
    acknowledged_writes_survive: ['Acknowledged Writes Survive', 'A write that was acknowledged to a client is committed and never lost.'],
    membership_safety: ['Membership Safety', 'Old and new members never decide independently: membership changes happen one at a time.'],
    linearizable_reads: ['Linearizable Reads', 'A read reflects every operation that was answered before the read began.'],
    linearizability: ['Linearizability', 'All answers to clients fit one order, in which each operation takes effect once, between its request and its answer.'],
  } satisfies Record<Property, readonly [name: string, says: string]>,
});

export type { Property };
