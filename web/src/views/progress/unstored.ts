/** The warning of "Your progress", which names what only this tab holds. */

import { PROGRESS } from '../../i18n/en/progress';
import { WORDS } from '../../i18n/format';
import { recordsOf, storeHeld, type Storing } from '../../storage/code/records';

/** The start of the keys of each part (docs/formats.md). */
const PARTS: readonly (readonly [keyof typeof PROGRESS.parts, RegExp])[] = [
  ['javascript', /^build\.code\.javascript/],
  ['python', /^build\.code\.python/],
  ['versions', /^build\.version\./],
  ['drafts', /^change\.draft\./],
  ['texts', /^text\./],
  ['stages', /^build\.(place|passed)/],
  ['lessons', /^lesson\./],
  ['rounds', /^round\./],
  ['marks', /^progress\./],
];

/** It first tries to store those records. Undefined if all is stored. */
export function unstoredWarning(storing: Storing): string | undefined {
  const keys = storeHeld(storing);
  const names = PARTS.filter(([, start]) => keys.some((key) => start.test(key))).map(([part]) => PROGRESS.parts[part]);
  if (names.length > 0) return PROGRESS.unsaved(names.join(WORDS.sign.semicolon));
  return recordsOf('progress', storing).isAllowed ? undefined : PROGRESS.forbidden;
}
