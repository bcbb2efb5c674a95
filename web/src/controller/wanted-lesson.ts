import type { RunController } from './run-controller';

/** The attributes and URL parameters that name a lesson. */
export const LESSON_NAMES = ['lesson', 'lesson-src', 'question'] as const;

export const hasLessonAttribute = ({ element }: RunController): boolean =>
  LESSON_NAMES.some((name) => element.getAttribute(name));

export const hasLessonParameter = ({ ownsPage }: RunController): boolean =>
  ownsPage && LESSON_NAMES.some((name) => new URLSearchParams(location.search).get(name));
