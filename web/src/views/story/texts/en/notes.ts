/** The notes below the steps of a rule’s story. */

import { listed } from '../../../../i18n/en/grammar';
import type { NoteTexts } from '../../note';

const names = (servers: readonly number[]): string => listed(servers.map((id) => `S${id}`));

export const NOTES: NoteTexts = {
  unsent: (v) => `S${v.leader} sends nothing new to ${names(v.servers)}: an earlier append is still unacknowledged.`,
  voters: (v) => `S${v.leader} counts only ${names(v.voters)} as ${v.voters.length === 1 ? 'a voter' : 'voters'}.`,
  own_copy: (v) => `Of the voters ${names(v.voters)}, only one has x=1. S${v.leader} counts its own copy too.`,
  old_match: (v) =>
    `S${v.leader} counts S${v.server} as a copy of x=1, by its matchIndex ${v.index} from term ${v.term}. S${v.leader}’s own entry ${v.index} has been replaced since.`,
  hint: (v) =>
    `S${v.leader} counts S${v.server} as a copy of x=1: it took the hint in S${v.server}’s refusal for matchIndex ${v.index}.`,
  log_end: (v) =>
    `The append is empty, but S${v.server} acknowledges its last index, ${v.index}. S${v.leader} counts the other entry there as a copy of x=1.`,
  not_durable: (v) =>
    `S${v.leader} counts its own x=1 before it is on disk: the save of a replaced entry has marked index ${v.index} as durable.`,
  half: () => 'x=1 is on 2 of 4 servers, and half counts as a quorum.',
  empty_heartbeat: () =>
    'This is an empty heartbeat with leaderCommit 1. It verifies no entry of S3, yet S3 commits its own entry 1, y=2.',
  keeps_committed: () => 'S3 does not take x=1: that would replace y=2, which it has committed.',
  follower_read: () =>
    'A follower may answer once it has applied up to the leader’s commit index. S3 asks S1 for it, and has applied index 1, but the wrong entry.',
  figure_a: () => 'Figure 8 (a): x=1 of term 1 is on S1 and S2.',
  figure_b: () => 'Figure 8 (b): only S5 has its no-op of term 2, at the same index.',
  figure_c: () =>
    'Figure 8 (c): x=1 of the older term 1 is on 3 of 5 servers. S1’s no-op of its own term 3 is on only 2.',
  refusals_confirm: () => 'Both refusals are of term 3. They confirm that S1 still leads, so it answers the read.',
  figure_d: () => 'Figure 8 (d): S5 can win because its last entry is of term 2, and x=1 only of term 1.',
};
