/** Describes a violation in the current language. Its kind is derived here, which keeps the first module small. */

import type { ViolationKind } from '../engine-data';
import type { Violation } from '../raft-playground';
import { RELEASED_WORDINGS } from './en/released-violations';
import { VIOLATIONS } from './en/violations';
import type { ViolationFacts } from './engine-values';

type Reported = ViolationFacts & Pick<Violation, 'text'>;

/** The same as raft-sim's `Violation::kind`. */
function kindOf({ text, operations }: Reported): ViolationKind | undefined {
  if (operations.length > 0) return { kind: 'not_linearizable' };
  for (const [kind, [phrase, names]] of Object.entries(RELEASED_WORDINGS)) {
    if (!phrase.test(text)) continue;
    const fields = names.split(' ');
    const numbers = text.match(/\d+/g)?.slice(-fields.length) ?? [];
    return { kind, ...Object.fromEntries(fields.map((name, at) => [name, Number(numbers[at])])) } as ViolationKind;
  }
  return undefined;
}

/** An unknown text is returned unchanged. */
export const violationText = (violation: Reported, details = kindOf(violation)): string =>
  details ? VIOLATIONS[details.kind](details as never, violation) : violation.text;
