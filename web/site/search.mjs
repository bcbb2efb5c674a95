// Builds the site's search index, and gives each build of the element the summaries that it searches without the site.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { buildOf, importInNode, readCatalogue } from './catalogue.mjs';
import { manualChapters, repository } from './manual/chapters.mjs';
import { main } from '../bundling/settings.mjs';

/** @type {typeof import('./search/sources')} */
const { bundledSources, siteIndexes } = await importInNode('site/search/sources.ts');

/** @returns {Promise<ReturnType<typeof siteIndexes>>} */
export const readSearchIndexes = async () => siteIndexes(repository, (await readCatalogue()).items, manualChapters());

/** @param {string} out */
export async function writeSearchIndexes(out) {
  const indexes = Object.entries(await readSearchIndexes());
  for (const [name, index] of indexes) await writeFile(join(out, name), JSON.stringify(index));
}

/**
 * Fills src/search/bundled-sources.ts.
 * @type {import('esbuild').Plugin}
 */
export const withSearchSources = {
  name: 'with-search-sources',
  setup(plugin) {
    plugin.onLoad({ filter: /[\\/]search[\\/]bundled-sources\.ts$/ }, async () => {
      const { items } = await readCatalogue(buildOf(plugin));
      // Like every lazy module, it imports the first chunk, which therefore stays one file.
      return { contents: `import ${JSON.stringify(main)}; export default ${JSON.stringify(bundledSources(repository, items))};` };
    });
  },
};
