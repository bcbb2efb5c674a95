/** When a run has to stop. The engine's memory ends at 256 MiB (.cargo/config.toml), and a failed allocation is a trap. */

import type { Instance } from './types';

const LIMIT_MIB = {
  /** Playback adds no more time. A replay of the past copies the logs, so going back needs as much again. */
  playback: 112,
  /** Nobody can let time pass. The rest is for reading the run. */
  advance: 240,
} as const;

/** A memory never shrinks, so only a new instance is below a limit again. */
export const exceeds = ({ memory }: Instance, limit: keyof typeof LIMIT_MIB): boolean =>
  memory.buffer.byteLength > LIMIT_MIB[limit] * 2 ** 20;
