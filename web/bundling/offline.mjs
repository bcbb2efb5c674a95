// The service worker of the page, which knows all files of the site and the hash of what is in them.
import { createHash } from 'node:crypto';
import { readFile, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { buildText } from './in-memory.mjs';
import { shared, web } from './settings.mjs';

/** What is large and few ask for: a first visit would fetch it for nothing. The modules are kept once somebody has asked for them. */
const FOR_FEW = /_(trace|explore)_bg-|^raft-(playground|figure)\.(.+\.)?(html|iife\.js|widget\.js|render\.js)$/;
/** Cached together when the first lesson is opened. */
const FOR_LESSONS = /_lesson_bg-|^shipped-/;

/** The files of `onDemand` are cached when the page first asks for them. */
export async function serviceWorker(out, onDemand) {
  const names = (await readdir(out)).filter((name) => /\.(html|css|js|json|wasm)$/.test(name) && name !== 'service-worker.js').sort();
  const version = createHash('sha256');
  const kept = [];
  for (const name of names) {
    const bytes = await readFile(join(out, name));
    version.update(`${name} ${createHash('sha256').update(bytes).digest('hex')}\n`);
    if (!FOR_FEW.test(name) && !FOR_LESSONS.test(name) && !onDemand.includes(name)) kept.push(name);
  }
  return buildText({
    ...shared,
    inject: [],
    entryPoints: [join(web, 'src/storage/offline/worker.ts')],
    format: 'iife',
    define: {
      FILES: JSON.stringify(kept),
      LESSON_FILES: JSON.stringify(names.filter((name) => FOR_LESSONS.test(name))),
      UNCACHED_PAGES: JSON.stringify(names.filter((name) => name.endsWith('.html') && !kept.includes(name))),
      VERSION: JSON.stringify(version.digest('hex').slice(0, 16)),
    },
  });
}
