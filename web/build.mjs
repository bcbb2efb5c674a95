// Builds the static site: reads the engine from pkg/ (written by wasm-bindgen) and writes ../dist: the page and the element as
// ES modules, a page for frames, the element as one classic script and as a widget, and the page as one file.
// Relative addresses only, so that the result runs under any path of any static host.
// `--preview` writes only the ES modules and the pages.
// `--quick` writes all files for tests: it compresses less, and a mistake in a document does not stop it.
// `--starter` is a preview that needs only three WebAssembly modules, and has no manual. `--late` adds the other modules to it.
// `--essay` renews only the essays and <raft-figure> in an existing build.
//   node build.mjs [--pkg DIR] [--out DIR] [--preview | --quick | --starter | --late] [--essay]
import { copyFile, mkdir, readFile, readdir, rm, writeFile } from 'node:fs/promises';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { wholeScript, widgetModule } from './bundling/classic.mjs';
import { buildDocuments } from './site/documents.mjs';
import { buildEngine } from './bundling/engine-module.mjs';
import { MODULES } from './bundling/engine-plugin.mjs';
import { buildEssays } from './site/essay.mjs';
import { buildFigure } from './bundling/figure.mjs';
import { buildFigurePages } from './bundling/figure-pages.mjs';
import { buildRender } from './bundling/figure-render.mjs';
import { buildHeader, slottedHeader } from './site/header.mjs';
import { buildManual } from './site/manual/pages.mjs';
import { NOTICES_FILE, siteNotices } from './bundling/notices/bundled.mjs';
import { serviceWorker } from './bundling/offline.mjs';
import { laterParts } from './bundling/offline-parts.mjs';
import { oneFile } from './bundling/one-file.mjs';
import { classicScripts } from './bundling/classic-chunks.mjs';
import { buildRunner } from './bundling/runner.mjs';
import { writeSearchIndexes } from './site/search.mjs';
import { buildSummary } from './site/summary.mjs';
import { scenes, web } from './bundling/settings.mjs';
import { buildSite } from './bundling/site.mjs';
import { lateInPage, STARTER_MODULES, writeLateModules } from './bundling/starter.mjs';

const { values } = parseArgs({
  options: {
    pkg: { type: 'string', default: 'pkg' },
    out: { type: 'string', default: '../dist' },
    preview: { type: 'boolean' },
    quick: { type: 'boolean' },
    starter: { type: 'boolean' },
    late: { type: 'boolean' },
    essay: { type: 'boolean' },
  },
});
const [pkg, out] = [resolve(web, values.pkg), resolve(web, values.out)];
const { starter, essay: onlyEssay } = values;
const preview = starter || values.preview;

const needed = starter ? STARTER_MODULES : Object.values(MODULES);
if (!needed.every((name) => existsSync(join(pkg, `${name}.js`)))) {
  console.error(
    `${pkg} holds no engine bindings. \`cargo xtask build\` at the project's root makes it and then calls this.`,
  );
  process.exit(1);
}

/** A page of the site, in which some pieces of text are replaced. */
async function writePage(name, replacements) {
  let page = await readFile(join(web, name), 'utf8');
  for (const [from, to] of Object.entries(replacements)) {
    if (!page.includes(from)) throw new Error(`${name} lacks ${from}`);
    page = page.replace(from, to);
  }
  await writeFile(join(out, name), page.replace('{{header}}', slottedHeader('./')));
}

/** The builds that contain their engine: the classic script, the widget and the single file. */
async function writeSelfContained() {
  const write = (name, text) => writeFile(join(out, name), text);
  for (const [name, script] of Object.entries(await classicScripts(pkg, out))) await write(name, script);
  await write('raft-playground.widget.js', await widgetModule(pkg, out, { lessons: false }));
  await write('raft-playground.lessons.widget.js', await widgetModule(pkg, out, { lessons: true }));
  await write('raft-playground.html', await oneFile(await wholeScript(pkg, out, { lessons: false }), ['play', 'learn']));
  const withLessons = await wholeScript(pkg, out, { lessons: true });
  await write('raft-playground.lessons.html', await oneFile(withLessons, ['play', 'learn', 'practise']));
}

/**
 * A mistake in a document stops only a build that is shipped. In the others, the rest of the site stays usable.
 * @param {string} name
 * @param {() => unknown} write
 */
async function writeDocument(name, write) {
  try {
    await write();
  } catch (error) {
    console.error(`The ${name} has a mistake. ${error.message}`);
    if (onlyEssay || !(preview || values.quick)) process.exit(1);
  }
}

async function writeEssay() {
  await writeDocument('essay', () => buildEssays(pkg, out));
  await writeDocument('summary', () => buildSummary(pkg, out));
}

await mkdir(out, { recursive: true });
if (values.late) {
  await writeLateModules(pkg, out);
  process.exit(0);
}
if (onlyEssay) {
  await buildFigure(pkg, out);
  await buildDocuments(pkg, out);
  await writeEssay();
  process.exit(0);
}
// go-toolchain.mjs writes the folder go/, possibly at the same time.
for (const name of await readdir(out)) if (name !== 'go') await rm(join(out, name), { recursive: true });
const { entry, page, frame, outputs, wasm } = await buildSite(pkg, out, { starter });
await buildEngine(pkg, out);
await buildHeader(out);
await writeSearchIndexes(out);
await buildFigure(pkg, out);
await buildFigurePages(pkg, out, { preview });
await buildDocuments(pkg, out, starter ? [lateInPage] : []);
await writeEssay();
if (!starter) {
  await buildRunner(out);
  await buildRender(pkg, out);
  await writeDocument('manual', () => buildManual(join(out, 'manual')));
}
if (!preview) await writeSelfContained();
for (const types of ['raft-playground.d.ts', 'raft-playground.widget.d.ts'])
  await copyFile(join(web, 'src', types), join(out, types));
// One file, fetched when somebody opens the list of scenes or names one.
await writeFile(join(out, 'scenes.json'), JSON.stringify(await scenes()));
// The page asks at once for all that it opens with.
const links = page.map((name) => `<link rel="modulepreload" href="${name}">`);
links.push(`<link rel="preload" href="${wasm}" as="fetch" type="application/wasm" crossorigin>`);
await writePage('index.html', {
  '  </head>': links.map((link) => `    ${link}\n`).join('') + '  </head>',
  // After an update, a browser may still hold the earlier raft-playground.js. A hashed name belongs to this build.
  'src="raft-playground.js"': `src="${entry}"`,
});
// In a frame nobody may ever come near, and pay for the engine; and its script knows whether the frame may fetch modules at all.
await writePage('embed.html', { 'src="embed.js"': `src="embed.js" data-ahead="${frame.join(' ')}"` });
// The manual links to this file, also in a preview.
const notices = preview ? 'A preview has no notices. `cargo xtask build` writes them.\n' : siteNotices(Object.values(MODULES));
await writeFile(join(out, NOTICES_FILE), notices);
// Last, as it knows all that is there.
if (!starter) await writeFile(join(out, 'service-worker.js'), await serviceWorker(out, laterParts(outputs)));
