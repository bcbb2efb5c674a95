/** Tells a visit from a glance, which should not download the site for offline use. */

import { cancel, every } from '../../engine/scheduler';

/** Assistive technology may click without a pointer or a key. */
const ACTIONS = ['pointerdown', 'keydown', 'click', 'drop'];
const GLANCE_SECONDS = 20;

/** Resolves at the reader's first action, or when the page has been in view for longer than a glance. */
export function whenInterested(): Promise<void> {
  return new Promise((resolve) => {
    const listeners = new AbortController();
    let secondsInView = 0;
    let timer: ReturnType<typeof every> | undefined;
    function finish(): void {
      cancel(timer);
      listeners.abort();
      resolve();
    }
    function countSecond(): void {
      secondsInView += 1;
      if (secondsInView === GLANCE_SECONDS) finish();
    }
    // A hidden tab must run no script, so the timer stops there.
    function countWhileInView(): void {
      cancel(timer);
      if (!document.hidden) timer = every(countSecond, 1_000);
    }
    const options = { capture: true, signal: listeners.signal };
    for (const type of ACTIONS) addEventListener(type, finish, options);
    document.addEventListener('visibilitychange', countWhileInView, options);
    countWhileInView();
  });
}
