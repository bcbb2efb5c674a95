/** Compiles the page's wasm module, once for all elements. */

import { freshGlue } from 'wasm-engine/glue';
import { unsupportedBrowser } from './browser-support';
import { LoadError } from './load-error';
import { engine } from './wasm-url';
import { WRONG } from '../i18n/en/argument-errors';
import { instanceOf } from './instance';
import type { Glue, Instance } from './types';

/** Each browser says in its own words that a page's policy lets no WebAssembly in. */
const isForbidden = (error: unknown): boolean => /unsafe-eval|embedder|Content.Security.Policy/i.test(String(error));

let compiled: Promise<WebAssembly.Module> | undefined;

/** A function that makes a fresh instance at once: after a panic there is no waiting. */
export async function loadEngine(): Promise<() => Instance> {
  if (unsupportedBrowser()) throw new LoadError(unsupportedBrowser());
  compiled ??= engine();
  let module: WebAssembly.Module;
  try {
    module = await compiled;
  } catch (error) {
    compiled = undefined;
    throw isForbidden(error) ? new LoadError(WRONG.forbidden) : error;
  }
  return () => instanceOf<Glue>(freshGlue, module);
}
