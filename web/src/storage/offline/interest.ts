/** Tells a visit from a glance, which should not download the site for offline use. */

import { cancel, every } from '../../engine/scheduler';

/** Assistive technology may click without a pointer or a key. */
const ACTIONS = ['pointerdown', 'keydown', 'click', 'drop'];
const GLANCE_SECONDS = 20;

/** Resolves at the reader's first action, or when the page has been in view for longer than a glance. */
export function whenInterested(): Promise<void> {
  return new Promise((resolve) => {
    let secondsInView = 0;
    const timer = every(() => {
      if (!document.hidden) secondsInView += 1;
      if (secondsInView === GLANCE_SECONDS) finish();
    }, 1_000);
    function finish(): void {
      cancel(timer);
      for (const type of ACTIONS) removeEventListener(type, finish, true);
      resolve();
    }
    for (const type of ACTIONS) addEventListener(type, finish, true);
  });
}
