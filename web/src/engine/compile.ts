/** Fetches and compiles wasm modules that lie beside the script. */

import { DownloadError, LoadError } from './load-error';
import { WRONG } from '../i18n/en/argument-errors';
import { track } from './scheduler';

/** Apart, as tools that bundle look for names of files where it stands within `new URL()`, and here is none. */
const here = import.meta.url;

/**
 * The address of a file beside the script. A script that is no file of its own has nothing beside it.
 * In the npm package, `name` is the absolute URL that the user's bundler gave the file (bundling/package/asset-url.js).
 */
export function beside(name: string): URL {
  if (!here) throw new LoadError(WRONG.alone(name));
  return new URL(name, here);
}

/** Compiles during the download if possible. Browsers allow that only for the exact content type, without a charset. */
export const compile = (name: string): Promise<WebAssembly.Module> => track(download(name));

async function download(name: string): Promise<WebAssembly.Module> {
  const address = beside(name);
  const response = await fetch(address);
  if (!response.ok) throw new DownloadError(address.pathname, response.status);
  if (response.headers.get('content-type') === 'application/wasm') return WebAssembly.compileStreaming(response);
  return WebAssembly.compile(await response.arrayBuffer());
}
