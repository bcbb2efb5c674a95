// Finds the dynamic imports in the page's sources.
import { build } from 'esbuild';
import { dirname, join, relative } from 'node:path';
import { main, web } from './settings.mjs';

const src = join(web, 'src');

/** Matches a dynamic import of a relative path. */
export const IMPORT = /(?<!typeof )\bimport\('(\.[^']+)'\)/g;
/** The path within src/ of the module that the file `from` imports as `name`. */
export const pathOf = (from, name) => relative(src, join(dirname(from), name)).replaceAll('\\', '/');

/** Passes each dynamic import of a source through the scheduler, whose `idle` then waits for it. */
export function withTrackedImports(source) {
  const tracked = source.replace(IMPORT, 'trackImport($&)');
  const scheduler = JSON.stringify(join(src, 'engine/scheduler'));
  return tracked === source ? source : `${tracked}\nimport { track as trackImport } from ${scheduler};\n`;
}

const onlyScripts = {
  name: 'only-scripts',
  setup(plugin) {
    plugin.onResolve({ filter: /^[^.]|\.(css|py)$/ }, ({ kind }) => (kind === 'entry-point' ? undefined : { external: true }));
  },
};

/** The modules that a build with these constants imports late, by their paths. */
export async function lateModules(define) {
  const { metafile } = await build({
    entryPoints: [main],
    absWorkingDir: src,
    bundle: true,
    format: 'esm',
    define,
    plugins: [onlyScripts],
    metafile: true,
    write: false,
  });
  const imports = Object.values(metafile.inputs).flatMap((input) => input.imports);
  const late = imports.filter(({ kind, external }) => kind === 'dynamic-import' && !external);
  return [...new Set(late.map(({ path }) => path.replace(/\.ts$/, '')))].sort();
}
