/** What a figure fetches before it can run: the engine, its scenario file, and the address of the Playground. */

import type { FigureGlue } from './data';
import { glueOf } from './instance';
import { mistakeIn } from './playback';
import { figureEngine } from './wasm-url';

/** Apart from `new URL()`, where bundlers would look for a file. */
const SCRIPT_ADDRESS = import.meta.url;
/** The scripts of the site that define the element. A bundler gives its output another name, and another folder. */
const SHIPPED_SCRIPT = /^https?:[^?#]*\/raft-figure(\.[a-z]+)*\.js([?#]|$)/;

/** Has the event `load` when the engine arrives, for figures whose own attempt has failed. */
export const engineEvents = new EventTarget();

let engine: Promise<FigureGlue> | undefined;
let beside: Promise<string> | undefined;

/** All figures share one download. After a failure, the next call starts another. */
export function loadEngine(): Promise<FigureGlue> {
  if (!engine) {
    engine = figureEngine().then(glueOf);
    engine.then(
      () => engineEvents.dispatchEvent(new Event('load')),
      () => (engine = undefined),
    );
  }
  return engine;
}

export async function fetchFile(src: string): Promise<unknown> {
  try {
    const response = await fetch(src);
    if (!response.ok) throw new Error(`HTTP ${response.status}`);
    // `Response.json()` would silently replace invalid bytes.
    return JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(await response.arrayBuffer()));
  } catch (error) {
    throw mistakeIn('src', src, 'file', (error as Error).message);
  }
}

/** Beside a copy of the script, `index.html` is missing or is the course's own. Where it cannot be read, the link stays. */
async function playgroundBeside(): Promise<string> {
  if (!SHIPPED_SCRIPT.test(SCRIPT_ADDRESS)) return '';
  const page = new URL('index.html', SCRIPT_ADDRESS);
  if (page.origin !== origin) return page.href;
  try {
    const response = await fetch(page);
    return (await response.text()).includes('data-raft-site') ? page.href : '';
  } catch {
    return page.href;
  }
}

/** Where a figure's link leads. Empty for a figure without a link. */
export async function playgroundOf(figure: Element): Promise<string> {
  const address =
    figure.getAttribute('playground') ??
    figure.ownerDocument.querySelector<HTMLMetaElement>('meta[name=raft-playground]')?.content ??
    (await (beside ??= playgroundBeside()));
  return /^(?!https?:|file:)[^/]*:/i.test(address.trim()) ? '' : address.trim();
}
