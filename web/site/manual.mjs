// Renews only the manual of a built site, by default in dist/manual/.
//   node site/manual.mjs [FOLDER]
import { join, resolve } from 'node:path';
import { buildManual } from './manual/pages.mjs';
import { web } from '../bundling/settings.mjs';

await buildManual(resolve(process.argv[2] ?? join(web, '../dist/manual')));
