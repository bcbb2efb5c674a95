/**
 * All timers, deadlines, lazy loads and worker requests of the page pass through here, so that a test can wait for them.
 * ESLint forbids the bare calls, and the bundler wraps each `import()` in `track`.
 */

export type Timer = ReturnType<typeof setTimeout>;

export interface SchedulerState {
  /** The timers and promises that `idle` waits for. */
  readonly pending: Set<unknown>;
  /** While this is set, no deadline passes. */
  liftsDeadlines?: boolean;
  idle?: typeof idle;
}

/** A browser need not grant any idle time, so spare work is done after this delay at the latest. */
const SPARE_DELAY_MS_MAX = 1_000;

/** A browser test puts its own state on the window before the page's scripts run. */
const state: SchedulerState = Reflect.get(globalThis, Symbol.for('raft-playground.scheduler')) ?? {
  pending: new Set(),
};
state.idle = idle;

/** Makes `idle` wait for work that ends by itself. A long job that the user can stop is not tracked. */
export function track<T>(work: Promise<T>): Promise<T> {
  state.pending.add(work);
  return work.finally(() => state.pending.delete(work));
}

/** A short timer that completes an action, such as the pause after typing. `idle` waits for it. */
export function soon(work: () => void, ms: number): Timer {
  const timer = later(() => {
    cancel(timer);
    work();
  }, ms);
  state.pending.add(timer);
  return timer;
}

/** A timer that `idle` does not wait for: an expiry, a poll, or a slice of a long job. */
export const later = (work: () => void, ms?: number): Timer => setTimeout(work, ms);

export const every = (work: () => void, ms: number): Timer => setInterval(work, ms);

/** `later` as a promise. Without a duration, it lets the page draw and take input. */
export const sleep = (ms?: number): Promise<void> => new Promise((resolve) => later(resolve, ms));

export function cancel(timer: Timer | undefined): void {
  clearTimeout(timer);
  state.pending.delete(timer);
}

/** Does work that nobody waits for. Safari has no `requestIdleCallback`. */
export function inSpareTime(work: () => void): void {
  if (typeof requestIdleCallback === 'function') requestIdleCallback(work, { timeout: SPARE_DELAY_MS_MAX });
  else later(work);
}

/** A deadline is a limit on real time that decides a result. Tests lift them, so that a slow machine gets the same result. */
export const deadlinesApply = (): boolean => !state.liftsDeadlines;

export const isOverdue = (elapsed: number, limit: number): boolean => elapsed > limit && deadlinesApply();

/** Resolves when no tracked work is left, with whether there was any. */
export async function idle(): Promise<boolean> {
  let wasBusy = false;
  do {
    wasBusy ||= state.pending.size > 0;
    // Work that has just ended may start more.
    await sleep(1);
  } while (state.pending.size > 0);
  return wasBusy;
}
