// Builds the site's search index, and gives each build of the element the summaries that it searches without the site.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { importInNode } from '../bundling/in-memory.mjs';
import { repository } from '../bundling/settings.mjs';
import { buildOf, readCatalogue } from './catalogue.mjs';
import { CONTRIBUTORS_PART, manualChapters } from './manual/chapters.mjs';

/** @type {typeof import('./search/sources')} */
const { bundledSources, siteIndexes } = await importInNode(new URL('./search/sources.ts', import.meta.url));

export function readSearchIndexes() {
  const forUsers = manualChapters().filter(({ part }) => part !== CONTRIBUTORS_PART);
  return siteIndexes(repository, readCatalogue().items, forUsers);
}

/** @param {string} out */
export async function writeSearchIndexes(out) {
  for (const [name, index] of Object.entries(readSearchIndexes())) await writeFile(join(out, name), JSON.stringify(index));
}

/**
 * Fills src/search/bundled-sources.ts.
 * @type {import('esbuild').Plugin}
 */
export const withSearchSources = {
  name: 'with-search-sources',
  setup(plugin) {
    plugin.onLoad({ filter: /[\\/]search[\\/]bundled-sources\.ts$/ }, () => {
      const { items } = readCatalogue(buildOf(plugin));
      return { contents: `export default ${JSON.stringify(bundledSources(repository, items))};` };
    });
  },
};
