/** A late part or file that cannot be had, for a reason that helps whoever put the page there: that is told in place of a mere "once more". */

import { WRONG } from '../i18n/en/argument-errors';

export class LoadError extends Error {}

/** A file of the site did not arrive. `status` is the host's answer, if there was one. */
export class DownloadError extends LoadError {
  constructor(
    path: string,
    readonly status?: number,
  ) {
    super(status ? WRONG.notLoaded(path, status) : WRONG.noAnswer(path));
  }
}
