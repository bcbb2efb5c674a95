// Finds the dynamic imports in the page's sources.
import { build } from 'esbuild';
import { readFile } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import { main, web } from './settings.mjs';

const src = join(web, 'src');

/** Matches a dynamic import of a relative path. */
export const IMPORT = /(?<!typeof )\bimport\('(\.[^']+)'\)/g;
/** The path within src/ of the module that the file `from` imports as `name`. */
export const pathOf = (from, name) => relative(src, join(dirname(from), name)).replaceAll('\\', '/');

/** Passes each dynamic import through the scheduler, whose `idle` then waits for it. @type {import('esbuild').Plugin} */
export const trackedImports = {
  name: 'tracked-imports',
  setup(plugin) {
    const scheduler = JSON.stringify(join(src, 'engine/scheduler'));
    plugin.onLoad({ filter: /\.ts$/ }, async ({ path }) => {
      const source = await readFile(path, 'utf8');
      const tracked = source.replace(IMPORT, 'trackImport($&)');
      if (tracked === source) return undefined;
      return { contents: `${tracked}\nimport { track as trackImport } from ${scheduler};\n`, loader: 'ts' };
    });
  },
};

/** @typedef {Map<string, { static: string[], dynamic: string[] }>} ImportGraph Modules are named by their paths within src/. */

/** The imports of each module in a build with these constants. @returns {Promise<ImportGraph>} */
export async function importGraph(define) {
  const { metafile } = await build({
    entryPoints: [main],
    absWorkingDir: src,
    bundle: true,
    format: 'esm',
    define,
    external: ['wasm-engine*', 'worker:*', 'example:*'],
    loader: { '.css': 'text', '.wasm': 'empty' },
    metafile: true,
    write: false,
  });
  const nameOf = (path) => path.replace(/\.ts$/, '');
  const graph = new Map();
  for (const [module, { imports }] of Object.entries(metafile.inputs)) {
    // esbuild lists an import that it has dropped as external.
    const kept = imports.filter(({ path, external }) => !(external && path.startsWith('.')));
    const named = (wanted) => kept.filter(({ kind }) => kind === wanted).map(({ path }) => nameOf(path));
    graph.set(nameOf(module), { static: named('import-statement'), dynamic: named('dynamic-import') });
  }
  return graph;
}

/** The modules that a build with these constants imports late, by their paths. */
export async function lateModules(define) {
  const graph = await importGraph(define);
  return [...new Set([...graph.values()].flatMap(({ dynamic }) => dynamic))].sort();
}
