import type { Harm } from '../engine-data';
import { HOSTED } from './en/hosted';
import { WORDS } from './format';
import { harmText } from './harm-text';

interface Searched {
  readonly runs: number;
  readonly cut_short: number;
  readonly found: { readonly harm: Harm } | null;
}

/** How bad a violation is. */
export function harmSearchText({ runs, cut_short, found }: Searched): string {
  const words = HOSTED.harm;
  if (!found) return cut_short > 0 ? words.undecided(cut_short, runs) : words.none(runs);
  return (found.harm.kind === 'lost_write' ? words.lostWrite : words.other) + WORDS.sign.gap + harmText(found.harm);
}
