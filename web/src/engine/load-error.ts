/** A late part or file that cannot be had, for a reason that helps whoever put the page there: that is told in place of a mere "once more". */

import { WORDS } from '../i18n/format';

export class LoadError extends Error {}

/** What is said of a part that did not come. */
export const loadErrorText = (what: string, error: unknown): string => (error instanceof LoadError ? error.message : WORDS.late(what));
