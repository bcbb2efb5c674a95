/** The page Practise: "Ten questions", a card for each other kind of exercise, and the progress. */

import { html, nothing, type TemplateResult } from 'lit';
import { offeredCatalogue } from '../../catalogue/offered';
import { hasFeature } from '../../controller/feature';
import { hrefOf } from '../../controller/place';
import type { UiController } from '../../controller/ui-controller';
import { PLACES } from '../../i18n/en/places';
import { reviewAddress } from '../../storage/progress/course';
import { addressInGame, GAME_ROUNDS, NEW_GAME_ADDRESS, roundToContinue } from '../../storage/progress/games';
import { progress } from '../../storage/progress/progress';
import { pageFrame } from '../../views/page/page';
import { progressView } from '../../views/progress/view';
import { addressOf, LIST_ADDRESS, OWN } from '../../views/story/address';
import { playableChanges, scoreOf } from '../../views/story/listed';
import { addressOfStep, NEW_ROUND_ADDRESS } from './address';
import { poolsOf } from './kinds';
import { rounds, stepToContinue } from '../../storage/progress/rounds';
import { scoreOfRound } from './summary';
import { PRACTISE, ROUND } from './texts/en';

interface Exercise {
  readonly name: keyof typeof PRACTISE.exercises;
  readonly address: string;
  /** Unfinished work. The card then leads there, and says so in place of its status. */
  resume?(): { readonly address: string; readonly label: string } | undefined;
  isOffered(ui: UiController): boolean;
  /** The learner's results so far. */
  status?(ui: UiController): string;
}

const missedInLessons = (): number => progress.lessonScore(offeredCatalogue().items).wrong;

function scoreText(kind: 'quiz' | 'reads' | 'server'): string {
  const { right, wrong } = progress.score(kind);
  return right + wrong > 0 ? ROUND.score(right, right + wrong) : '';
}

/** A new kind of exercise needs a line here, and its texts. */
const EXERCISES: readonly Exercise[] = [
  {
    name: 'server',
    address: NEW_GAME_ADDRESS,
    isOffered: (ui) => hasFeature(ui, 'solver'),
    status: () => scoreText('server'),
    resume() {
      const round = roundToContinue();
      return round && { address: addressInGame(round), label: ROUND.resume(round.number, GAME_ROUNDS) };
    },
  },
  { name: 'break', address: LIST_ADDRESS, isOffered: () => true, status: (ui) => scoreOf(playableChanges(ui)) },
  { name: 'quiz', address: '#logs=quiz', isOffered: (ui) => hasFeature(ui, 'solver'), status: () => scoreText('quiz') },
  {
    name: 'reads',
    address: '#logs=reads',
    isOffered: (ui) => hasFeature(ui, 'solver'),
    status: () => scoreText('reads'),
  },
  { name: 'own', address: addressOf(OWN), isOffered: (ui) => hasFeature(ui, 'changes') },
  { name: 'logs', address: '#logs=', isOffered: (ui) => hasFeature(ui, 'solver') },
  {
    name: 'review',
    address: reviewAddress(),
    isOffered: () => missedInLessons() > 0,
    status: () => PRACTISE.missed(missedInLessons()),
  },
];

function exerciseCard(ui: UiController, exercise: Exercise): TemplateResult {
  const { title, about } = PRACTISE.exercises[exercise.name];
  const begun = exercise.resume?.();
  return html`<li class="card exercise">
    <div class="exercise-head">
      <h2><a data-exercise=${exercise.name} href=${hrefOf(ui, begun?.address ?? exercise.address)}>${title}</a></h2>
      <span class="quiet">${begun?.label ?? exercise.status?.(ui)}</span>
    </div>
    <p>${about}</p>
  </li>`;
}

/** The latest round is offered to be continued, or with its result. */
function roundLinks(ui: UiController): TemplateResult[] {
  const link = (part: string, look: string, address: string, label: string): TemplateResult =>
    html`<a class=${look} data-part=${part} href=${hrefOf(ui, address)}>${label}</a>`;
  const start = link('round-new', 'primary-link', NEW_ROUND_ADDRESS, ROUND.start);
  const round = rounds.all().find((begun) => stepToContinue(begun) > 0);
  if (!round) return [start];
  const [step, count] = [stepToContinue(round), round.questions.length];
  const address = addressOfStep(round, step);
  if (step === count) return [start, link('round-last', 'secondary-link', address, ROUND.last(scoreOfRound(round)))];
  return [
    link('round-continue', 'primary-link', address, ROUND.resume(step + 1, count)),
    link('round-new', 'secondary-link', NEW_ROUND_ADDRESS, ROUND.restart),
  ];
}

function roundCard(ui: UiController): TemplateResult {
  // The missed questions are the same for every seed.
  const missed = poolsOf(ui, 0).flatMap(({ candidates }) => candidates.filter(({ state }) => state === 'wrong'));
  return html`<section class="card round-card">
    <div class="exercise-head">
      <h2>${ROUND.name}</h2>
      <span class="quiet">${missed.length > 0 ? PRACTISE.missed(missed.length) : nothing}</span>
    </div>
    <p>${hasFeature(ui, 'solver') ? ROUND.about : ROUND.aboutChanges}</p>
    <div class="round-links">${roundLinks(ui)}</div>
  </section>`;
}

export function practisePage(ui: UiController): TemplateResult {
  const offered = EXERCISES.filter((exercise) => exercise.isOffered(ui));
  return pageFrame(
    ui,
    { name: 'practise', title: PLACES.sections.practise, lead: PRACTISE.lead },
    html`${roundCard(ui)}
      <ul class="cards">${offered.map((exercise) => exerciseCard(ui, exercise))}</ul>
      ${progressView(ui, offeredCatalogue().items)}`,
  );
}
