/** Why a server refuses a message that no correct server could have sent. */

import { n, s, type RejectedOf } from '../event-fields';
import { spoken } from '../registry';

/** Why a server refuses a message that no correct server could have sent: a part of a sentence. */
export const REFUSED = spoken('refused', {
  not_for_this_server: (why: RejectedOf<'not_for_this_server'>) => `it is for ${s(why['to'])}`,
  from_itself: () => 'it claims to come from the receiver itself',
  unknown_sender: () => 'it is a reply from a server that is not a member',
  configuration_without_voters: () => 'it contains a configuration without a voter',
  absurd_offset: (why: RejectedOf<'absurd_offset'>) => `its snapshot chunk is at byte ${n(why['offset'])}; expected at most ${n(why['at_most'])}`,
  out_of_range: (why: RejectedOf<'out_of_range'>) => `its ${String(why['field']).replaceAll('_', ' ')} is ${n(why['found'])}; expected at most ${n(why['limit'])}`,
  no_such_entry: (why: RejectedOf<'no_such_entry'>) => {
    const { index, term } = (why['entry'] ?? {}) as { index?: number; term?: number };
    return `no log has index ${n(index)} with term ${n(term)}`;
  },
  term_falls: (why: RejectedOf<'term_falls'>) => `its entry at index ${n(why['index'])} has term ${n(why['found'])}, after one of term ${n(why['after'])}`,
  entry_from_the_future: (why: RejectedOf<'entry_from_the_future'>) => `it holds an entry of term ${n(why['found'])}, and its sender is in term ${n(why['sender'])}`,
  second_leader: (why: RejectedOf<'second_leader'>) => `${s(why['claims'])} claims to lead the term that ${s(why['known'])} leads`,
  would_erase_committed: (why: RejectedOf<'would_erase_committed'>) => `it would replace the entry at index ${n(why['index'])}, and all up to ${n(why['commit_index'])} are committed`,
  two_contents: (why: RejectedOf<'two_contents'>) => {
    const { index, term } = (why['entry'] ?? {}) as { index?: number; term?: number };
    return `its entry at index ${n(index)}, term ${n(term)}, differs from the stored entry`;
  },
  ack_past_the_end: (why: RejectedOf<'ack_past_the_end'>) => `it acknowledges index ${n(why['claimed'])}, past the end at ${n(why['last'])}`,
  absurd_conflict: (why: RejectedOf<'absurd_conflict'>) => `it explains a conflict at index ${n(why['prev_log_index'])} with index ${n(why['conflict_index'])}`,
});
