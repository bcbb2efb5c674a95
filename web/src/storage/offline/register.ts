/** Lets the page open without a network from its next visit on; where the browser or the host does not allow it, nothing is lost. */

import { beside } from '../../engine/compile';
import { trusted } from '../../engine/trusted-types';

export async function keepForLater(): Promise<void> {
  try {
    const address = beside('./service-worker.js');
    if (isSecureContext && location.protocol !== 'file:') await navigator.serviceWorker.register(trusted(address));
  } catch {
    // A private window, a frame without storage, a page that is one file.
  }
}

/** Asks the page's service worker to cache the lessons. It does not see the requests of a first visit. */
export async function keepLessons(): Promise<void> {
  try {
    const { active } = await navigator.serviceWorker.ready;
    if (active?.scriptURL === beside('./service-worker.js').href) active.postMessage('lessons');
  } catch {
    // Service workers are unavailable here.
  }
}
