/** The short names of the timeline's marks. */

import type { Mark } from '../../engine/timeline-marks';
import type { Input } from '../../engine/types';
import { PAST } from '../../i18n/en/timeline';
import { shorten } from '../../stage/entry-values';

const VALUE_LENGTH_MAX = 10;
const FAULTS = new Set<Input['kind']>(['crash', 'pause', 'cut', 'partition', 'wall', 'flap', 'drop', 'edit_disk']);

/** Where names compete for room, the higher rank wins. */
export const RANK = { request: 0, action: 1, fault: 2, failure: 3 } as const;

export interface Name {
  readonly text: string;
  readonly rank: number;
}

function inputName(input: Input): Name | undefined {
  const { kind } = input;
  // Most moves only arrange the picture.
  if (kind === 'move') return undefined;
  if (kind === 'propose') return { text: shorten(input.value, VALUE_LENGTH_MAX), rank: RANK.request };
  if (kind === 'read') return { text: PAST.names.read, rank: RANK.request };
  const name = PAST.names[kind];
  const text = typeof name === 'function' ? name((input as { server: number }).server) : name;
  return { text, rank: FAULTS.has(kind) ? RANK.fault : RANK.action };
}

export function nameOf({ kind, input }: Mark): Name | undefined {
  if (kind === 'violation' || kind === 'harm') return { text: PAST.names[kind], rank: RANK.failure };
  return input && inputName(input);
}
