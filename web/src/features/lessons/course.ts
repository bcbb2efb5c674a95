/** The order of the shipped lessons, and the questions that are due for review. */

import { spokenLanguage } from '../../i18n/languages';
import type { Chapter, LessonIndex, NextLesson, Translated } from '../../controller/course';
import type { Progress } from './progress';

export interface MissedQuestion {
  readonly name: string;
  readonly step: number;
}

export const translated = (text: Translated): string => text[spokenLanguage().tag] ?? text.en;

export function titleOf(index: LessonIndex, name: string): string | undefined {
  const title = (index.lessons[name] ?? index.questions[name])?.title;
  return title && translated(title);
}

export function lessonAfter({ course }: LessonIndex, name: string, onTour: boolean): string | undefined {
  const order = onTour ? course.tour.lessons : course.chapters.flatMap(({ lessons }) => lessons);
  return order.includes(name) ? order[order.indexOf(name) + 1] : undefined;
}

/** The lesson to offer at the top of the list: the first unfinished one of the tour, then of the whole course. */
export function nextUnfinished({ course }: LessonIndex, progress: Progress): string | undefined {
  return [course.tour, ...course.chapters].flatMap(({ lessons }) => lessons).find((name) => !progress.get(name).done);
}

/** The place to continue: a lesson that was left halfway, or else the next unfinished one. */
export function nextLesson(index: LessonIndex, progress: Progress): NextLesson | undefined {
  const { chapters, tour } = index.course;
  const isHalfway = (name: string): boolean => progress.get(name).step > 0 && !progress.get(name).done;
  const halfway = chapters.flatMap(({ lessons }) => lessons).find(isHalfway);
  const name = halfway ?? nextUnfinished(index, progress);
  if (!name) return undefined;
  const onTour = halfway ? progress.get(name).tour : tour.lessons.includes(name);
  return { name, title: () => titleOf(index, name) ?? name, step: progress.get(name).step, onTour };
}

export const missedIn = ({ lessons }: Chapter, progress: Progress): MissedQuestion[] =>
  lessons.flatMap((name) => progress.get(name).missed.map((step) => ({ name, step })));

/** The chapter or the tour, if this lesson is its last one or completes it. Once all is done, the whole course. */
export function chapterEndedBy(index: LessonIndex, name: string, progress: Progress): Chapter | undefined {
  const { tour, chapters } = index.course;
  const chapter = progress.get(name).tour ? tour : chapters.find(({ lessons }) => lessons.includes(name));
  const isComplete = chapter?.lessons.every((lesson) => progress.get(lesson).done);
  if (!chapter || !(isComplete || chapter.lessons.at(-1) === name)) return undefined;
  return nextUnfinished(index, progress)
    ? chapter
    : { ...chapter, lessons: chapters.flatMap(({ lessons }) => lessons) };
}

/** The lesson with which the course continues after a review. */
export function unfinishedAfter(index: LessonIndex, name: string, progress: Progress): string | undefined {
  const next = lessonAfter(index, name, false);
  return next && progress.get(next).done ? unfinishedAfter(index, next, progress) : next;
}
