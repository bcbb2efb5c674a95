/** One sentence for each kind of violation. In English they equal those of raft-sim's `Violation::sentence`. */

import type { ViolationTexts } from '../engine-values';
import { contradictionText, type ContradictionWords } from '../contradiction';
import { s } from '../event-fields';
import { spoken } from '../registry';
import { clientName } from './client-name';
import { listed } from './grammar';

const CONTRADICTION: ContradictionWords = {
  operation({ client, name, kind, key, value, when, isComplete }, isRecorded) {
    const who = name ?? clientName(client, isRecorded);
    const subject = when === 'first' ? who : `${who} ${when}`;
    const reads = isComplete ? `read ${key} and` : `started to read ${key} and later`;
    if (kind === 'read') return `${subject} ${reads} got ${value === null ? 'no value' : `“${value}”`}. `;
    return `${subject} ${isComplete ? 'completed' : 'started'} the ${kind} ${key}${kind === 'append' ? '+=' : '='}${value}. `;
  },
  answered: ({ client, name }, isRecorded) =>
    `${name ?? clientName(client, isRecorded)} got the answer before the next operation began. `,
  noSource: 'No write or append can have produced that value at that time. ',
  emptyValue: 'A key that was never written has no value, not an empty one. ',
  replaced: 'That value had already been replaced. ',
  orderedByRead: (key, old, next) =>
    `The earlier read shows that ${key}=${old} took effect before ${key}=${next} began. `,
  lacks: (text) => `That value lacks “${text}”. `,
  repeats: (text, count) => `That value has “${text}” ${count} times. `,
};

export const VIOLATIONS = spoken<ViolationTexts>('violations', {
  two_leaders: (v) => `S${v.first} and S${v.second} were both leader in term ${v.term}.`,
  voted_twice: (v) => `S${v.server} voted for both S${v.first} and S${v.second} in term ${v.term}.`,
  term_decreased: (v) => `S${v.server} went back from term ${v.from} to term ${v.to}.`,
  restarted_in_older_term: (v) =>
    `S${v.server} restarted in term ${v.term}, although it had started or sent messages in term ${v.sent_in}.`,
  sent_later_term: (v) =>
    `S${v.server} sent a message of term ${v.term}, although it is only in term ${v.current_term}.`,
  leader_lacks_entry: (v) =>
    `S${v.leader}, leader of term ${v.term}, lacks entry ${v.index}, which was committed in term ${v.committed_in}.`,
  match_index_decreased: (v) => `S${v.leader} lowered its matchIndex for S${v.follower} from ${v.from} to ${v.to}.`,
  next_index_too_low: (v) =>
    `S${v.leader} has nextIndex ${v.next_index} for S${v.follower}, which is not above its matchIndex ${v.match_index}.`,
  log_gap: (v) => `S${v.server} wrote entry ${v.index}, although its log ended at index ${v.last}.`,
  leader_changed_log: (v) =>
    `S${v.leader}, leader of term ${v.term}, overwrote or deleted entries of its own log, at index ${v.index} or later.`,
  logs_differ: (v) =>
    `S${v.first} and S${v.second} both stored entry ${v.index} of term ${v.term}, but their logs up to it differed.`,
  log_differs_from_earlier: (v) =>
    `S${v.server} had entry ${v.index} of term ${v.term} before, but its log up to that entry was different then.`,
  log_terms_decrease: (v) =>
    `S${v.server} has entry ${v.index} of term ${v.term} after an entry of term ${v.previous_term}.`,
  entry_of_later_term: (v) =>
    `S${v.server} has entry ${v.index} of term ${v.term}, although it is only in term ${v.current_term}.`,
  entry_not_in_initial_logs: (v) =>
    `S${v.server} has entry ${v.index} of term ${v.term}, although no initial log has that entry.`,
  entry_without_leader: (v) =>
    `S${v.server} has entry ${v.index} of term ${v.term}, although no server was seen leading that term.`,
  entry_not_from_leader: (v) =>
    `S${v.server} has entry ${v.index} of term ${v.term}, although S${v.leader} wrote no entry after index ${v.last} while it led that term.`,
  term_not_saved: (v) =>
    `S${v.server} sent a message of term ${v.term} without saving that term. Its disk has no term above ${v.saved_term}.`,
  vote_not_saved: (v) => `S${v.server} sent its vote for S${v.candidate} in term ${v.term} without saving it.`,
  entries_not_saved: (v) =>
    `S${v.server} acknowledged entry ${v.index}, which it never appended or has not saved. Its disk has no entry after index ${v.saved}.`,
  old_term_committed: (v) =>
    `S${v.leader}, leader of term ${v.term}, committed entry ${v.index} of term ${v.entry_term} without committing an entry of its own term.`,
  committed_without_quorum: (v) =>
    `S${v.leader}, leader of term ${v.term}, committed entry ${v.index}, which no quorum had stored durably. Durable copies: at most ${v.copies}, needed: ${v.needed}.`,
  committed_without_joint_quorum: (v) =>
    `S${v.leader}, leader of term ${v.term}, committed entry ${v.index}, which no quorum had stored durably. Durable copies: at most ${v.copies}, needed: ${v.needed}. Among the old voters: at most ${v.old_copies}, needed: ${v.old_needed}.`,
  committed_entry_lost: (v, { servers }) =>
    `S${v.server} lost committed entry ${v.index}. Now ${listed(servers.map(s))} could elect a leader without it.`,
  committed_entry_missing: (v, { servers }) =>
    `S${v.server} committed entry ${v.index}, but it is not durable on ${listed(servers.map(s))}. They could elect a leader without it.`,
  acknowledged_entry_lost: (v, { servers }) =>
    `S${v.server} lost entry ${v.index} after it was acknowledged to a client. Now ${listed(servers.map(s))} could elect a leader without it.`,
  acknowledged_uncommitted: (v) =>
    `S${v.server} acknowledged a client’s write at index ${v.index}, although that entry is not committed.`,
  commit_index_decreased: (v) => `S${v.server} lowered its commit index from ${v.from} to ${v.to}.`,
  committed_beyond_log: (v) => `S${v.server} committed index ${v.index}, which is beyond the end of its log.`,
  committed_different_entries: (v) => `S${v.first} and S${v.second} committed different entries at index ${v.index}.`,
  committed_other_entry: (v) =>
    `S${v.server} committed an entry at index ${v.index} that differs from the one committed before.`,
  applied_out_of_order: (v) => `S${v.server} applied entry ${v.index}, although entry ${v.expected} was next.`,
  applied_other_entry: (v) => `S${v.server} applied an entry at index ${v.index} that was not committed.`,
  state_differs: (v) =>
    `After entry ${v.index}, the state machine of S${v.server} differs from the one first seen after that entry.`,
  state_rolled_back: (v) => `S${v.server} rolled its state machine back from index ${v.from} to ${v.to}.`,
  snapshot_uncommitted: (v) =>
    `S${v.server} has a snapshot up to entry ${v.index} of term ${v.term}, although that entry is not committed.`,
  snapshot_configuration_differs: (v) =>
    `S${v.server} has a snapshot whose configuration differs from that of the committed log.`,
  latest_configuration_unused: (v) =>
    `S${v.server} does not use the latest configuration in its log (index ${v.index}).`,
  committed_configuration_unused: (v) =>
    `S${v.server} does not use the latest configuration that it has committed (index ${v.index}).`,
  applied_configuration_unused: (v) =>
    `S${v.server} does not use the latest configuration that it has applied (index ${v.index}).`,
  quorums_disjoint: (v) =>
    `S${v.server} has a configuration at index ${v.index} whose quorums do not all overlap those of the previous one.`,
  concurrent_changes: (v) =>
    `S${v.server} has a new configuration at index ${v.index}, although the one at index ${v.previous} is not committed.`,
  stale_read: (v) =>
    `S${v.server} answered a read with stale data from index ${v.index}. The operation at index ${v.answered} had completed before the read began.`,
  not_linearizable: (_, violation) =>
    `${contradictionText(violation, CONTRADICTION)}No order of the operations explains this read.`,
});
