/** The learner's way through the catalogue: the next lesson, the place to continue, and the questions due for review. */

import { type Catalogue, findItem, type Item, itemsOf, type Kind, type Series } from '../../catalogue/catalogue';
import type { LessonStore } from './lessons';
import type { Progress } from './progress';

type Order = Pick<Catalogue, 'tour'> & { readonly chapters: readonly Series[] };

export interface MissedQuestion {
  readonly name: string;
  readonly step: number;
}

/** Opens the first unfinished lesson of the half-hour tour. */
export const TOUR_ADDRESS = '?lesson=tour';

/** Asks the missed questions of a chapter, of `tour`, or of the whole course. */
export const reviewAddress = (part?: string): string => (part ? `?lesson=review.${part}` : '?lesson=review');

export const allLessons = ({ chapters }: Order): string[] => chapters.flatMap(({ lessons }) => lessons);

export const firstUnfinished = (lessons: readonly string[], store: LessonStore): string | undefined =>
  lessons.find((name) => !store.get(name).done);

export const missedIn = (lessons: readonly string[], store: LessonStore): MissedQuestion[] =>
  lessons.flatMap((name) => store.get(name).missed.map((step) => ({ name, step })));

/**
 * The lesson that follows a finished one. The tour's lessons differ between releases, so it first fills the gaps that
 * an earlier tour has left. Only a learner who repeats it is led through finished lessons.
 */
export function lessonAfter(order: Order, name: string, store: LessonStore, isRepeated: boolean): string | undefined {
  const onTour = store.get(name).tour;
  if (onTour && !isRepeated) return firstUnfinished(order.tour.lessons, store);
  const lessons = onTour ? order.tour.lessons : allLessons(order);
  return lessons.includes(name) ? lessons[lessons.indexOf(name) + 1] : undefined;
}

/** The first unfinished lesson of the tour, then of the whole course. */
export const nextUnfinished = (order: Order, store: LessonStore): string | undefined =>
  firstUnfinished([...order.tour.lessons, ...allLessons(order)], store);

/** The lesson with which the course continues after a review. */
export function unfinishedAfter(order: Order, name: string, store: LessonStore): string | undefined {
  const lessons = allLessons(order);
  return firstUnfinished(lessons.slice(lessons.indexOf(name) + 1), store);
}

/** The chapter or the tour, if this lesson is its last one or completes it. Once all is done, the whole course. */
export function chapterEndedBy(order: Order, name: string, store: LessonStore): Series | undefined {
  const chapter = store.get(name).tour ? order.tour : order.chapters.find(({ lessons }) => lessons.includes(name));
  if (!chapter || (firstUnfinished(chapter.lessons, store) && chapter.lessons.at(-1) !== name)) return undefined;
  return nextUnfinished(order, store) ? chapter : { title: chapter.title, lessons: allLessons(order) };
}

/** The kinds whose items build on each other. A look at an answer, a scene or a change does not move "Continue". */
const SEQUENCES: readonly Kind[] = ['section', 'lesson', 'stage'];

/** Undefined until the learner has begun the course. */
export const lastWorkedOn = (catalogue: Catalogue, progress: Progress): Item | undefined =>
  progress.last(catalogue.items.filter(({ kind }) => SEQUENCES.includes(kind)));

/**
 * The item last worked on, or the next unfinished one of its kind, or else the first unfinished lesson.
 * A lesson that continues the half-hour tour has the tour's address.
 */
export function itemToContinue(catalogue: Catalogue, progress: Progress, store: LessonStore): Item | undefined {
  const isUnfinished = (item: Item): boolean => progress.state(item) !== 'done';
  const firstLesson = itemsOf(catalogue, 'lesson').find(isUnfinished);
  const last = lastWorkedOn(catalogue, progress);
  if (!last || isUnfinished(last)) return last ?? firstLesson;
  if (last.kind === 'lesson' && store.get(last.name).tour) {
    const onTour = findItem(catalogue, 'lesson', firstUnfinished(catalogue.tour.lessons, store) ?? '');
    return onTour ? { ...onTour, address: TOUR_ADDRESS } : firstLesson;
  }
  const sequence = itemsOf(catalogue, last.kind).filter(({ essay }) => essay === last.essay);
  sequence.sort((a, b) => (a.position ?? 0) - (b.position ?? 0));
  return sequence.slice(sequence.indexOf(last)).find(isUnfinished) ?? firstLesson;
}
