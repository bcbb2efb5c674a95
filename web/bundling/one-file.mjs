// The whole page as one file that opens by a double-click, without a server: its script lies in it, packed.
//
// Saving a run into it changes one attribute, whose value is limited to letters, digits and a few symbols. A handout
// is this file with `lesson`, or with the teacher's files packed into `lesson-src`.
//
// The third-party notices are a comment in its head, because a saved copy has only what precedes the loader within <html>.
//
// Its security policy allows no workers, so the search for violations is left out.
import { createHash } from 'node:crypto';
import { slottedHeader, themeScript } from '../site/header.mjs';
import { importInNode } from './in-memory.mjs';
import { commentText } from './notices/bundled.mjs';
import { bundled, filledPage } from './settings.mjs';
import { compress } from './compress.mjs';

const hash = (text) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`;

/** Nothing but these scripts and this style is let in, each by its hash, and nothing is fetched from anywhere. */
const policy = (scripts, style) =>
  [
    "default-src 'none'",
    `script-src ${scripts.map(hash).join(' ')} 'wasm-unsafe-eval'`,
    `style-src ${hash(style)}`,
    'img-src data: blob:',
    "base-uri 'none'",
    "form-action 'none'",
    "require-trusted-types-for 'script'",
    'trusted-types lit-html raft-playground-file',
  ].join('; ');

/** The page as a file, by its classic script. Its header links to `sections`. */
export async function oneFile({ script, notices }, sections) {
  const loader = await bundled('entries/single-file/loader.ts', { format: 'iife' });
  const { encodeBase85 } = await importInNode(new URL('../src/entries/single-file/base85.ts', import.meta.url));
  const style = await bundled('page.css');
  const parts = { policy: policy([themeScript, loader, script], style), theme: themeScript, header: slottedHeader('', sections), style, packed: encodeBase85(await compress(script)), loader, notices: commentText(notices) };
  return filledPage('src/entries/single-file/page.html', parts);
}
