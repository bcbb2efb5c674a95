/** File names, and saving a file. */

import { later } from '../engine/scheduler';

/** A name that every system takes: the title's letters and digits, or the seed. */
export function fileName(title: string | undefined, seed: number, ending = 'json'): string {
  return `raft-${wordsOf(title) || `seed-${seed}`}.${ending}`;
}

/** A name for what was taken at a moment: `raft-seed-1-at-1250.5ms-stage.png`. */
export function momentName(
  title: string | undefined,
  seed: number | null,
  us: number,
  what: string,
  ending: string,
): string {
  const words = wordsOf(title);
  return `raft-${words ? `${words}-` : ''}${seed === null ? '' : `seed-${seed}-`}at-${us / 1_000}ms-${what}.${ending}`;
}

const wordsOf = (title = ''): string | undefined =>
  title
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu)
    ?.join('-')
    .slice(0, 48);

/** Hands a file to the person. */
export function saveAs(blob: Blob, name: string): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(blob);
  link.download = name;
  link.click();
  // The download has its own hold on what is behind the address.
  later(() => URL.revokeObjectURL(link.href), 60_000);
}
