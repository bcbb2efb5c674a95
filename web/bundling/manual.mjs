// Builds the manual with mdBook, by default into dist/manual/. It belongs directly below the site, whose figures it runs.
//   node bundling/manual.mjs [FOLDER]
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, posix, resolve } from 'node:path';
import { mdbook } from './mdbook.mjs';
import { web } from './settings.mjs';

/** Without the default preprocessors, links to a README.md keep working. */
const BOOK = `[book]
title = "Raft Playground manual"
[build]
create-missing = false
use-default-preprocessors = false
[output.html]
no-section-label = true
smart-punctuation = false
input-404 = ""
print.enable = false
playground.runnable = false
`;
/** mdBook adds this to the head of every page. */
const HEAD = '<script type="module" src="{{ path_to_root }}../raft-manual.js"></script>\n';
const CODE_BLOCK = /(^````[^]*?^````$|^```[^]*?^```$)/m;
/** Also matches a code span, without groups, so that a link in it is passed over. */
const RELATIVE_LINK = /`[^`\n]*`|(!?)\[([^\]]*)\]\((?![a-z]+:)([^)#\s]+)(#[^)\s]*)?\)/g;
const FIGURE = /<raft-figure\b[^]*?<\/raft-figure>/g;

const root = join(web, '..');
const out = resolve(process.argv[2] ?? join(root, 'dist/manual'));
/** Its sources have the same paths as in the repository. */
const book = mkdtempSync(join(tmpdir(), 'raft-manual-'));

const chapters = [];
const summary = readFileSync(join(root, 'docs/SUMMARY.md'), 'utf8').replace(RELATIVE_LINK, (...[link, , title, path]) => {
  if (!path) return link;
  chapters.push(posix.join('docs', path));
  return `[${title}](${chapters.at(-1)})`;
});

/** @param {string} path @param {string | Buffer} content */
function stage(path, content) {
  mkdirSync(dirname(join(book, 'src', path)), { recursive: true });
  writeFileSync(join(book, 'src', path), content);
}

/** The way from a chapter up to the site. @param {string} chapter */
const siteFrom = (chapter) => '../'.repeat(chapter.split('/').length);

/** Stages the files that a text links to, and points the links at them. @param {string} text @param {string} chapter */
function withLinkedFiles(text, chapter) {
  return text.replace(RELATIVE_LINK, (link, isImage, title, path) => {
    if (!path) return link;
    const target = posix.join(posix.dirname(chapter), path);
    if (chapters.includes(target)) return link;
    if (target === 'docs/SUMMARY.md') return title;
    if (target.startsWith('essay/invent-raft.'))
      return `[${title}](${siteFrom(chapter)}${posix.basename(target, '.md')}.html)`;
    const found = statSync(join(root, target), { throwIfNoEntry: false });
    if (!found) throw new Error(`${chapter} links to ${path}, which does not exist.`);
    if (found.isDirectory()) return title;
    // Browsers show a text file, and mdBook would take a name with ".md" for a chapter.
    const copy = /\.(png|gif|svg|json)$/.test(target) ? target : `${target.replaceAll('.', '-')}.txt`;
    stage(copy, readFileSync(join(root, target)));
    return `${isImage}[${title}](${posix.relative(posix.dirname(chapter), copy)})`;
  });
}

/** An HTML example, followed by its figures. @param {string} block @param {string} chapter */
function withLiveFigures(block, chapter) {
  const tags = (block.startsWith('```html') ? (block.match(FIGURE) ?? []) : []).filter((tag) => !/\ssrc=/.test(tag));
  if (tags.length === 0) return block;
  const script = `<script type="module" src="${siteFrom(chapter)}raft-figure.js"></script>`;
  return `${block}\n\n<div>${script}${tags.join('').replace(/\n\s*\n/g, '\n')}</div>\n`;
}

try {
  for (const chapter of chapters) {
    const pieces = readFileSync(join(root, chapter), 'utf8').split(CODE_BLOCK);
    const staged = pieces.map((piece, at) => (at % 2 ? withLiveFigures : withLinkedFiles)(piece, chapter));
    stage(chapter, staged.join(''));
  }
  stage('SUMMARY.md', summary);
  writeFileSync(join(book, 'book.toml'), BOOK);
  mkdirSync(join(book, 'theme'));
  writeFileSync(join(book, 'theme/head.hbs'), HEAD);
  execFileSync(mdbook(), ['build', book, '--dest-dir', out], { stdio: 'inherit' });
} finally {
  rmSync(book, { recursive: true });
}
