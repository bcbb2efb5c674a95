/** A run and a moment of it as the fragment of an address: `#r=<bytes>&t=<microseconds>&n=<events>`. */

import { toBase64 } from '../engine/base64';

/** A moment: after so many events of a microsecond, or after all that it has. */
export interface Place {
  readonly time_us: number;
  readonly events?: number;
}

/** A run as its compact bytes, whose first says their version, and where it stands. */
export interface Link extends Place {
  readonly bytes: Uint8Array;
}

export function toText(bytes: Uint8Array): string {
  return toBase64(bytes).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
}

export function writeFragment({ bytes, time_us, events }: Link): string {
  return `#r=${toText(bytes)}&t=${time_us}${events === undefined ? '' : `&n=${events}`}`;
}
