/** Connects an essay's sections with the catalogue. It runs in Node.js, during the build. */

import { type Catalogue, type Item, findItem, relatedTo } from '../../src/catalogue/catalogue';
import { escapeHtml } from './markdown';
import { ESSAY_TEXTS, type Language } from './texts';

const SECTION_START = /(?=<h2 id=")/;
const HEADING = /^<h2 id="([^"]*)">/;
const SUBHEADING = /<h3 id="([^"]*)">/g;

/** The anchors of an English essay. A translation gets them too, so that one address serves every language. */
export interface Anchors {
  readonly sections: readonly string[];
  readonly subsections: readonly string[];
}

/** A section without a lesson of its own leads to the list of all. */
function linksOf(catalogue: Catalogue, section: Item, language: Language): string {
  const { related, allLessons } = ESSAY_TEXTS[language];
  const links = relatedTo(catalogue, section).flatMap(({ kind, address, title }) => {
    if (kind !== 'lesson' && kind !== 'change') return [];
    return `<span><b>${related[kind]}</b> <a href="./${escapeHtml(address)}">${escapeHtml(title[language] ?? title.en)}</a></span>`;
  });
  return links.join(' ') || `<a href="./?learn">${allLessons}</a>`;
}

/** Ends each section with its links, and marks its headings and that line with the section's name. */
export function linkSections(body: string, anchors: Anchors, catalogue: Catalogue, language: Language): string {
  const subsections = [...anchors.subsections];
  const pieces = body.split(SECTION_START);
  const introduction = pieces.filter((piece) => !HEADING.test(piece));
  const sections = pieces.slice(introduction.length).map((html, at) => {
    const name = anchors.sections[at] ?? '';
    const item = findItem(catalogue, 'section', name);
    if (!item) throw new Error(`The catalogue lacks section ${at + 1}.`);
    const named = html.replace(HEADING, (_, id: string) => {
      const alias = id === name ? '' : `<span id="${name}"></span>`;
      return `<h2 id="${id}" data-name="${name}">${alias}`;
    });
    const text = named.replace(
      SUBHEADING,
      (_, id: string) => `<h3 id="${subsections.shift() ?? id}" data-name="${name}">`,
    );
    return `${text}<p class="related" data-name="${name}">${linksOf(catalogue, item, language)}</p>\n`;
  });
  return [...introduction, ...sections].join('');
}
