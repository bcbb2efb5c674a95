// Gives the catalogue to the other bundling scripts, and puts it into a build.
import { build } from 'esbuild';
import { join } from 'node:path';
import { web } from '../bundling/settings.mjs';

/** Compiles and imports a TypeScript module. @param {string} path Relative to web/. */
export async function importInNode(path) {
  const { outputFiles } = await build({
    entryPoints: [join(web, path)],
    bundle: true,
    format: 'esm',
    platform: 'node',
    write: false,
  });
  return import(`data:text/javascript;base64,${Buffer.from(outputFiles[0].contents).toString('base64')}`);
}

/** @type {Promise<typeof import('./catalogue/assemble')> | undefined} */
let assembler;

/**
 * @param {import('./catalogue/assemble').Build} [ofBuild] The whole site by default.
 * @returns {Promise<import('../src/catalogue/catalogue').Catalogue>}
 */
export async function readCatalogue(ofBuild) {
  const { assembleCatalogue } = await (assembler ??= importInNode('site/catalogue/assemble.ts'));
  return assembleCatalogue(join(web, '..'), ofBuild);
}

/**
 * @param {import('esbuild').PluginBuild} plugin
 * @returns {import('./catalogue/assemble').Build}
 */
export function buildOf(plugin) {
  const { BUILD_KIND = '"site"', WITH_LESSONS = 'true' } = plugin.initialOptions.define ?? {};
  return { kind: JSON.parse(BUILD_KIND), withLessons: JSON.parse(WITH_LESSONS) };
}

/**
 * Fills src/catalogue/contents.ts with the items that a build with these `featureConstants` can open.
 * @type {import('esbuild').Plugin}
 */
export const withCatalogue = {
  name: 'with-catalogue',
  setup(plugin) {
    plugin.onLoad({ filter: /[\\/]catalogue[\\/]contents\.ts$/ }, async () => ({
      contents: `export default ${JSON.stringify(await readCatalogue(buildOf(plugin)))};`,
    }));
  },
};
