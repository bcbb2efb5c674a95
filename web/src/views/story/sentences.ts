/** Words the steps of a story in the page's language. */

import type { Consequence, EntryName, Opening, StoryStep, Undelivered } from '../../engine-data';
import { WORDS } from '../../i18n/format';
import { PROPERTIES } from '../../i18n/en/properties';
import type { Story as Steps } from './steps';
import { CONSEQUENCES, OPENINGS, SILENCES, UNDELIVERED } from './texts/en';

const withoutNoops = (entries: readonly EntryName[]): EntryName[] => entries.filter(({ kind }) => kind !== 'noop');

/** Every election adds a no-op. A sentence names one only where it takes the place of another kind of entry. */
function notable(consequence: Consequence): Consequence[] {
  if (consequence.kind !== 'stores' && consequence.kind !== 'commits') return [consequence];
  const entries = withoutNoops(consequence.entries);
  if (consequence.kind === 'commits') return entries.length > 0 ? [{ ...consequence, entries }] : [];
  const lost = withoutNoops(consequence.lost);
  if (entries.length > 0) return [{ ...consequence, entries, lost }];
  return lost.length > 0 ? [{ ...consequence, entries: consequence.entries.slice(-1), lost }] : [];
}

/** The notable consequences. A stored no-op is one if it lets the leader commit a write: no leader commits alone. */
function shownOf(consequences: readonly Consequence[]): Consequence[] {
  const commits = consequences.flatMap(notable).some(({ kind }) => kind === 'commits' || kind === 'acknowledges');
  return consequences.flatMap((it) => {
    const shown = notable(it);
    const isDeciding = commits && shown.length === 0 && it.kind === 'stores' && it.entries.length > 0;
    return isDeciding ? [{ ...it, entries: it.entries.slice(-1), lost: [] }] : shown;
  });
}

/** What a reader expects after an opening, and what does not happen. */
function silence({ opening, undelivered = [] }: StoryStep, consequences: readonly Consequence[]): string[] {
  // A leader that still waits for its followers' first replies sends nothing, so no message is lost.
  const isUnsent = consequences.length === 0 && undelivered.length === 0;
  const has = (...kinds: Consequence['kind'][]): boolean => consequences.some(({ kind }) => kinds.includes(kind));
  if (has('not_leader', 'declines')) return [];
  switch (opening?.kind) {
    case 'write':
      if (has('acknowledges', 'commits', 'waits')) return [];
      return [isUnsent ? SILENCES.alone(opening.server) : SILENCES.noOk];
    case 'set_voters':
      return isUnsent ? [SILENCES.alone(opening.server)] : [];
    case 'read':
    case 'read_key':
      return has('answers') ? [] : [SILENCES.noAnswer];
    case 'election':
      return opening.voters.length > 0 && !has('keeps_leading') ? [SILENCES.noWin(opening.server)] : [];
    case 'late':
    case 'duplicate':
      return consequences.length === 0 ? [SILENCES.noEffect] : [];
    default:
      return [];
  }
}

function fateOf({ delayed, only_later }: Undelivered): keyof typeof UNDELIVERED {
  if (only_later) return delayed ? 'laterDelayed' : 'laterLost';
  return delayed ? 'delayed' : 'lost';
}

/** One sentence for each sender and fate. */
function undeliveredTexts(links: readonly Undelivered[]): string[] {
  const texts = links.map((link) => {
    const alike = links.filter((it) => it.from === link.from && fateOf(it) === fateOf(link));
    return UNDELIVERED[fateOf(link)](link.from, ...alike.map(({ to }) => to));
  });
  return [...new Set(texts)];
}

/** The server whose messages an opening sends out, if any. */
function senderOf(opening: Opening | null): number | undefined {
  const sends = opening && 'server' in opening && opening.kind !== 'late' && opening.kind !== 'duplicate';
  return sends ? opening.server : undefined;
}

export const openingText = (opening: Opening): string =>
  (OPENINGS[opening.kind] as (opening: Opening) => string)(opening);

export const consequenceText = (consequence: Consequence): string =>
  (CONSEQUENCES[consequence.kind] as (consequence: Consequence) => string)(consequence);

function sentencesOf(step: StoryStep): string[] {
  const { opening, consequences, undelivered = [] } = step;
  const shown = shownOf(consequences);
  const isTold = ({ from, delayed }: Undelivered): boolean =>
    delayed && shown.some((it) => it.kind === 'answer_delayed' && it.server === from);
  const links = undelivered.filter((link) => !isTold(link));
  // Requests go missing before the consequences, and replies and later messages after them.
  const isFirst = ({ from, only_later }: Undelivered): boolean => from === senderOf(opening) && !only_later;
  return [
    ...(opening ? [openingText(opening)] : []),
    ...undeliveredTexts(links.filter(isFirst)),
    ...shown.map(consequenceText),
    ...undeliveredTexts(links.filter((link) => !isFirst(link))),
    ...silence(step, shown),
  ];
}

export const stepText = (step: StoryStep): string => sentencesOf(step).join(WORDS.sign.gap);

/** The sentences of a step that the same step of the other run lacks. */
export function differenceText(step: StoryStep, other: StoryStep = step): string {
  const shared = new Set(sentencesOf(other));
  return sentencesOf(step)
    .filter((sentence) => !shared.has(sentence))
    .join(WORDS.sign.gap);
}

export interface StepTexts {
  readonly off: string;
  readonly on: string;
  /** The name of the property that this step violates. */
  readonly violates: string | undefined;
}

export const stepTexts = ({ off, on }: Steps): StepTexts[] =>
  off.steps.map((step, index) => ({
    off: stepText(step),
    on: stepText(on.steps[index] ?? step),
    violates: step.violates ? PROPERTIES.list[step.violates][0] : undefined,
  }));
