/** The page while `cargo xtask play` still builds parts of the site, and the single files under the project's server. */
import type { Page } from '@playwright/test';
import { expect, FRESH, Playground, test } from '../page';
import { shareTab } from '../share';

test.use({ expected: [/503/] });

/** Answers as `play` does during a build. The returned function ends the build. */
async function holdBack(page: Page, url: string): Promise<() => Promise<void>> {
  await page.route(url, (route) => route.fulfill({ status: 503, headers: { 'Raft-Playground-Building': '1' } }));
  return () => page.unroute(url);
}

function dropGoFile(playground: Playground): Promise<void> {
  return playground.call((element) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File(['package raft\nfunc Make(persister *Persister) {}\n'], 'raft.go'));
    element.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  });
}

test('a dropped raft.go waits for the compiler and continues by itself', async ({ page, playground }) => {
  const finishBuild = await holdBack(page, '**/go/manifest.json');
  // The download is never answered: its start shows that the page went on.
  await page.context().route('**/go/*.gz', () => undefined);
  await dropGoFile(playground);
  await expect(playground.host.getByText('The Go compiler is being built')).toBeVisible();
  const download = page.context().waitForEvent('request', (request) => request.url().endsWith('.gz'));
  await finishBuild();
  await download;
  await expect(playground.host.getByText('The Go compiler is being built')).toBeHidden();
});

test('an outage of an ordinary host is not taken for a build', async ({ page, playground }) => {
  await page.route('**/raft-playground.html', (route) => route.fulfill({ status: 503 }));
  await playground.press('o');
  await shareTab(playground.page, 'more');
  await playground.host.locator('[data-part="save-page"]').click();
  await expect(page.locator('.missing-part')).toContainText('raft-playground.html could not be loaded: HTTP 503');
});

test('saving as one file waits for that file and continues by itself', FRESH, async ({ page, playground }) => {
  const finishBuild = await holdBack(page, '**/raft-playground.html');
  await playground.press('o');
  await shareTab(playground.page, 'more');
  await playground.host.locator('[data-part="save-page"]').click();
  await expect(playground.notice).toContainText('The single file is being built');
  const saving = page.waitForEvent('download');
  await finishBuild();
  expect((await saving).suggestedFilename()).toBe('raft-seed-1.html');
});

test('the single file with lessons starts under the server’s headers', async ({ page }) => {
  await page.goto('raft-playground.lessons.html');
  const playground = new Playground(page);
  await playground.ready();
  expect((await playground.elect()).role).toBe('leader');
});
