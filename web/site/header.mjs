// The site's header: its HTML for the scripts that write pages, its style sheet, and the script that applies the stored theme.
import { build } from 'esbuild';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { shared, web } from '../bundling/settings.mjs';

/**
 * A script or style sheet with all that it imports, as one text.
 * @param {string} path Relative to src/.
 * @param {'iife' | 'esm'} [format]
 * @returns {Promise<string>}
 */
export async function bundled(path, format) {
  const { outputFiles } = await build({ ...shared, inject: [], entryPoints: [join(web, 'src', path)], format, write: false });
  return outputFiles[0].text.trim();
}

/** @type {typeof import('./header/html')} */
const writer = await import(`data:text/javascript,${encodeURIComponent(await bundled('../site/header/html.ts', 'esm'))}`);

export const { headerHead, siteHeader, slottedHeader } = writer;
export const themeScript = await bundled('build/header/theme.ts', 'iife');

/** @param {string} out */
export async function buildHeader(out) {
  await writeFile(join(out, 'site-theme.js'), themeScript);
  await writeFile(join(out, 'site-header.css'), await bundled('build/header/document-header.css'));
}
