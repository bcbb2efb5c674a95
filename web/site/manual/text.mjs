// The text of a chapter as HTML, with coloured code and live figures.
import { goLanguage } from '@codemirror/lang-go';
import { classHighlighter, highlightCode } from '@lezer/highlight';
import { parser as javascript } from '@lezer/javascript';
import { parser as python } from '@lezer/python';
import markdownIt from 'markdown-it';

/** @typedef {typeof import('../../src/raft-figure.render').render} Render */

const FIGURE = /<raft-figure\b[^]*?<\/raft-figure>/g;
/** The parsers that the page's editor brings. Code in other languages has no colours. */
const PARSERS = new Map([
  ['go', goLanguage.parser],
  ['js', javascript],
  ['json', javascript.configure({ top: 'SingleExpression' })],
  ['python', python],
  ['ts', javascript.configure({ dialect: 'ts' })],
  ['tsx', javascript.configure({ dialect: 'ts jsx' })],
]);

const markdown = markdownIt();
const { renderer, options, utils } = markdown;
export const { escapeHtml } = utils;

/** @param {string} code @param {string} language @returns {string} */
function coloured(code, language) {
  const tree = PARSERS.get(language)?.parse(code);
  if (!tree) return escapeHtml(code);
  let html = '';
  /** @param {string} text @param {string} [classes] */
  const add = (text, classes) => {
    html += classes ? `<span class="${classes}">${escapeHtml(text)}</span>` : escapeHtml(text);
  };
  highlightCode(code, tree, classHighlighter, add, () => add('\n'));
  return html;
}

/** A figure with `src` needs a file that only the example's reader has. @param {string} example @returns {string} */
const liveFigures = (example) => (example.match(FIGURE) ?? []).filter((tag) => !/\ssrc=/.test(tag)).join('\n');

/**
 * The tag that a block stands for. With it, the manual needs only the module, which the site keeps offline.
 * @param {string} block
 * @param {Render} render
 * @returns {string}
 */
function liveBlock(block, render) {
  const figure = render(block);
  if ('mistake' in figure) return '';
  const attributes = Object.entries(figure.attributes).filter(([name]) => name !== 'playground');
  const written = attributes.map(([name, value]) => ` ${name}="${escapeHtml(value)}"`);
  return `<raft-figure${written.join('')}>${escapeHtml(figure.caption)}</raft-figure>\n`;
}

/**
 * The texts of the `raft` blocks in a fence: itself, or those of an example of Markdown.
 * @param {import('markdown-it').Token} token
 * @returns {string[]}
 */
export function blocksOf({ info, content }) {
  if (info === 'markdown') return markdown.parse(content, {}).flatMap(blocksOf);
  return info === 'raft' ? [content] : [];
}

// Code and tables can scroll sideways, so the keyboard must reach them.
renderer.rules.fence = (tokens, at, _options, { render }) => {
  const { content, info: language } = tokens[at];
  const code = `<div class="example"><pre tabindex="0"><code>${coloured(content, language)}</code></pre></div>\n`;
  if (language === 'html') return code + liveFigures(content);
  const blocks = render ? blocksOf(tokens[at]) : [];
  return code + blocks.map((block) => liveBlock(block, render)).join('');
};
renderer.rules.table_open = () => '<div class="table" tabindex="0"><table>\n';
renderer.rules.table_close = () => '</table></div>\n';

// The security policy forbids inline styles, so a column's alignment becomes a class.
renderer.rules.th_open = renderer.rules.td_open = (tokens, at) => {
  const side = tokens[at].attrGet('style')?.replace('text-align:', '');
  return `<${tokens[at].tag}${side ? ` class="${side}"` : ''}>`;
};

renderer.rules.heading_open = (tokens, at) => {
  const id = tokens[at].attrGet('id');
  return `<${tokens[at].tag} id="${id}"><a href="#${id}">`;
};
renderer.rules.heading_close = (tokens, at) => `</a></${tokens[at].tag}>\n`;

/** @param {import('./chapters.mjs').Chapter} chapter @param {Render} [render] @returns {string} */
export const chapterText = ({ tokens }, render) => renderer.render(tokens, options, { render });
