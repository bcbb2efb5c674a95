// Part of the npm package: resolves the URLs that bundlers give its WebAssembly, scenes and workers.

/** The Trusted Types policy accepts these URLs, because a bundler may put a worker far from the script that starts it. */
const assets = (globalThis[Symbol.for('raft-playground.assets')] ??= new Set());

/** Up to version 7, Vite's development server copies a package's scripts to this folder, but not its other files. */
const VITE_COPIES = '/node_modules/.vite/deps/';
const VITE_ADVICE = "raft-playground: Vite's development server does not find this package's files. Add optimizeDeps: { exclude: ['raft-playground'] } to vite.config.js, or under vite in astro.config.mjs.";
let checked = false;

/** The original may be elsewhere, as in a workspace. Vite then answers with an error or with the index page. */
async function adviseIfMissing(url) {
  checked = true;
  const response = await fetch(url, { method: 'HEAD' }).catch(() => undefined);
  if (response && (!response.ok || response.headers.get('content-type')?.includes('html'))) console.error(VITE_ADVICE);
}

/** Returns the absolute URL of an asset. Next.js passes an imitation of a URL object that holds only a path. */
export function assetUrl(asset) {
  if (typeof location === 'undefined') return String(asset);
  const bundled = new URL(asset, globalThis.document?.baseURI ?? location.href).href;
  const url = bundled.replace(VITE_COPIES, '/node_modules/raft-playground/');
  if (!checked && /\/deps\/[^/]+\.wasm/.test(bundled)) void adviseIfMissing(url);
  assets.add(url);
  return url;
}
