/**
 * The page for frames: what its address says of the run becomes the element's attributes, before the element is there to read them;
 * and the page around the frame may drive it by messages.
 */

import { FEATURE_ATTRIBUTES } from '../features/index';
import type { FrameScope } from '../storage/named-file';
import { FrameFiles } from './frame-files';
import { restrictToOwnOrigin } from './frame-policy';
import { type Driven, Messages, VERSION } from './messages';
import { preloadEngineIfInView, preloadScripts } from './preload-address';
import { isParameter } from './url-parameters';
import './reveal-js';

restrictToOwnOrigin();

preloadScripts(null);
preloadEngineIfInView();

const element = document.querySelector('raft-playground');
const parameters = new URLSearchParams(location.search);
if (element) for (const [name, value] of parameters) if (isParameter(name) || name === 'scene') element.setAttribute(name, value);

/** A link's fragment stands for the run and a moment of it, whatever the rest of the address says. */
function readFragment(): void {
  if (!element || !/^#[rtn]=/.test(location.hash)) return;
  for (const name of ['src', ...FEATURE_ATTRIBUTES]) element.removeAttribute(name);
  element.setAttribute('scenario', location.hash);
}
readFragment();
addEventListener('hashchange', readFragment);

/**
 * Other windows than the one around the frame are heard where their origin is listed in the address. A tab of its own hears none:
 * any site can open one, and it has the reader's saved code and progress, which browsers keep from another site's frame.
 */
const origins = parent === window ? [] : (parameters.get('origins') ?? '').split(',').filter(Boolean);

const PRIVATE_FILE =
  'this frame names a file that other origins may not read, so it sends them no more messages; send Access-Control-Allow-Origin with that file, and reload the frame';

const hasForeignParent = parent !== window && !frameElement;
// Whoever opens the frame writes its address, so a listed origin is as foreign as any. Older Firefox has no `ancestorOrigins`.
const foreigners = [...(hasForeignParent ? [location.ancestorOrigins?.[0]] : []), ...origins.filter((listed) => listed !== origin)];
const files = new FrameFiles(location.href, foreigners, () => {
  if (hasForeignParent) tellParent({ event: 'error', detail: { message: PRIVATE_FILE, report: PRIVATE_FILE } });
});
// A sandboxed frame has no origin, so the browser demands CORS for each of its files.
if (foreigners.length > 0 && origin !== 'null') (globalThis as FrameScope).raftPlaygroundFetch = files.fetch;

function tellParent(message: Record<string, unknown>): void {
  if (parent !== window) parent.postMessage({ raftPlayground: VERSION, ...message }, '*');
}

function announce(message: Record<string, unknown>): void {
  if (!(hasForeignParent && files.isPrivate)) tellParent(message);
}

if (element) {
  const messages = new Messages(element as unknown as Driven, customElements.whenDefined('raft-playground'), announce, () => performance.now());
  addEventListener('message', ({ data, source, origin }: MessageEvent<unknown>) => {
    if (!source || (source !== parent && !origins.includes(origin)) || source === window) return;
    const refusal = (): string | undefined => (files.isPrivate && origin !== location.origin ? PRIVATE_FILE : undefined);
    void messages.hear(data, (said) => source.postMessage({ raftPlayground: VERSION, ...said }, { targetOrigin: origin === 'null' ? '*' : origin }), refusal);
  });

  let told = '';
  const tellSize = (): void => {
    const size = { width: innerWidth, height: Math.max(element.scrollHeight, element.shadowRoot?.querySelector('.page')?.scrollHeight ?? 1) };
    if (told === (told = JSON.stringify(size))) return;
    announce({ event: 'resize', detail: size });
  };
  const sizes = new ResizeObserver(tellSize);
  sizes.observe(element);
  // What is inside may grow without the frame.
  element.addEventListener('ready', () => {
    const page = element.shadowRoot?.querySelector('.page');
    if (page) sizes.observe(page);
  });
}

interface Policy {
  createScriptURL(address: string): string;
}

/** Of a frame without an origin, or a page opened from a disk, browsers fetch no modules; classic scripts they do. */
function fallBack(): void {
  const { trustedTypes } = globalThis as { trustedTypes?: { createPolicy(name: string, rules: Policy): Policy } };
  const script = document.createElement('script');
  const address = new URL('raft-playground.iife.js', document.baseURI).href;
  script.src = trustedTypes ? trustedTypes.createPolicy('raft-playground-classic', { createScriptURL: () => address }).createScriptURL(address) : address;
  document.body.append(script);
}

addEventListener(
  'error',
  ({ target }) => {
    if (target instanceof HTMLScriptElement && target.type === 'module') fallBack();
  },
  // What could not be loaded is told to no one but those that catch it on its way down.
  { capture: true },
);
