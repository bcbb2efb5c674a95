/** Separates expected errors, which get a one-line notice, from bugs, which get a report to copy. */

import { DownloadError, LoadError } from '../engine/load-error';
import { type Panic, Panicked } from '../engine/simulation';
import { Refusal } from '../engine/refusal';

/**
 * A failed `fetch()` or `import()` rejects with a plain TypeError, so only its message identifies it. These are the messages of
 * Chrome, Firefox, Safari and bundlers. A failure with another message gets a report.
 */
const LOAD_FAILURE =
  /^Failed to fetch|^NetworkError|^Load failed|dynamically imported module|module script failed|MIME type|load(ing)? chunk|compilation aborted|^network error/i;

export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

export const asError = (error: unknown): Error => (error instanceof Error ? error : new Error(String(error)));

/** True if a file of the site did not arrive. A refusal may quote the browser's message about a file of the user's. */
export const isFailedDownload = (error: unknown): error is Error =>
  error instanceof DownloadError ||
  (error instanceof Error && !(error instanceof Refusal) && LOAD_FAILURE.test(error.message));

/** True for a refusal and for something that could not be loaded. */
export const isExpected = (error: unknown): boolean =>
  error instanceof Refusal || error instanceof LoadError || LOAD_FAILURE.test(messageOf(error));

export type ErrorReport = Pick<Panic, 'message' | 'report'>;

/** Describes a bug. `run` returns what is needed to reproduce it; if that fails too, the report includes the reason. */
export function errorReport(error: unknown, run: () => object): ErrorReport {
  const message = messageOf(error);
  if (error instanceof Panicked) return { message, report: error.panic.report };
  let context: object;
  try {
    context = run();
  } catch (second) {
    context = { run_error: String(second) };
  }
  const stack = error instanceof Error ? error.stack?.split('\n') : undefined;
  return { message, report: JSON.stringify({ error: String(error), stack, ...context }, null, 1) };
}
