/** Shows one step of a round. The feature of a question's kind asks it, and reports the reply through a `Turn`. */

import { html, type TemplateResult } from 'lit';
import { showPage } from '../../controller/navigation';
import { openFeature } from '../../controller/open-feature';
import { hrefOf } from '../../controller/place';
import type { Turn } from '../../controller/turn';
import type { UiController } from '../../controller/ui-controller';
import { isExpected, isFailedDownload } from '../../ui/errors';
import { notLoaded } from '../../ui/not-loaded';
import { pageFrame } from '../../views/page/page';
import { STORY_SUFFIX } from '../../views/story/address';
import { CARD } from '../../views/story/texts/en';
import { addressOfStep, type RoundPlace } from './address';
import { chooseQuestions } from './choose';
import { FIRST_NEW_SEED, KINDS, poolsOf } from './kinds';
import { type Question, type Round, rounds } from '../../storage/progress/rounds';
import { showSummary } from './summary';
import { ROUND } from './texts/en';

const SEEDS = 1_000_000;

function unusedSeed(): number {
  let seed = FIRST_NEW_SEED + Math.floor(Math.random() * SEEDS);
  while (rounds.get(seed)) seed += 1;
  return seed;
}

function turnOf(round: Round, step: number): Turn {
  const count = round.questions.length;
  return {
    address: addressOfStep(round, step),
    step,
    count,
    back: step > 0 ? addressOfStep(round, step - 1) : undefined,
    next: addressOfStep(round, step + 1),
    texts: () => ({
      name: ROUND.name,
      position: ROUND.position(step + 1, count),
      next: step + 1 < count ? CARD.next : ROUND.finish,
    }),
    reply: () => rounds.get(round.seed)?.questions[step]?.reply,
    record: (reply) => rounds.record(round.seed, step, reply),
  };
}

/** Offline, or in another build than the one that has chosen it, a question may not open. The round goes on. */
function showMissing(ui: UiController, turn: Turn, error?: Error): void {
  const render = (): TemplateResult => {
    const { name, position, next } = turn.texts();
    const head = { name: 'round', title: `${name} · ${position}`, lead: ROUND.missing };
    return pageFrame(
      ui,
      head,
      html`${error && notLoaded(error)}<p class="links"><a data-part="next" href=${hrefOf(ui, turn.next)}>${next}</a></p>`,
    );
  };
  showPage(ui, { render }, { address: turn.address, section: 'practise', title: () => ROUND.name });
}

async function ask(ui: UiController, { kind, name }: Question, turn: Turn, wantsStory: boolean): Promise<void> {
  const { signal } = ui.activity;
  // A story would give the answer away before the guess.
  const value = wantsStory && kind === 'change' && turn.reply() ? name + STORY_SUFFIX : name;
  let failedDownload: Error | undefined;
  try {
    await openFeature(ui, { kind: 'button', name: KINDS[kind].feature, value, turn });
  } catch (error) {
    if (!isExpected(error)) throw error;
    if (isFailedDownload(error)) failedDownload = error;
  }
  if (!signal.aborted && !ui.place?.address.startsWith(turn.address)) showMissing(ui, turn, failedDownload);
}

/** A round that this browser does not have is chosen now, and starts with its first question. */
export async function openRound(ui: UiController, place: RoundPlace, wantsStory: boolean): Promise<void> {
  const { signal } = ui.activity;
  const seed = place.seed ?? unusedSeed();
  const known = rounds.get(seed);
  const round = known ?? rounds.start(seed, chooseQuestions(poolsOf(ui, seed), seed));
  const step = known ? place.step : 0;
  const question = round.questions[step];
  if (question) await ask(ui, question, turnOf(round, step), wantsStory);
  else showSummary(ui, round);
  if (!known && place.step > 0 && !signal.aborted) ui.tell(ROUND.foreign, true);
}
