/** The latest text of each field that has no store of its own, such as the solver's (docs/formats.md). */

import { browserStorage, recordsOf } from './code/records';
import { parseSource } from './code/values';

export type TypedField = 'solver' | 'goal' | 'pattern' | `figure.${string}`;

export const typedText = (field: TypedField): string | undefined =>
  recordsOf('text', browserStorage).read(field, parseSource);

/** Call it after each edit. An empty text removes the record. */
export function keepTypedText(field: TypedField, source: string): void {
  const records = recordsOf('text', browserStorage);
  if (source.trim()) records.write(field, { source }, parseSource);
  else records.remove(field);
}
