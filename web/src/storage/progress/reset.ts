/** Deletes the learner's progress from the browser and the tab, and on request their code. Settings and saved runs stay. */

import { type Owner, OWNERS, recordsOf, type Storing } from '../code/records';

/** Keys without `raft-playground.` (docs/formats.md). `damaged.` is the copy of a record that could not be read. */
const PROGRESS_KEY = /^(progress|lesson|round)\.|^build\.(damaged\.)?(place|passed)/;
const CODE_KEY = /^text\.|^(build|change)\.(damaged\.)?(code|version|draft)\./;

const namesLike = (storing: Storing, owner: Owner, pattern: RegExp): string[] =>
  recordsOf(owner, storing)
    .names('')
    .filter((name) => pattern.test(`${owner}.${name}`));

export const hasCode = (storing: Storing): boolean =>
  OWNERS.some((owner) => namesLike(storing, owner, CODE_KEY).length > 0);

/** Other tabs need no message: they read a record from the storage before each change to it. */
export function resetProgress(storing: Storing, { withCode }: { readonly withCode: boolean }): void {
  for (const pattern of withCode ? [CODE_KEY, PROGRESS_KEY] : [PROGRESS_KEY])
    for (const owner of OWNERS) recordsOf(owner, storing).remove(...namesLike(storing, owner, pattern));
}
