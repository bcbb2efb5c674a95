/** The classic script turns `raft` blocks into figures, without a plugin. */
import MarkdownIt from 'markdown-it';
import { captionsIn, fenceCases } from '../fences';
import { expect, FRESH, openHostPage, test } from '../page';

const SCRIPT = '<script src="raft-figure.iife.js"></script>';
const POLICY =
  "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; connect-src 'self'; require-trusted-types-for 'script'";
const TEXT = 'servers: 3\ncaption: A &lt;b&gt;\n\nelect S2\nwrite x=1';

const plain = (text: string): string => `<pre><code class="language-raft">${text}\n</code></pre>`;
const eachLine = (wrap: (line: string, at: number) => string): string => TEXT.split('\n').map(wrap).join('');

const GENERATED = {
  'Jekyll, MkDocs': plain(TEXT),
  Pandoc: `<pre class="raft"><code>${TEXT}</code></pre>`,
  Hugo: `<pre tabindex="0"><code class="language-raft" data-lang="raft">${TEXT}\n</code></pre>`,
  mdBook: `<pre><div class="buttons"><button>Copy</button></div><code class="language-raft hljs">${TEXT}\n</code></pre>`,
  Docusaurus: `<div class="language-raft theme-code-block"><div><pre class="prism-code language-raft"><code>${eachLine(
    (line) => `<span class="token-line"><span class="token plain">${line}</span><br></span>`,
  )}</code></pre><div><button>Copy</button></div></div></div>`,
  'Sphinx with line numbers': `<div class="highlight-raft"><div class="highlight"><pre>${eachLine(
    (line, at) => `<span class="linenos">${at + 1}</span>${line}\n`,
  )}</pre></div></div>`,
};

test('the HTML of each site generator becomes one figure, and other code stays', FRESH, async ({ page }) => {
  const sections = Object.entries(GENERATED).map(([tool, html]) => `<section aria-label="${tool}">${html}</section>`);
  const other = '<code class="language-raft">inline</code><pre><code class="language-text">elect S1</code></pre>';
  await openHostPage(page, SCRIPT + sections.join('') + other + SCRIPT, { policy: POLICY });
  for (const name of Object.keys(GENERATED)) {
    const section = page.getByRole('region', { name });
    await section.locator('raft-figure').scrollIntoViewIfNeeded();
    await expect(section.locator('.drawing')).toHaveAccessibleName(/^3 servers/);
    await expect(section.locator('raft-figure')).toHaveAttribute('do', 'elect S2\nwrite x=1');
    await expect(section.locator('div.caption')).toHaveText('A <b>');
    await expect(section.locator('> :visible')).toHaveCount(1);
  }
  await expect(page.locator('code:visible')).toHaveText(['inline', 'elect S1']);
});

test('the script follows the rule for fences', FRESH, async ({ page }) => {
  const { notes, captions } = fenceCases('html');
  await openHostPage(page, SCRIPT + MarkdownIt().render(notes));
  await expect(page.locator('raft-figure').first()).toBeAttached();
  const hidden = await page.locator('pre:not(:visible):has(+ raft-figure)').allTextContents();
  expect(captionsIn(hidden.join())).toEqual(captions);
});

test('a figure follows a block that is added, edited, copied and removed', FRESH, async ({ page }) => {
  await openHostPage(page, `${SCRIPT}<main></main>`);
  const main = page.locator('main');
  const edit = (text: string): Promise<string> =>
    page.locator('code').evaluate((it, to) => (it.textContent = to), text);
  await main.evaluate((it, html) => (it.innerHTML = html), plain('servers: 3\n\n# S4?\nelect S1\ncrash S4'));
  await expect(page.getByRole('note')).toHaveText(/^Line 5 .*S4/);
  await edit('view: logs\nserver: 3');
  await expect(page.getByRole('note')).toHaveText(/^Line 2 .*servers/);
  await main.evaluate((it) => it.replaceWith(it.cloneNode(true)));
  await edit('servers: 4');
  await expect(page.locator('[servers] .drawing')).toHaveAccessibleName(/^4 servers/);
  await expect(page.locator('raft-figure')).toHaveCount(1);
  await page.locator('pre').evaluate((it) => it.remove());
  await expect(page.locator('raft-figure')).toHaveCount(0);
});
