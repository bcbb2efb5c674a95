// What all ways to bundle the page have in common.
import { transform } from 'esbuild';
import { readFile, readdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { enginePlugin } from './engine-plugin.mjs';
import { buildText } from './in-memory.mjs';
import { withWindowQueries } from './view-queries.mjs';

/** The folder of the page's sources and of this tool. */
export const web = join(dirname(fileURLToPath(import.meta.url)), '..');
export const repository = join(web, '..');
export const main = join(web, 'src/main.ts');

/** @satisfies {import('esbuild').BuildOptions} */
export const shared = {
  bundle: true,
  target: ['chrome114', 'firefox125', 'safari17'],
  minify: true,
  inject: [join(web, 'src/entries/ssr-globals.ts')],
  // Module scripts are UTF-8 wherever they are served: no letter of any language takes six characters.
  charset: 'utf8',
  logLevel: 'warning',
};

/**
 * A script or style sheet with all that it imports, as one text.
 * @param {string} path Relative to src/.
 * @param {import('esbuild').BuildOptions} [options]
 */
export const bundled = async (path, options) =>
  (await buildText({ ...shared, inject: [], entryPoints: [join(web, 'src', path)], ...options })).trim();

/**
 * The constants by which src/features/index.ts lists the features of a build.
 * @param {import('../site/catalogue/assemble').Build['kind']} kind
 * @param {boolean} lessons
 */
export const featureConstants = (kind, lessons) => ({ BUILD_KIND: JSON.stringify(kind), WITH_LESSONS: String(lessons) });

/**
 * The element's style sheets become minified texts in its module. A document's sheet imports one of them as `NAME.css?sheet`.
 * @type {import('esbuild').Plugin}
 */
export const styleTexts = {
  name: 'style-texts',
  setup(plugin) {
    plugin.onLoad({ filter: /[\\/]styles[\\/][^\\/]+\.css$/ }, async ({ path, suffix }) => {
      if (suffix === '?sheet') return undefined;
      const { code } = await transform(withWindowQueries(await readFile(path, 'utf8')), { loader: 'css', minify: true, target: shared.target });
      return { contents: code, loader: 'text' };
    });
  },
};

/**
 * `example:PATH` is the text of a file of the repository.
 * @type {import('esbuild').Plugin}
 */
export const exampleTexts = {
  name: 'example-texts',
  setup(plugin) {
    plugin.onResolve({ filter: /^example:/ }, ({ path }) => ({ path: path.slice('example:'.length), namespace: 'example' }));
    plugin.onLoad({ filter: /.*/, namespace: 'example' }, async ({ path }) => ({ contents: await readFile(join(repository, path)), loader: 'text' }));
  },
};

/**
 * The script of a worker is whole by itself: it is built apart, and whoever starts it imports its address.
 * @param {string} pkg
 * @param {import('esbuild').Plugin[]} plugins
 * @returns {import('esbuild').Plugin}
 */
export const workers = (pkg, plugins = []) => ({
  name: 'workers',
  setup(plugin) {
    plugin.onResolve({ filter: /^worker:/ }, ({ path }) => ({ path: join(web, 'src', `${path.slice('worker:'.length)}.js`), namespace: 'worker' }));
    plugin.onLoad({ filter: /.*/, namespace: 'worker' }, async ({ path }) => {
      const contents = await buildText({ ...shared, inject: [], entryPoints: [path.replace(/\.js$/, '.ts')], format: 'esm', loader: { '.py': 'text' }, plugins: [...plugins, enginePlugin(pkg)] });
      return { contents, loader: 'file' };
    });
  },
});

/** The scenes by their names, in the order of these and their numbers. */
export async function scenes() {
  const folder = join(repository, 'scenarios');
  const names = (await readdir(folder)).map((name) => name.replace(/\.json$/, ''));
  names.sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  return Object.fromEntries(await Promise.all(names.map(async (name) => [name, JSON.parse(await readFile(join(folder, `${name}.json`), 'utf8'))])));
}

/**
 * A page of web/, with its `{{NAME}}` marks replaced.
 * @param {string} path @param {Record<string, string>} parts
 */
export const filledPage = async (path, parts) =>
  (await readFile(join(web, path), 'utf8')).replace(/\{\{(\w+)\}\}/g, (mark, name) => parts[name] ?? mark);
