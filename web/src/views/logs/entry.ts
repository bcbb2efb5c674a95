/** How a log entry is shown. Each sign has one meaning, which `legend.ts` explains. */

import type { EntryState } from '../../engine/types';
import { LOGS } from '../../i18n/en/logs';
import { entryText } from '../../i18n/format';
import type { Members } from '../../raft-playground';
import { entryLabel } from '../../stage/entry-values';

export interface ShownEntry {
  readonly state: EntryState;
  /** Its value, or the word for its kind. It is empty if only the term is known. */
  readonly text: string;
  /** A solid fill: this server knows that it is committed. Otherwise it is pale and dashed. */
  readonly isKnown: boolean;
  /** A line below: it is committed in the cluster, whether this server knows that or not. */
  readonly isCommitted: boolean;
  /** No fill: it is not on this server's disk yet. */
  readonly isUnsaved: boolean;
}

/** The last index of a log to which each statement applies. */
export interface LogBounds {
  readonly commitIndex: number;
  readonly committedUpTo: number;
  readonly durableIndex: number;
}

/** What a configuration says by itself. The one before it may be gone from the log, so the change is unknown. */
const membersText = ({ voters, old_voters }: Members): string =>
  old_voters ? LOGS.configuration.joint : LOGS.configuration.voters(voters.length);

/** A leader's no-op opens its term. A log with other empty entries was given by its terms alone, as in Figure 7. */
export const isGivenByTerms = (terms: readonly number[] | Uint32Array, isEmpty: (at: number) => boolean): boolean =>
  terms.some((term, at) => term === terms[at - 1] && isEmpty(at));

/** With `hasOnlyTerms`, an entry without a command is no leader's no-op: the logs were given by their terms. */
export function shownEntry(state: EntryState, bounds: LogBounds, hasOnlyTerms = false): ShownEntry {
  const withoutCommand = hasOnlyTerms ? '' : LOGS.noOp;
  const value = state.command === null ? withoutCommand : entryLabel(state);
  return {
    state,
    text: state.configuration ? membersText(state.configuration) : value,
    isKnown: state.index <= bounds.commitIndex,
    isCommitted: state.index <= bounds.committedUpTo,
    isUnsaved: state.index > bounds.durableIndex,
  };
}

/** Its index and term, and its content if that is shown. */
export const entryName = ({ state, text }: ShownEntry): string =>
  text ? LOGS.cell.entry(state.index, state.term, entryText(state)) : LOGS.cell.term(state.index, state.term);

/** The class of an entry's fill, in terms.css. */
export const commitLook = (isKnown: boolean): 'solid' | 'dashed' => (isKnown ? 'solid' : 'dashed');

/** An entry, in whichever log. Term 0 means any entry at the index. */
export interface EntryName {
  readonly index: number;
  readonly term: number;
}

export const isSame = (name: EntryName | null | undefined, index: number, term: number): boolean =>
  name?.index === index && (name.term === 0 || name.term === term);
