/**
 * The site's header as HTML. It runs in Node.js, during the build. Each label is written in both languages, and
 * header.css shows the one of the page.
 */

import type { Section } from '../../src/controller/place';
import { WORDS } from '../../src/i18n/en/common';
import { PAGE_MENUS } from '../../src/i18n/en/page-menus';
import { PLACES } from '../../src/i18n/en/places';
import { SITE } from '../../src/i18n/en/site';
import { LANGUAGES } from '../../src/i18n/languages';
import { catalogue as CHINESE } from '../../src/i18n/zh-Hans';
import { THEMES } from '../../src/storage/preferences';
import { DOCUMENTS, documentAddress } from '../../src/ui/site-documents';

const ENGLISH = { site: SITE, places: PLACES, page: WORDS, pageMenus: PAGE_MENUS };
const TEXTS = Object.entries({ en: ENGLISH, 'zh-Hans': CHINESE });
const SECTIONS = Object.keys(PLACES.sections) as readonly Section[];
const TITLE = 'Raft<span> Playground</span>';
const MAGNIFIER =
  '<svg viewBox="0 0 16 16" aria-hidden="true"><circle cx="6.5" cy="6.5" r="5"/><path d="M10 10l5 5"/></svg>';

const label = (pick: (texts: typeof ENGLISH) => string): string =>
  TEXTS.map(([tag, texts]) => `<span data-lang="${tag}">${pick(texts)}</span>`).join('');

const SHARE = `<button type="button" data-action="share">${label(({ site }) => site.share)}</button>`;

/** A single file has no `root`: its places are queries of its own address, whatever its name. */
function navigation(root: string, sections: readonly Section[], current?: Section): string {
  const links = sections.map((section) => {
    const href = section === 'play' ? root || '?' : `${root}?${section}`;
    const state = section === current ? ' aria-current="true"' : '';
    return `<a href="${href}" data-section="${section}"${state}>${label(({ places }) => places.sections[section])}</a>`;
  });
  return `<nav class="site-nav" slot="site" aria-label="${WORDS.title}">
${links.join('\n')}
<button type="button" data-action="search">${MAGNIFIER}${label(({ site }) => site.search)}</button>
${SHARE}
</nav>`;
}

function documentMenu(root: string): string {
  const documents = DOCUMENTS.flatMap((name) =>
    TEXTS.map(
      ([tag, { site }]) =>
        `<a href="${root}${documentAddress(name, tag)}" data-lang="${tag}">${site.documents[name]}</a>`,
    ),
  );
  const languages = LANGUAGES.map(
    ({ tag, name }) => `<button type="button" lang="${tag}" data-language="${tag}">${name}</button>`,
  );
  const themes = THEMES.map(
    (theme) =>
      `<button type="button" data-part="theme" value="${theme}">${label(({ pageMenus }) => pageMenus.theme[theme])}</button>`,
  );
  return `<button type="button" data-part="menu" popovertarget="site-menu"><span aria-hidden="true">☰</span>${label(({ page }) => page.controls.menu)}</button>
<div id="site-menu" popover>
<div>${SHARE}${documents.join('\n')}</div>
<div>${languages.join('')}</div>
<div>${themes.join('')}</div>
</div>`;
}

/** The children of `<raft-playground>`, which puts them into its header and adds the menu with its own actions. */
export const slottedHeader = (root: string, sections: readonly Section[] = SECTIONS): string =>
  `<h1 class="site-title" slot="title">${TITLE}</h1>\n${navigation(root, sections)}`;

/** The header of the essay, the gallery and the manual. `root` leads to the site's folder; start.ts connects the buttons. */
export function siteHeader({
  root,
  section,
}: {
  readonly root: string;
  readonly section?: Section | undefined;
}): string {
  return `<header class="site-header">
<div class="site-title">${TITLE}</div>
${navigation(root || './', SECTIONS, section)}
${documentMenu(root)}
<div class="site-status" role="status"><p data-status="copied" hidden>${label(({ site }) => site.copied)}</p><p data-status="not-copied" hidden>${label(({ site }) => site.notCopied)}</p></div>
</header>`;
}

/** What `siteHeader` needs in the page's head. The script blocks the first paint, which therefore has the stored theme. */
export const headerHead = (root: string): string =>
  `<script src="${root}site-theme.js"></script>\n<link rel="stylesheet" href="${root}site-header.css">`;
