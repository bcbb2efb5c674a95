/** Chooses the sentences for a violation of Linearizability, as raft-sim's operation_sentences.rs does. */

import type { ClientOperation } from '../raft-playground';

/** The most characters of a value in a sentence. Of a longer one the end is shown, where appends differ. */
const VALUE_CHARACTERS_MAX = 60;

export interface OperationInContext extends ClientOperation {
  /** Its relation to the operation before it. */
  readonly when: 'first' | 'then' | 'meanwhile';
  /** Whether it was answered before the last read began. */
  readonly isComplete: boolean;
}

export interface ContradictionWords {
  readonly operation: (operation: OperationInContext) => string;
  readonly noSource: string;
  readonly lacks: (text: string) => string;
  readonly repeats: (text: string, count: number) => string;
}

const precedes = (one: ClientOperation, other: ClientOperation): boolean =>
  one.answered_us !== null && one.answered_us <= other.asked_us;

export function shortened(value: string): string {
  const characters = Array.from(value);
  return characters.length > VALUE_CHARACTERS_MAX ? `…${characters.slice(-VALUE_CHARACTERS_MAX).join('')}` : value;
}

function remarkOnValue(read: ClientOperation, before: ClientOperation | undefined, words: ContradictionWords): string {
  if (read.value === null) return '';
  if (!before) return words.noSource;
  if (before.kind !== 'append' || !before.value) return '';
  const count = read.value.split(before.value).length - 1;
  if (count > 1) return words.repeats(shortened(before.value), count);
  return count === 0 && precedes(before, read) ? words.lacks(shortened(before.value)) : '';
}

export function contradictionText(operations: readonly ClientOperation[], words: ContradictionWords): string {
  const read = operations.at(-1);
  if (!read) return '';
  const sentences = operations.map((operation, at) => {
    const previous = operations[at - 1];
    const when = previous && (precedes(previous, operation) ? 'then' : 'meanwhile');
    const value = operation.value && shortened(operation.value);
    return words.operation({ ...operation, value, when: when ?? 'first', isComplete: precedes(operation, read) });
  });
  return sentences.join('') + remarkOnValue(read, operations.at(-2), words);
}
