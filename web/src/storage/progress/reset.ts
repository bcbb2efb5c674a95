/** Deletes the learner's progress from the browser, and on request their code. Settings and saved runs stay. */

import { namesUnder, type Storing } from '../code/records';
import type { Stores } from './transfer';

const PREFIX = 'raft-playground.';
/** Keys without the prefix (docs/formats.md). `damaged.` is the copy of a record that could not be read. */
const PROGRESS_KEY = /^(progress|lesson|round)\.|^build\.(damaged\.)?(place|passed)/;
const CODE_KEY = /^(build|change)\.(damaged\.)?(code|version|draft)\./;

const keysLike = (storing: Storing, pattern: RegExp): string[] =>
  namesUnder(storing, PREFIX).filter((key) => pattern.test(key));

export const hasCode = ({ storing }: Stores): boolean => keysLike(storing, CODE_KEY).length > 0;

/** Other tabs need no message: they read a record from the storage before each change to it. */
export function resetProgress({ storing, marks, lessons }: Stores, { withCode }: { readonly withCode: boolean }): void {
  const keys = [...keysLike(storing, PROGRESS_KEY), ...(withCode ? keysLike(storing, CODE_KEY) : [])];
  for (const key of keys) storing().removeItem(PREFIX + key);
  // This tab also holds what the browser has refused to store.
  for (const name of marks.records.names('')) marks.records.release(name);
  for (const key of lessons.keys()) lessons.release(key);
}
