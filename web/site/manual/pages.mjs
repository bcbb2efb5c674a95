// Writes the manual: a page for each chapter, the list of contents, and the files that the chapters link to.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { importText } from '../../bundling/in-memory.mjs';
import { NOTICES_FILE } from '../../bundling/notices/bundled.mjs';
import { repository } from '../../bundling/settings.mjs';
import { documentPage } from '../documents.mjs';
import { CONTRIBUTORS_PART, manualChapters } from './chapters.mjs';
import { CONTENTS_ADDRESS, linkBetween, rewriteLinks } from './links.mjs';
import { blocksOf, chapterText, escapeHtml } from './text.mjs';

/** @typedef {import('./chapters.mjs').Chapter} Chapter */
/** @typedef {import('./text.mjs').Render} Render */

/** The parts of docs/SUMMARY.md that are never folded. The introduction's has no name. */
const OPEN_PARTS = ['', 'Guide'];

/** @param {Chapter} chapter @param {string} here The address of the page with the list. @returns {string} */
function listItem({ address, title, sections }, here) {
  const href = linkBetween(here, address);
  if (address !== here) return `<li><a href="${href}">${escapeHtml(title)}</a></li>`;
  const headings = sections.filter(({ level }) => level === 2);
  const links = headings.map((heading) => `<li><a href="#${heading.id}">${escapeHtml(heading.title)}</a></li>`);
  return `<li><a href="${href}" aria-current="page">${escapeHtml(title)}</a><ul>${links.join('')}</ul></li>`;
}

/** @param {Chapter[]} chapters @param {string} here @returns {string} */
function chapterList(chapters, here) {
  const currentPart = chapters.find(({ address }) => address === here)?.part;
  const parts = [...new Set(chapters.map(({ part }) => part))].map((part) => {
    const items = chapters.filter((chapter) => chapter.part === part).map((chapter) => listItem(chapter, here));
    const [name, list] = [escapeHtml(part), `<ul>${items.join('')}</ul>`];
    if (here === CONTENTS_ADDRESS || OPEN_PARTS.includes(part)) return `${name && `<h2>${name}</h2>`}${list}`;
    if (part === CONTRIBUTORS_PART && part !== currentPart) return '';
    return `<details${part === currentPart ? ' open' : ''}><summary>${name}</summary>${list}</details>`;
  });
  return parts.join('\n');
}

/** @param {string} address @param {string} title @param {string} body @returns {string} */
function manualPage(address, title, body) {
  return documentPage({
    title: `${escapeHtml(title)} · Manual`,
    root: '../'.repeat(address.split('/').length - 1),
    styles: 'raft-manual.css',
    scripts: ['raft-manual.js', ...(body.includes('<raft-figure') ? ['raft-figure.js'] : [])],
    body,
  });
}

/** @param {Chapter} chapter @param {Chapter[]} chapters @param {Render} [render] @returns {string} */
function chapterPage(chapter, chapters, render) {
  const { address, title } = chapter;
  const at = chapters.indexOf(chapter);
  /** @param {Chapter | undefined} to @param {string} rel @param {string} label */
  const turn = (to, rel, label) =>
    to ? `<a rel="${rel}" href="${linkBetween(address, to.address)}"><small>${label}</small> ${escapeHtml(to.title)}</a>` : '';
  // The first chapter ends with the project's license.
  const notices = at === 0 ? `<p><a href="${linkBetween(address, NOTICES_FILE)}">Third-party notices</a></p>` : '';
  // The long list comes last, so that the keyboard reaches the text first.
  const body = `<main>
${chapterText(chapter, render)}${notices}
<div class="turn">${turn(chapters[at - 1], 'prev', 'Previous')}${turn(chapters[at + 1], 'next', 'Next')}</div>
</main>
<nav aria-label="Manual">
<button class="open-chapters" type="button" popovertarget="chapters">Contents</button>
<div id="chapters" popover>${chapterList(chapters, address)}</div>
</nav>`;
  return manualPage(address, title, body);
}

/** A folder outside a site has no figures. @param {string} site @returns {Promise<Render | undefined>} */
async function renderOf(site) {
  const script = join(site, 'raft-figure.render.js');
  if (!existsSync(script)) return undefined;
  // By its path, Node.js would not take the file for a module.
  return (await importText(readFileSync(script, 'utf8'))).render;
}

/** A block with `src` needs a file that only its reader has. @param {Chapter} chapter @param {Render} render @returns {string[]} */
function wrongBlocks({ source, tokens }, render) {
  const results = tokens.flatMap(blocksOf).map((block) => render(block));
  return results.flatMap((it) => ('mistake' in it && !it.src ? `${source} has a wrong block: ${it.mistake}` : []));
}

/**
 * Throws for wrong blocks, wrong generated parts and links to missing files, but only after it has written every page.
 * @param {string} folder Directly below the site, whose styles and scripts the pages use.
 */
export async function buildManual(folder) {
  /** @param {string} address @param {string | Buffer} content */
  function write(address, content) {
    const path = join(folder, posix.relative('manual', address));
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content);
  }

  const chapters = manualChapters();
  const { copies, mistakes } = rewriteLinks(chapters);
  mistakes.push(...chapters.flatMap((chapter) => chapter.mistakes));
  const render = await renderOf(dirname(folder));
  if (render) mistakes.push(...chapters.flatMap((chapter) => wrongBlocks(chapter, render)));
  for (const chapter of chapters) {
    const page = chapterPage(chapter, chapters, render);
    write(chapter.address, page);
    if (chapter === chapters[0]) write('manual/index.html', page);
  }
  const contents = `<main><h1>Contents</h1>${chapterList(chapters, CONTENTS_ADDRESS)}</main>`;
  write(CONTENTS_ADDRESS, manualPage(CONTENTS_ADDRESS, 'Contents', contents));
  for (const [address, file] of copies) write(address, readFileSync(join(repository, file)));
  if (mistakes.length > 0) throw new Error(mistakes.join('\n'));
}
