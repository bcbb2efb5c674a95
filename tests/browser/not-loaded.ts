/** What the page has to say after a failed download, for each fault of the host. */
import type { Locator, Page } from '@playwright/test';
import type { FaultyHost } from './faulty-host';

export const CAUSES = {
  dropped: 'The site could not be reached',
  unavailable: 'answered with error 503',
  updated: 'The site was updated',
};
export type HostFault = keyof typeof CAUSES;

/** The browsers' own messages, which name a script and tell a reader nothing. */
export const RAW_ERROR = /Failed to fetch|dynamically imported|NetworkError|TypeError/;

export function injectHostFault(host: FaultyHost, fault: HostFault): void {
  if (fault === 'updated') host.update();
  else host.become(fault);
}

export const failedDownloads = (page: Page): Locator => page.locator('.not-loaded').filter({ visible: true });

export async function pressReload(page: Page): Promise<void> {
  const button = failedDownloads(page).getByRole('button', { name: 'Reload' }).first();
  await Promise.all([page.waitForEvent('load'), button.click()]);
}
