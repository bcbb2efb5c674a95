// Finds the dynamic imports in the page's sources.
import { readFile, readdir } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import { web } from './settings.mjs';

const src = join(web, 'src');

/** Matches a dynamic import of a relative path. */
export const IMPORT = /(?<!typeof )\bimport\('(\.[^']+)'\)/g;
/** The path within src/ of the module that the file `from` imports as `name`. */
export const pathOf = (from, name) => relative(src, join(dirname(from), name)).replaceAll('\\', '/');

/** All modules that are imported late, by their paths. */
export async function lateModules() {
  const paths = new Set();
  for (const name of await readdir(src, { recursive: true })) {
    if (!name.endsWith('.ts')) continue;
    for (const [, imported] of (await readFile(join(src, name), 'utf8')).matchAll(IMPORT)) paths.add(pathOf(join(src, name), imported));
  }
  return [...paths].sort();
}
