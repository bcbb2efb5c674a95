/** Chooses the sentences for a violation of Linearizability, as raft-sim's operation_sentences.rs does. */

import type { ClientOperation } from '../raft-playground';
import type { ViolationFacts } from './engine-values';

/** The most characters of a value in a sentence. Of a longer one the end is shown, where appends differ. */
const VALUE_CHARACTERS_MAX = 60;

export interface OperationInContext extends ClientOperation {
  /** Its relation to the operation before it. */
  readonly when: 'first' | 'then' | 'meanwhile';
  /** Whether it was answered before the last read began. */
  readonly isComplete: boolean;
}

export interface ContradictionWords {
  readonly operation: (operation: OperationInContext, isRecorded: boolean) => string;
  readonly noSource: string;
  readonly emptyValue: string;
  readonly replaced: string;
  readonly differs: (position: number) => string;
  readonly lacks: (text: string) => string;
  readonly repeats: (text: string, count: number) => string;
}

const precedes = (one: ClientOperation, other: ClientOperation): boolean =>
  one.answered_us !== null && one.answered_us <= other.asked_us;

export function shortened(value: string): string {
  const characters = Array.from(value);
  return characters.length > VALUE_CHARACTERS_MAX ? `…${characters.slice(-VALUE_CHARACTERS_MAX).join('')}` : value;
}

/** Shortens the value of a command such as `x=1`. */
export function shortenedCommand(command: string): string {
  const start = command.indexOf('=') + 1;
  return command.slice(0, start) + shortened(command.slice(start));
}

/** The first character, from 1, in which two values differ although they look equal when shortened; else 0. */
function hiddenDifference(one: string, other: string): number {
  if (one === other || shortened(one) !== shortened(other)) return 0;
  const [ones, others] = [Array.from(one), Array.from(other)];
  const at = ones.findIndex((character, position) => character !== others[position]);
  return (at < 0 ? ones.length : at) + 1;
}

/** Whether the key had the value of `read`, and then another one before `read` began. */
function wasReplaced(read: ClientOperation, wholeValues: readonly ClientOperation[]): boolean {
  const others = wholeValues.filter((other) => other.value !== read.value && precedes(other, read));
  return wholeValues.some((old) => old.value === read.value && others.some((other) => precedes(old, other)));
}

function remarkOnValue(read: ClientOperation, earlier: readonly ClientOperation[], words: ContradictionWords): string {
  const [{ value }, before] = [read, earlier.at(-1)];
  if (value === null) return '';
  if (!before) return value === '' ? words.emptyValue : words.noSource;
  const wholeValues = earlier.filter(({ kind }) => kind !== 'append');
  const positions = wholeValues.map((other) => hiddenDifference(other.value ?? '', value));
  const position = positions.filter((at) => at > 0).at(-1);
  if (position) return words.differs(position);
  if (wasReplaced(read, wholeValues)) return words.replaced;
  if (before.kind !== 'append' || !before.value) return '';
  const count = value.split(before.value).length - 1;
  if (count > 1) return words.repeats(shortened(before.value), count);
  return count === 0 && precedes(before, read) ? words.lacks(shortened(before.value)) : '';
}

export function contradictionText(violation: ViolationFacts, words: ContradictionWords): string {
  const { operations, isRecorded = false } = violation;
  const read = operations.at(-1);
  if (!read) return '';
  const sentences = operations.map((operation, at) => {
    const previous = operations[at - 1];
    const when = previous && (precedes(previous, operation) ? 'then' : 'meanwhile');
    const value = operation.value && shortened(operation.value);
    const isComplete = precedes(operation, read);
    return words.operation({ ...operation, value, when: when ?? 'first', isComplete }, isRecorded);
  });
  return sentences.join('') + remarkOnValue(read, operations.slice(0, -1), words);
}
