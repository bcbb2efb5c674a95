/** Describes a violation in the current language. */

import type { ViolationKind } from '../engine-data';
import type { Violation } from '../raft-playground';
import { VIOLATIONS } from './en/violations';
import type { ViolationFacts } from './engine-values';

/** Without `details`, the English `text` is returned unchanged. */
export function violationText(violation: ViolationFacts & Pick<Violation, 'text' | 'details'>): string {
  // The element's published types leave the list of kinds open.
  const details = violation.details as ViolationKind | null | undefined;
  return details ? VIOLATIONS[details.kind](details as never, violation) : violation.text;
}
