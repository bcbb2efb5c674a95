import { createHash } from 'node:crypto';

export type Pick = <T>(choices: readonly T[]) => T;

/** The generator of Park and Miller. Without the hash, neighbouring seeds would begin with the same choices. */
export function picker(seed: number): Pick {
  let state = createHash('sha256').update(String(seed)).digest().readUIntBE(0, 3) + 1;
  return <T>(choices: readonly T[]) => choices[(state = (state * 48_271) % 0x7fff_ffff) % choices.length] as T;
}
