// wasm-bindgen's glue keeps the one instance it belongs to in module-level variables, so a module can be initialised
// only once. After a panic the page needs a fresh instance. This plugin turns the glue into a function: each call runs
// the whole glue anew, with variables of its own. `console` is a parameter so that the page also hears what the panic
// hook says.
import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { buildText } from './in-memory.mjs';

/** The names of the modules in pkg/, by the specifiers that import them. */
export const MODULES = { 'wasm-engine': 'raft_wasm', 'wasm-engine-trace': 'raft_wasm_trace', 'wasm-engine-hosted': 'raft_wasm_hosted', 'wasm-engine-explore': 'raft_wasm_explore', 'wasm-engine-lesson': 'raft_wasm_lesson', 'wasm-engine-figure': 'raft_wasm_figure' };

const FIGURE = MODULES['wasm-engine-figure'];

/** Figures need only two exports, and so none of the bundler's helpers. @param {string} pkg */
async function figureGlue(pkg) {
  const glue = await readFile(join(pkg, `${FIGURE}.js`), 'utf8');
  const contents = `${glue.replace(/^export (\{.*)?/gm, '')}\nglue = { Figure, initSync };`;
  // Its only warnings are about deprecated arguments.
  const code = await buildText({ stdin: { contents }, treeShaking: true, minifySyntax: true, pure: ['console.warn'] });
  return `export function freshGlue(console) {\nlet glue;\n${code}\nreturn glue;\n}`;
}

/** @param {string} path The glue as wasm-bindgen wrote it. @returns {Promise<string>} A module that exports `freshGlue`. */
export async function glueModule(path) {
  const code = await buildText({
    // Leaves out the default export, an asynchronous loader that the page does not use.
    stdin: { contents: `export * from ${JSON.stringify(path)};`, resolveDir: dirname(path) },
    bundle: true,
    format: 'iife',
    globalName: 'glue',
    define: { 'import.meta.url': '""' },
    logLevel: 'warning',
  });
  return `export function freshGlue(console) {\n${code}\nreturn glue;\n}`;
}

/**
 * @param {string} pkg
 * @param {string} first The module that the page opens with.
 * @returns {import('esbuild').Plugin}
 */
export const enginePlugin = (pkg, first = 'raft_wasm') => ({
  name: 'wasm-engine',
  setup(plugin) {
    for (const [specifier, name] of Object.entries({ ...MODULES, 'wasm-engine': first })) {
      plugin.onResolve({ filter: new RegExp(`^${specifier}/glue$`) }, () => ({ path: join(pkg, `${name}.js`), namespace: 'wasm-engine' }));
      plugin.onResolve({ filter: new RegExp(`^${specifier}/wasm$`) }, () => ({ path: join(pkg, `${name}_bg.wasm`) }));
    }
    plugin.onLoad({ filter: new RegExp(`${FIGURE}.js$`), namespace: 'wasm-engine' }, async () => ({ contents: await figureGlue(pkg) }));
    plugin.onLoad({ filter: /.*/, namespace: 'wasm-engine' }, async ({ path }) => ({
      contents: await glueModule(path),
      loader: 'js',
      watchFiles: [path],
    }));
  },
});
