/** The kinds of question in a round. A new kind needs an entry here, and a feature that takes a `Turn`. */

import { type ChapterName, findItem, type Item, relatedTo } from '../../catalogue/catalogue';
import { offeredCatalogue, titleOf } from '../../catalogue/offered';
import { hasFeature } from '../../controller/feature';
import type { UiController } from '../../controller/ui-controller';
import type { QuizAsk } from '../../engine-data';
import { progress } from '../../storage/progress/progress';
import { playableChanges } from '../../views/story/listed';
import type { Candidate, Pool } from './choose';
import { NAMES, type Question, QUESTION_KINDS, ROUND_LENGTH } from '../../storage/progress/rounds';
import { ROUND } from './texts/en';

interface QuestionKind {
  /** The feature that asks it. */
  readonly feature: string;
  /** Its number in a round without missed questions. */
  readonly weight: number;
  /** The questions among which the round of that seed chooses. */
  names(ui: UiController, seed: number): string[];
  /** What else decides the choice of a question. */
  traits?(name: string): Pick<Candidate<Question>, 'answer' | 'isAhead'>;
  title(question: Question): string;
  reading(question: Question): Item[];
}

/** The lesson that teaches what a quiz asks. */
export const QUIZ_LESSONS: Readonly<Record<QuizAsk, string>> = {
  possible: 'log-matching',
  winners: 'longer-is-not-newer',
  certain: 'safe-to-apply',
  doomed: 'figure-7',
};

/** Only the solver knows what a seed asks, so an unanswered quiz has no topic. */
const askOf = ({ reply }: Question): QuizAsk | undefined =>
  (Object.keys(QUIZ_LESSONS) as QuizAsk[]).find((ask) => ask === reply?.topic);

/** The essay's section and the lesson on the idea of an item. */
function readingFor(kind: 'change' | 'lesson', name: string): Item[] {
  const catalogue = offeredCatalogue();
  const item = findItem(catalogue, kind, name);
  const sameIdea = item ? [...relatedTo(catalogue, item), item] : [];
  return sameIdea.filter((other) => other.kind === 'section' || other.kind === 'lesson');
}

const EXTENSION_CHAPTERS: readonly ChapterName[] = ['clients', 'availability', 'members'];

function isAhead({ chapter, lesson = '' }: Item): boolean {
  const isExtension = EXTENSION_CHAPTERS.includes(chapter) || lesson === 'snapshot';
  return isExtension && progress.state({ kind: 'lesson', name: lesson }) === 'new';
}

export const KINDS: Readonly<Record<Question['kind'], QuestionKind>> = {
  change: {
    feature: 'stories',
    weight: 7,
    names: (ui) => playableChanges(ui).map(({ name }) => name),
    traits(name) {
      const change = findItem(offeredCatalogue(), 'change', name);
      return { answer: change?.expected, isAhead: change !== undefined && isAhead(change) };
    },
    title({ name }) {
      const change = findItem(offeredCatalogue(), 'change', name);
      return change ? titleOf(change) : name;
    },
    reading: ({ name }) => readingFor('change', name),
  },
  quiz: {
    feature: 'solver',
    weight: 3,
    names(_, seed) {
      // A loaded file of progress can have any name.
      const missed = progress.names('quiz', 'wrong').filter((name) => NAMES.quiz.test(name));
      const fresh = Array.from({ length: ROUND_LENGTH }, (_, at) => String(seed * ROUND_LENGTH + at));
      return [...new Set([...missed, ...fresh])];
    },
    title: (question) => ROUND.quiz[askOf(question) ?? 'unanswered'],
    reading: (question) => readingFor('lesson', QUIZ_LESSONS[askOf(question) ?? 'possible']),
  },
};

/** New rounds get a seed from here on. Earlier releases gave lower ones, which keep their questions by ignoring the traits. */
export const FIRST_NEW_SEED = 1_000_000;

/** The questions that this build can ask, with the learner's progress. */
export function poolsOf(ui: UiController, seed: number): Pool<Question>[] {
  return QUESTION_KINDS.filter((kind) => hasFeature(ui, KINDS[kind].feature)).map((kind) => {
    const questions = KINDS[kind].names(ui, seed).map((name) => ({ kind, name }));
    const candidates = questions.map((question) => ({
      question,
      state: progress.state(question),
      ...(seed >= FIRST_NEW_SEED && KINDS[kind].traits?.(question.name)),
    }));
    return { weight: KINDS[kind].weight, candidates };
  });
}
