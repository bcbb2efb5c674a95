/** The addresses of "Ten questions": `?practise=ten.SEED.3` is a round's third question, and `ten.SEED.end` its summary. */

import { PRACTISE_ADDRESS } from '../../views/story/address';
import type { Round } from '../../storage/progress/rounds';

/** It starts a new round. */
export const NEW_ROUND_ADDRESS = `${PRACTISE_ADDRESS}=ten`;

export interface RoundPlace {
  /** Undefined for a new round. */
  readonly seed: number | undefined;
  /** It counts from 0. The summary is any step after the last question. */
  readonly step: number;
}

export const addressOfStep = ({ seed, questions }: Round, step: number): string =>
  `${NEW_ROUND_ADDRESS}.${seed}.${step < questions.length ? step + 1 : 'end'}`;

export function readRoundPlace(value: string): RoundPlace | undefined {
  const match = /^ten(?:\.(\d{1,9})(?:\.([1-9]\d?|end))?)?$/.exec(value);
  if (!match) return undefined;
  const [, seed, number = '1'] = match;
  return { seed: seed ? Number(seed) : undefined, step: number === 'end' ? Infinity : Number(number) - 1 };
}
