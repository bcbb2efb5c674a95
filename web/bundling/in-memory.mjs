// Bundles that are never written to a file of their own.
import { build } from 'esbuild';
import { fileURLToPath } from 'node:url';

/**
 * The text of a build that has one output.
 * @param {import('esbuild').BuildOptions} options
 * @returns {Promise<string>}
 */
export async function buildText(options) {
  const { outputFiles: [output] = [] } = await build({ ...options, write: false });
  if (!output) throw new Error('The build has no output.');
  return output.text;
}

/** @param {string} source A module without relative imports. */
export const importText = (source) => import(`data:text/javascript;base64,${Buffer.from(source).toString('base64')}`);

/**
 * Compiles and imports a TypeScript module.
 * @param {URL} file
 * @param {import('esbuild').Plugin[]} plugins
 */
export async function importInNode(file, plugins = []) {
  const entryPoints = [fileURLToPath(file)];
  return importText(await buildText({ entryPoints, bundle: true, format: 'esm', platform: 'node', plugins }));
}
