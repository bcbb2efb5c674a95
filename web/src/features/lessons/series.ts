/** The names in `?lesson=` that stand for several lessons: `tour`, `review` and `review.PART`. */

import catalogue from '../../catalogue/contents';
import { openFeature } from '../../controller/open-feature';
import type { UiController } from '../../controller/ui-controller';
import { allLessons, firstUnfinished, missedIn } from '../../storage/progress/course';
import { lessonStore } from '../../storage/progress/lessons';
import { lessonsOf } from './lessons';
import { LESSONS } from './texts/en/lessons';

/** Returns false for any other name. */
export async function openSeries(ui: UiController, name: string): Promise<boolean> {
  const reviewed = reviewedLessons(name);
  if (reviewed) await openReview(ui, name, reviewed);
  else if (name === 'tour') await openTour(ui);
  else return false;
  return true;
}

/** A lesson stays on the tour across reloads. Once the tour is finished, its own address opens it as a part of its chapter. */
export function leaveTourIfDone(name: string): void {
  const isTourDone = firstUnfinished(catalogue.tour.lessons, lessonStore) === undefined;
  if (isTourDone && lessonStore.get(name).tour) lessonStore.update(name, { tour: false });
}

function reviewedLessons(name: string): readonly string[] | undefined {
  if (name === 'review') return allLessons(catalogue);
  if (name === 'review.tour') return catalogue.tour.lessons;
  return catalogue.chapters.find((chapter) => name === `review.${chapter.name}`)?.lessons;
}

function openTour(ui: UiController): Promise<void> {
  const { lessons } = catalogue.tour;
  return lessonsOf(ui).openShipped(firstUnfinished(lessons, lessonStore) ?? lessons[0] ?? '', true);
}

async function openReview(ui: UiController, name: string, lessons: readonly string[]): Promise<void> {
  const missed = missedIn(lessons, lessonStore);
  if (missed.length > 0) return lessonsOf(ui).review(missed, `?lesson=${name}`);
  const { signal } = ui.activity;
  await openFeature(ui, { kind: 'button', name: 'learn' });
  if (!signal.aborted) ui.tell(LESSONS.nothingToReview, true);
}
