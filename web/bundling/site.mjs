// The playground's own pages, index.html and embed.html, with their scripts as ES modules.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { withCatalogue } from '../site/catalogue.mjs';
import { buildHeader, slottedHeader } from '../site/header.mjs';
import { withSearchSources } from '../site/search.mjs';
import { enginePlugin } from './engine-plugin.mjs';
import { lateModules } from './late-modules.mjs';
import { withLessons } from './lessons.mjs';
import { build } from './notices/bundled.mjs';
import { firstScript, preloadTable } from './preloads.mjs';
import { exampleTexts, featureConstants, filledPage, main, scenes, shared, styleTexts, web, workers } from './settings.mjs';

/**
 * The scripts in the head of the pages read the names of features and languages, and load none of their code.
 * @type {import('esbuild').Plugin}
 */
const withoutLateModules = {
  name: 'without-late-modules',
  setup(plugin) {
    plugin.onResolve({ filter: /./ }, ({ kind }) => (kind === 'dynamic-import' ? { external: true } : undefined));
  },
};

/**
 * With this hint, Chromium compiles a script's functions in the background while the engine is still downloading.
 * Otherwise it compiles each on the main thread at its first call. Other browsers ignore it.
 * @param {string} script
 */
async function hintEagerCompilation(script) {
  await writeFile(script, `//# allFunctionsCalledOnLoad\n${await readFile(script, 'utf8')}`);
  // In a source map, a semicolon skips a line.
  await writeFile(`${script}.map`, (await readFile(`${script}.map`, 'utf8')).replace('\n  "mappings": "', '$&;'));
}

/**
 * @param {string} pkg
 * @param {string} out
 * @param {import('./starter.mjs').Late} late
 * @returns {Promise<import('esbuild').Metafile['outputs']>} The files of the element.
 */
export async function buildSite(pkg, out, late) {
  const beside = /** @type {const} */ ({ ...shared, outdir: out, sourcemap: 'linked' });
  const contents = [withLessons, withCatalogue, withSearchSources, styleTexts, exampleTexts];
  const { metafile } = await build({
    ...beside,
    entryPoints: { 'raft-playground': main, page: join(web, 'src/page.css') },
    define: featureConstants('site', true),
    // All files lie in one folder, because their addresses are relative to each other.
    splitting: true,
    format: 'esm',
    chunkNames: '[name]-[hash]',
    loader: { '.wasm': 'file' },
    assetNames: '[name]-[hash]',
    plugins: [...late.inPage, lateModules, enginePlugin(pkg), workers(pkg, late.inWorker), ...contents],
  });
  await build({
    ...beside,
    inject: [],
    entryPoints: {
      'page-preload': join(web, 'src/entries/preload.ts'),
      embed: join(web, 'src/element/frame-page.ts'),
      'embed-page': join(web, 'src/element/frame-page.css'),
    },
    format: 'iife',
    define: featureConstants('site', true),
    plugins: [withoutLateModules],
  });

  const { outputs } = metafile;
  const first = firstScript(outputs);
  await hintEagerCompilation(join(out, first));

  const table = preloadTable(outputs);
  const links = table.parts['first']?.['all']?.map((name) => `<link rel="modulepreload" href="${name}">`) ?? [];
  const files = JSON.stringify(table);
  await buildHeader(out);
  const parts = { first, files, links: links.join('\n    '), header: slottedHeader('./') };
  for (const page of ['index.html', 'embed.html']) await writeFile(join(out, page), await filledPage(page, parts));
  // One file, fetched when somebody opens the list of scenes or names one.
  await writeFile(join(out, 'scenes.json'), JSON.stringify(await scenes()));
  return outputs;
}
