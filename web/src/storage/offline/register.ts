/** Lets the page open without a network from its next visit on; where the browser or the host does not allow it, nothing is lost. */

import { beside } from '../../engine/compile';
import { trusted } from '../../engine/trusted-types';
import { reportFiles } from './report-files';

const savesData = (): boolean => !!(navigator as { connection?: { saveData?: boolean } }).connection?.saveData;

/** Registers the service worker once `interest` resolves. A site that has one already reports its files at once. */
export async function keepForLater(interest: Promise<void>): Promise<void> {
  try {
    if (!isSecureContext || location.protocol === 'file:') return;
    const address = beside('./service-worker.js');
    const earlier = await navigator.serviceWorker.getRegistration(address);
    if (earlier?.scope !== beside('./').href) await interest;
    // A whole copy stays whole. Another address is another worker, so the end of Save-Data completes the copy.
    if (savesData() && earlier?.active?.scriptURL !== address.href) address.search = 'save-data';
    reportFiles(await navigator.serviceWorker.register(trusted(address)));
  } catch {
    // A private window, a frame without storage, a page that is one file.
  }
}
