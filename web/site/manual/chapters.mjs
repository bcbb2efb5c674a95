// Reads the chapters that docs/SUMMARY.md lists, for the manual's pages and for the search index.
import markdownIt from 'markdown-it';
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { repository } from '../../bundling/settings.mjs';

/**
 * @typedef {import('markdown-it').Token} Token
 *
 * @typedef {object} Section A heading and what follows it, up to the next heading.
 * @property {string} id Its anchor.
 * @property {number} level 1 for the chapter's own heading.
 * @property {string} title
 * @property {string[]} paragraphs The plain text of each paragraph, list item and table row, without code blocks.
 *
 * @typedef {object} Chapter
 * @property {string} source Its path in the repository, such as `docs/page.md`.
 * @property {string} address Its path in the site, such as `manual/docs/page.html`.
 * @property {string} title
 * @property {string} part The heading under which it is listed. Empty for the introduction.
 * @property {Token[]} tokens
 * @property {Section[]} sections
 */

export const SUMMARY = 'docs/SUMMARY.md';
/** The search omits this part. Only the full contents and its own chapters list it. */
export const CONTRIBUTORS_PART = 'Design';

const parser = markdownIt({ html: true });

/** @param {string} source @returns {Token[]} */
const parse = (source) => parser.parse(readFileSync(join(repository, source), 'utf8'), {});

/** @param {Token | undefined} inline @returns {string} */
function plainText(inline) {
  const visible = (inline?.children ?? []).filter(({ type }) => type !== 'html_inline' && type !== 'image');
  const pieces = visible.map(({ type, content }) => (type.endsWith('break') ? ' ' : content));
  return pieces.join('').trim();
}

/**
 * The anchor that GitHub gives a heading, so that one link works there and in the manual.
 * @param {string} title
 * @param {Section[]} earlier
 * @returns {string}
 */
function anchorOf(title, earlier) {
  const words = title.toLowerCase().replace(/[^\p{L}\p{N}\s_-]/gu, '');
  const stem = words.replace(/\s/g, '-');
  let anchor = stem;
  for (let repeat = 1; earlier.some(({ id }) => id === anchor); repeat++) anchor = `${stem}-${repeat}`;
  return anchor;
}

/** Also gives each heading's token its anchor. @param {Token[]} tokens @returns {Section[]} */
function sectionsOf(tokens) {
  /** @type {Section[]} */
  const sections = [];
  /** @type {string[]} */
  const cells = [];
  for (const [at, token] of tokens.entries()) {
    const paragraphs = sections.at(-1)?.paragraphs;
    if (token.type === 'heading_open') {
      const title = plainText(tokens[at + 1]);
      const id = anchorOf(title, sections);
      token.attrSet('id', id);
      sections.push({ id, level: Number(token.tag.slice(1)), title, paragraphs: [] });
    }
    if (token.type === 'paragraph_open') paragraphs?.push(plainText(tokens[at + 1]));
    if (token.type === 'td_open') cells.push(plainText(tokens[at + 1]));
    if (token.type === 'tr_close' && cells.length > 0) paragraphs?.push(cells.splice(0).filter(Boolean).join(' · '));
  }
  return sections;
}

/** @returns {Chapter[]} In the order of reading. */
export function manualChapters() {
  /** @type {Chapter[]} */
  const chapters = [];
  let part = '';
  for (const line of parse(SUMMARY).filter(({ type }) => type === 'inline')) {
    const path = line.children?.[0]?.attrGet('href');
    if (path) {
      const source = posix.join(posix.dirname(SUMMARY), String(path));
      const address = `manual/${source.replace(/\.md$/, '.html')}`;
      const tokens = parse(source);
      chapters.push({ source, address, title: plainText(line), part, tokens, sections: sectionsOf(tokens) });
    } else if (chapters.length > 0) {
      // The heading above the first chapter is the title of the list.
      part = plainText(line);
    }
  }
  return chapters;
}
