/** The manual's examples of the element and the frame work as written. They are read from its pages. */
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { DIST } from '../dist';
import { serveFolders } from '../folder';
import { expect, FRESH, Playground, test } from '../page';
import { blocksIn, HEAD, ROOT } from '../readme';

const NOTES = 'https://notes.example';
const PAGES = ['element', 'embedding', 'teaching', 'break-raft', 'build-your-own-raft'];
const MODULE = '<script type="module" src="dist/raft-playground.js"></script>';
const FRAME = '<iframe src="dist/embed.html?seed=1" width="800" height="500"></iframe>';

async function publish(page: Page, body: string): Promise<void> {
  const lessons = join(ROOT, 'tests/releases/5f77931/lessons');
  await serveFolders(page, NOTES, { '/': DIST, '/dist/': DIST, '/week-3/': lessons });
  await page.route(`${NOTES}/notes.html`, (route) => route.fulfill({ contentType: 'text/html', body: HEAD + body }));
  await page.goto(`${NOTES}/notes.html`);
}

/** The one example of docs/element.md that has this text. */
function example(language: string, text: string): string {
  const found = blocksIn('docs/element.md', language).filter((block) => block.includes(text));
  expect(found).toHaveLength(1);
  return found.join();
}

/** Returns the list to which the page's calls of `console.log` are added. */
function recordLog(page: Page): string[] {
  const lines: string[] = [];
  page.on('console', (message) => lines.push(message.text()));
  return lines;
}

for (const name of PAGES) {
  test(`each embed of docs/${name}.md starts without an error`, FRESH, async ({ page }) => {
    const embeds = blocksIn(`docs/${name}.md`, 'html').filter((block) => /<raft-playground|embed\.html/.test(block));
    expect(embeds).not.toEqual([]);
    await page.addInitScript(() => {
      addEventListener('error', (event) => event instanceof CustomEvent && console.error(JSON.stringify(event.detail)));
    });
    for (const embed of embeds) {
      await publish(page, embed.includes('<script') ? embed : MODULE + embed);
      const holders = embed.includes('<raft-playground') ? page.frames() : page.mainFrame().childFrames();
      for (const holder of holders) {
        const playground = new Playground(page, 'raft-playground', holder);
        await playground.host.scrollIntoViewIfNeeded();
        await playground.call((element) => customElements.whenDefined('raft-playground').then(() => element.ready));
        await playground.settled();
      }
    }
  });
}

test('the script of docs/element.md sees the next leader, and its style sheet applies', FRESH, async ({ page }) => {
  const logged = recordLog(page);
  await publish(
    page,
    `<style>${example('css', '::part')}</style>${MODULE}<raft-playground seed="1" speed="1"></raft-playground>
    <script type="module">${example('js', 'cluster.partition')}</script>`,
  );
  await expect.poll(() => logged.join()).toMatch(/leader: \d, term: [2-9]/);
  await expect(page.locator('raft-playground')).toHaveCSS('height', '384px');
  await expect(page.locator('[part="controls"]')).toHaveCSS('border-top-width', '2px');
});

test('the frame answers the messages of docs/element.md', FRESH, async ({ page }) => {
  const logged = recordLog(page);
  await publish(page, FRAME);
  await page.addScriptTag({ content: example('js', 'postMessage') });
  // The two answers can arrive in either order.
  await expect.poll(() => logged.join('\n')).toMatch(/^1 null$/m);
  await expect.poll(() => logged.join('\n')).toMatch(/^2 \[.*leaderchange, commit\]$/m);
});
