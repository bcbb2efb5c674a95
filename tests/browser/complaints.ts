/** Collects what a page reports as wrong: console errors and warnings, uncaught errors, failed requests. */
import type { Page } from '@playwright/test';

/** An init script. Some violations of the security policy are reported by an event alone. */
export function logPolicyViolations(): void {
  document.addEventListener('securitypolicyviolation', ({ effectiveDirective, blockedURI, sourceFile, lineNumber }) =>
    console.error(`security policy: ${effectiveDirective} blocked ${blockedURI} at ${sourceFile}:${lineNumber}`),
  );
}

const lists = new WeakMap<Page, string[]>();

/** The list to which the complaints of a page are added from the first call on. */
export function complaintsOf(page: Page): string[] {
  const known = lists.get(page);
  if (known) return known;
  const complaints: string[] = [];
  lists.set(page, complaints);
  page.on('console', (message) => {
    // What the tests themselves keep out is no complaint of the page.
    if (message.text() === 'Service Worker registration blocked by Playwright') return;
    if (['error', 'warning', 'assert'].includes(message.type()))
      complaints.push(`console ${message.type()}: ${message.text()}`);
  });
  page.on('pageerror', (error) => complaints.push(`uncaught: ${error.message}`));
  page.on('requestfailed', (request) => {
    const reason = request.failure()?.errorText ?? '';
    // The browser aborts requests when the page is left, such as that of a lazy script at a reload.
    if (reason !== 'net::ERR_ABORTED') complaints.push(`request failed: ${request.url()} ${reason}`);
  });
  page.on('response', (response) => {
    if (response.status() >= 400) complaints.push(`HTTP ${response.status()}: ${response.url()}`);
  });
  return complaints;
}
