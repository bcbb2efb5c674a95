import { LoadError } from '../engine/load-error';
import { SHARE } from '../i18n/en/share';

/** bundling/lessons.mjs calls this instead of importing lesson code. */
export const refuseLessons = (): Promise<never> => Promise.reject(new LoadError(SHARE.noLessons));
