// The service worker of the page, which knows all files of the site and the hash of what is in them.
//
// The worker (src/storage/offline/) installs with the files of the first visit, and caches more when a page reports
// what it has loaded. Answering a request never writes to the cache, so a full cache cannot fail one.
//
// A page must run one build. The worker notes which pages got a cached copy only in memory, which the browser clears
// when it is idle. index.html names its script by its hash, so it starts its own build also without a worker.
//
// A host may redirect `index.html` to `./`, and `embed.html` to `embed`. Both also work offline.
import { createHash } from 'node:crypto';
import { readFile, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { buildText } from './in-memory.mjs';
import { shared, web } from './settings.mjs';

/** The builds that contain their engine, and the figure's frame, which runs one of them. No page of the site needs them to open. */
const SEPARATE = /^raft-(playground|figure)\.(.+\.)?(html|iife\.js|widget\.js|render\.js|frame\.js|pages\.css)$|^figure\.html$/;
/** The engine's module and its example. The first visit does not need them either. */
const FOR_PROGRAMMERS = /^(raft-engine\.js|package\.json|minimal\.\w+)$/;

/** @param {object} build What site-files.ts declares. */
const workerScript = (build) =>
  buildText({
    ...shared,
    inject: [],
    entryPoints: [join(web, 'src/storage/offline/worker.ts')],
    format: 'iife',
    define: { SITE_BUILD: JSON.stringify(build) },
  });

/** @param {string} out @param {Record<string, import('../src/storage/offline/site-files').Part>} parts The first visit caches every other file of the pages. */
export async function serviceWorker(out, parts) {
  const names = (await readdir(out)).filter((name) => /\.(html|css|js|json|wasm)$/.test(name) && name !== 'service-worker.js').sort();
  const separate = names.filter((name) => SEPARATE.test(name) || FOR_PROGRAMMERS.test(name));
  const later = new Set([...separate, ...Object.values(parts).flatMap(({ files }) => files)]);
  const build = { firstVisit: names.filter((name) => !later.has(name)), parts, separate };
  // A worker whose installation fails deletes its cache, so two different workers must not share one.
  const version = createHash('sha256').update(await workerScript(build));
  for (const name of names) version.update(await readFile(join(out, name)));
  return workerScript({ ...build, version: version.digest('hex').slice(0, 16) });
}
