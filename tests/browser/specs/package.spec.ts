/** What `npm pack` makes of the site, installed into a project that knows nothing else of this one. */
import { execFile } from 'node:child_process';
import { cp, mkdir, mkdtemp, readFile, readdir, realpath, rm, symlink, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { pathToFileURL } from 'node:url';
import { compile } from '@mdx-js/mdx';
import type { Page } from '@playwright/test';
import { build, createLogger, createServer } from 'vite';
import { captionsIn, fenceCases } from '../fences';
import { serveFolders } from '../folder';
import { expect, Playground, type RaftPlayground, test as onPage } from '../page';

const run = promisify(execFile);
const ROOT = resolve(import.meta.dirname, '../../..');
const DIST = resolve(import.meta.dirname, '..', process.env['RAFT_TEST_DIST'] ?? '../../dist');
const shell = process.platform === 'win32';
/** The compiler of these tests; the project has its own settings. */
const TSC = join(dirname(createRequire(import.meta.url).resolve('typescript/package.json')), 'bin/tsc');

const ENGINE_README = join(ROOT, 'raft-wasm/README.md');

const MAIN = `import { type ClusterState, RaftPlayground } from 'raft-playground';

const element = document.createElement('raft-playground');
element.servers = 3;
element.loading = 'eager';
element.style.height = '600px';
document.body.append(element);
await element.ready;
element.advance(2000);
const state: ClusterState = element.state();
element.addEventListener('leaderchange', ({ detail }) => detail.term.toFixed());
document.title = \`\${element instanceof RaftPlayground} \${state.servers.filter(({ role }) => role === 'leader').length}\`;
`;

/** Each must be refused: types that are \`any\` would let all of them pass. */
const WRONG = `import { RaftPlayground } from 'raft-playground';
declare const element: RaftPlayground;
element.servers = 'three';
element.sevrers;
element.seek();
`;

const html = (script: string): string =>
  `<!doctype html><html lang="en"><head><meta charset="utf-8"><link rel="icon" href="data:,"><title>fresh</title></head><body><script type="module" src="${script}"></script></body></html>`;

/** A project into which the packed package is installed, made once for the tests of a worker. */
const test = onPage.extend<object, { project: string }>({
  project: [
    async ({}, use) => {
      const folder = await realpath(await mkdtemp(join(tmpdir(), 'raft-playground-fresh-')));
      try {
        await run(process.execPath, [join(ROOT, 'web/pack.mjs'), '--dist', DIST, '--out', join(folder, 'packed')]);
        const { version } = JSON.parse(await readFile(join(ROOT, 'web/package.json'), 'utf8'));
        const project = join(folder, 'project');
        await mkdir(join(project, 'src'), { recursive: true });
        await writeFile(join(project, 'package.json'), JSON.stringify({ name: 'fresh', private: true, type: 'module' }));
        await writeFile(join(project, 'index.html'), html('/src/main.ts'));
        await writeFile(join(project, 'src/main.ts'), MAIN);
        await run('npm', ['install', '--offline', '--no-audit', '--no-fund', join(folder, 'packed', `raft-playground-${version}.tgz`)], { cwd: project, shell });
        await use(project);
      } finally {
        await rm(folder, { recursive: true, force: true });
      }
    },
    { scope: 'worker', timeout: 300_000 },
  ],
});

// One after the other, with one project for all: packing and installing takes longer than most of them.
test.describe.configure({ mode: 'default' });

const tsc = async (project: string, file: string, resolution: 'bundler' | 'nodenext', lib = 'es2022,dom,dom.iterable'): Promise<string> => {
  const options = ['--noEmit', '--pretty', 'false', '--strict', '--target', 'es2022', '--lib', lib, '--types', ''];
  const module = resolution === 'bundler' ? 'esnext' : 'nodenext';
  return run(process.execPath, [TSC, ...options, '--module', module, '--moduleResolution', resolution, file], { cwd: project }).then(
    () => '',
    ({ stdout }: { stdout: string }) => stdout,
  );
};

/** That the element of a page runs, and what it fetched. */
async function runs(page: Page, address: string): Promise<string[]> {
  const asked: string[] = [];
  page.on('request', (request) => asked.push(new URL(request.url()).pathname));
  await page.goto(address);
  await expect(page).toHaveTitle('true 1');
  return asked;
}

test('types resolve, for bundlers and for Node.js, and are no mere any', async ({ project }) => {
  for (const resolution of ['bundler', 'nodenext'] as const) expect(await tsc(project, 'src/main.ts', resolution)).toBe('');
  await writeFile(join(project, 'src/classic.ts'), "import 'raft-playground/iife';\ndocument.querySelector('raft-playground')?.pause();\n");
  expect(await tsc(project, 'src/classic.ts', 'nodenext')).toBe('');
  await writeFile(join(project, 'src/wrong.ts'), WRONG);
  const refused = await tsc(project, 'src/wrong.ts', 'bundler');
  for (const line of [3, 4, 5]) expect(refused).toContain(`src/wrong.ts(${line},`);
});

test('the JSX types are harmless without React, and with React but without its types', async ({ project }) => {
  expect(await tsc(project, 'src/main.ts', 'bundler')).toBe('');
  const react = join(project, 'node_modules/react');
  await mkdir(react);
  await writeFile(join(react, 'index.js'), '');
  const errors = await tsc(project, 'src/main.ts', 'bundler');
  await rm(react, { recursive: true });
  expect(errors).toBe('');
});

test('what the package exports is there, by names that stay', async ({ project }) => {
  const { resolve: find } = createRequire(join(project, 'index.js'));
  const names = ['.', './iife', './widget', './raft_wasm.wasm', './embed.html', './scenes.json', './raft-playground.html', './package.json'];
  const sizes = await Promise.all(names.map(async (name) => (await readFile(find(join('raft-playground', name)))).length));
  expect(sizes.every((size) => size > 0)).toBe(true);
  const wasm = await readFile(find('raft-playground/raft_wasm.wasm'));
  expect(wasm.subarray(0, 4).toString('latin1')).toBe('\0asm');
  const { stdout } = await run(process.execPath, ['--input-type=module', '-e', "import { RaftPlayground } from 'raft-playground'; console.log(typeof RaftPlayground)"], { cwd: project });
  expect(stdout.trim()).toBe('function');
});

test('the package has the third-party notices of the site, and its plugins bundle no other package', async ({ project }) => {
  const read = (file: string): Promise<string> => readFile(join(project, 'node_modules/raft-playground', file), 'utf8');
  expect(await read('THIRD-PARTY-NOTICES.txt')).toBe(await readFile(join(DIST, 'THIRD-PARTY-NOTICES.txt'), 'utf8'));
  for (const plugin of ['markdown-it', 'remark', 'marp']) expect(await read(`raft-figure.${plugin}.js`)).not.toContain('node_modules/');
});

test('Vite builds a page with it, the late parts included, which works below a folder', async ({ page, project }) => {
  await build({ root: project, base: './', logLevel: 'warn', build: { target: 'es2022' } });
  await serveFolders(page, 'https://built.example', { '/': project });
  const asked = await runs(page, 'https://built.example/dist/index.html');
  expect(asked.filter((path) => path.endsWith('.wasm'))).toHaveLength(1);
  const element = page.locator('raft-playground');
  // What is fetched late is found too: scenes, the module that writes traces, and the worker that searches.
  await element.evaluate((it: RaftPlayground) => it.setAttribute('scenario', 'figure-7'));
  await expect.poll(() => element.evaluate((it: RaftPlayground) => it.servers)).toBe(7);
  expect(await element.evaluate(async (it: RaftPlayground) => (await it.exportTrace()).size)).toBeGreaterThan(100);
  expect(asked.filter((path) => path.endsWith('.wasm'))).toHaveLength(2);
  const assets = (await readdir(join(project, 'dist/assets'))).map((name) => name.split('-')[0]);
  expect(assets).toEqual(expect.arrayContaining(['raft_wasm_explore_bg', 'worker']));
  await element.evaluate((it: RaftPlayground) => void Object.assign(it, { scenario: '', lesson: 'figure-8' }));
  await expect(element.locator('.lesson-now')).toBeVisible();
});

test('a figure has types, imports without a browser, and runs after Vite has built it', async ({ page, project }) => {
  const root = join(project, 'figure');
  await mkdir(root, { recursive: true });
  await writeFile(join(root, 'index.html'), html('./main.ts'));
  const main = `import { RaftFigure } from 'raft-playground/figure';
    const figure: RaftFigure = document.body.appendChild(document.createElement('raft-figure'));
    figure.setAttribute('controls', 'crash-leader');
    document.title = String(figure instanceof RaftFigure);
    // @ts-expect-error
    figure.nxet;`;
  await writeFile(join(root, 'main.ts'), main);
  for (const resolution of ['bundler', 'nodenext'] as const) expect(await tsc(project, 'figure/main.ts', resolution)).toBe('');
  await run(process.execPath, ['--input-type=module', '-e', "import 'raft-playground/figure'"], { cwd: project });
  await build({ root, base: './', logLevel: 'warn', build: { target: 'es2022' } });
  await serveFolders(page, 'https://figure.example', { '/': root });
  const asked: string[] = [];
  page.on('request', (request) => asked.push(new URL(request.url()).pathname));
  await page.goto('https://figure.example/dist/index.html');
  await expect(page.locator('.drawing')).toHaveAccessibleName(/S1 leads/);
  expect(asked.filter((path) => path.endsWith('.html')), 'a bundle looks for no Playground').toEqual(['/dist/index.html']);
});

/** Writes the example of raft-wasm's README into a new folder. Returns that, and the output that the example's comments promise. */
async function engineExample(project: string): Promise<{ root: string; output: string[] }> {
  const [, example = ''] = /```js\n([^]*?)```/.exec(await readFile(ENGINE_README, 'utf8')) ?? [];
  const root = await mkdtemp(join(project, 'engine-'));
  for (const name of ['main.ts', 'main.js']) await writeFile(join(root, name), example);
  await writeFile(join(root, 'index.html'), html('./main.ts'));
  const output = [...example.matchAll(/^printValues\(\); \/\/ (.*)/gm)].map(([, line = '']) => line);
  expect(output).toHaveLength(2);
  return { root, output };
}

async function expectPrinted(page: Page, address: string, output: string[]): Promise<void> {
  const printed: string[] = [];
  page.on('console', (message) => message.type() !== 'debug' && printed.push(message.text()));
  await page.goto(address);
  await expect.poll(() => printed).toEqual(output);
  await page.goto('about:blank');
}

const ENGINE_MISTAKES = `
// @ts-expect-error
cluster.state().servrs;
// @ts-expect-error
cluster.groups()[0]?.outlok;
// @ts-expect-error
cluster.apply({ kind: 'explode' });
// @ts-expect-error
new Playground({ sevrers: 3 });
// @ts-expect-error
cluster.advance('1');
new Playground(Playground.decode(new Playground().encode()));
`;

test("the engine's types accept its README and refuse mistakes, also without the DOM", async ({ project }) => {
  const { root } = await engineExample(project);
  const example = await readFile(join(root, 'main.ts'), 'utf8');
  await writeFile(join(root, 'typed.ts'), `declare const console: { log(text: string): void };\n${example}${ENGINE_MISTAKES}`);
  for (const resolution of ['bundler', 'nodenext'] as const)
    for (const lib of ['es2022', 'es2022,dom']) expect(await tsc(root, 'typed.ts', resolution, lib)).toBe('');
});

test('the engine runs its README in Node.js, and names a missing init', async ({ project }) => {
  const { root, output } = await engineExample(project);
  expect(await run(process.execPath, ['main.js'], { cwd: root })).toEqual({ stdout: `${output.join('\n')}\n`, stderr: '' });
  const withEngine = (script: string) => outputOf(root, `import init, { Playground } from 'raft-playground/engine'; ${script}`);
  await expect(withEngine('new Playground()')).rejects.toThrow(/Error: The engine is not loaded. Call `await init\(\)` first/);
  const retry = "await init('missing.wasm').catch(({ code }) => console.log(code)); await init(); console.log(new Playground().state().servers[0].role)";
  expect(await withEngine(retry)).toBe('ENOENT\nfollower');
});

test('the engine runs its README after Vite has built it', async ({ page, project }) => {
  const { root, output } = await engineExample(project);
  const warnings: string[] = [];
  const customLogger = { ...createLogger('warn'), warn: (text: string) => warnings.push(text), warnOnce: (text: string) => warnings.push(text) };
  await build({ root, base: './', logLevel: 'warn', customLogger, build: { target: 'es2022' } });
  expect(warnings).toEqual([]);
  expect((await readdir(join(root, 'dist/assets'))).map((name) => name.split('-')[0])).toEqual(['index', 'raft_wasm_bg']);
  await serveFolders(page, 'https://engine.example', { '/': root });
  await expectPrinted(page, 'https://engine.example/dist/index.html', output);
});

test("the engine runs its README in Vite's development server", async ({ page, project }) => {
  const { root, output } = await engineExample(project);
  const entries = [`${basename(root)}/index.html`];
  const port = 20_000 + Math.floor(Math.random() * 20_000);
  const server = await createServer({ root: project, logLevel: 'warn', optimizeDeps: { entries, force: true }, server: { port, host: '127.0.0.1' } });
  try {
    await server.listen();
    await expectPrinted(page, `${server.resolvedUrls?.local[0]}${entries[0]}`, output);
  } finally {
    await server.close();
  }
});

test('Vite serves it while a page is being written', async ({ page, project }) => {
  // Its script asks for the port that was wished for, so that must be one; a taken one is passed over.
  const port = 20_000 + Math.floor(Math.random() * 20_000);
  const server = await createServer({ root: project, logLevel: 'warn', server: { port, host: '127.0.0.1' } });
  try {
    await server.listen();
    await runs(page, server.resolvedUrls?.local[0] as string);
    // What is still being fetched late is given up before there is nobody to answer.
    await page.goto('about:blank');
  } finally {
    await server.close();
  }
});

test('the classic script goes through Vite as well, and needs nothing beside it', async ({ page, project }) => {
  const root = join(dirname(project), 'classic');
  await mkdir(root, { recursive: true });
  await symlink(join(project, 'node_modules'), join(root, 'node_modules'), 'junction').catch(() => undefined);
  await writeFile(join(root, 'index.html'), html('./main.js'));
  await writeFile(join(root, 'main.js'), "import 'raft-playground/iife';\ndocument.body.innerHTML = '<raft-playground loading=\"eager\" style=\"height: 600px\"></raft-playground>';\n");
  await build({ root, logLevel: 'warn', build: { target: 'es2022', chunkSizeWarningLimit: 2_000 } });
  await serveFolders(page, 'https://classic.example', { '/': join(root, 'dist') });
  const asked: string[] = [];
  page.on('request', (request) => asked.push(request.url()));
  await page.goto('https://classic.example/index.html');
  const playground = new Playground(page);
  await playground.ready();
  await playground.elect();
  // Its late parts and Chinese are in the same script.
  await playground.call((element) => element.setAttribute('lang', 'zh'));
  await playground.host.getByRole('button', { name: '播放' }).waitFor();
  await playground.call((element) => element.setAttribute('controls', 'full'));
  await playground.choose('help');
  await expect(playground.help).toBeVisible();
  expect(asked.filter((address) => /\.(wasm|js)\b/.test(address))).toHaveLength(1);
});

/** Hydrates a rendered page as late as can be: after its elements have started, and have written whatever they write. */
const HYDRATE = `import { createElement, useEffect } from 'react';
import { hydrateRoot } from 'react-dom/client';
import Elections from './elections.js';
function Page() {
  useEffect(() => void (document.title = 'hydrated'));
  return createElement(Elections);
}
const started = (element) => customElements.whenDefined(element.localName).then(() => element.ready);
Promise.all([...document.querySelectorAll('raft-playground, raft-figure')].map(started))
  .then(() => hydrateRoot(document.querySelector('#root'), createElement(Page)));
`;
/** Only React's development build compares attributes. Vite would keep the mode of its first use in this process. */
const DEVELOPMENT = { 'process.env.NODE_ENV': '"development"' };
const RENDER = "import { createElement } from 'react';\nimport { renderToString } from 'react-dom/server';\nimport Elections from './elections.js';\nexport const rendered = renderToString(createElement(Elections));\n";

test('MDX is rendered on a server by React and goes on in a browser, as Docusaurus has it', async ({ page, project }) => {
  const root = join(dirname(project), 'mdx');
  await mkdir(root, { recursive: true });
  await symlink(join(project, 'node_modules'), join(root, 'node_modules'), 'junction').catch(() => undefined);
  await writeFile(join(root, 'package.json'), JSON.stringify({ private: true, type: 'module' }));
  await writeFile(join(root, 'elections.js'), String(await compile(await readFile(join(ROOT, 'examples/recipes/docusaurus/elections.mdx'), 'utf8'))));
  await writeFile(join(root, 'main.js'), HYDRATE);
  await writeFile(join(root, 'server.js'), RENDER);
  // React is these tests', not the project's.
  const ours = (name: string): string => dirname(createRequire(import.meta.url).resolve(`${name}/package.json`));
  const settings = { root, logLevel: 'warn', resolve: { alias: { react: ours('react'), 'react-dom': ours('react-dom') } } } as const;
  await build({ ...settings, build: { ssr: 'server.js', outDir: 'server' }, ssr: { noExternal: ['react', 'react-dom'] } });
  const { rendered } = (await import(pathToFileURL(join(root, 'server/server.js')).href)) as { rendered: string };
  expect(rendered).toMatch(/<raft-playground [^>]*><p>Five servers, one of which leads\.<\/p><\/raft-playground>/);
  await writeFile(join(root, 'index.html'), html('./main.js').replace('<script', `<div id="root">${rendered}</div><script`));
  await build({ ...settings, define: DEVELOPMENT, build: { target: 'es2022' } });
  await serveFolders(page, 'https://mdx.example', { '/': join(root, 'dist') });
  await page.goto('https://mdx.example/index.html');
  await expect(page).toHaveTitle('hydrated');
  await expect(page.locator('raft-playground')).toHaveJSProperty('lang', 'en');
  const playground = new Playground(page);
  await playground.ready();
  await playground.elect();
});

test('without a tool, the folder that npm leaves serves a page as it is', async ({ page, project }) => {
  await writeFile(
    join(project, 'plain.html'),
    html('node_modules/raft-playground/raft-playground.js').replace('</body>', '<raft-playground style="height: 600px"></raft-playground></body>'),
  );
  await serveFolders(page, 'https://plain.example', { '/': project });
  await page.goto('https://plain.example/plain.html');
  const playground = new Playground(page);
  await playground.ready();
  await playground.elect();
  expect(await playground.call(async (element) => (await element.exportTrace()).size)).toBeGreaterThan(100);
});

/** A folder with the example notes, the example's files for a tool, and the packages that they import. */
async function notesFor(project: string, tool: string): Promise<string> {
  const root = await mkdtemp(join(dirname(project), `${tool}-`));
  await cp(join(ROOT, 'examples/notes', tool), root, { recursive: true });
  await cp(join(ROOT, 'examples/notes/notes.md'), join(root, 'notes.md'));
  await cp(join(project, 'package.json'), join(root, 'package.json'));
  await mkdir(join(root, 'node_modules'));
  const link = (from: string, name: string) => symlink(join(from, 'node_modules', name), join(root, 'node_modules', name), 'junction');
  await link(project, 'raft-playground');
  for (const name of ['markdown-it', '@mdx-js', 'react', 'react-dom']) await link(join(ROOT, 'tests/browser'), name);
  return root;
}

const buildNotes = (root: string) => run(process.execPath, ['build.mjs'], { cwd: root });
const outputOf = async (root: string, script: string): Promise<string> =>
  (await run(process.execPath, ['--input-type=module', '-e', script], { cwd: root })).stdout.trim();

async function expectRunningNotes(page: Page): Promise<void> {
  const figures = page.locator('raft-figure');
  await expect(figures).toContainText(['After a crash, an election begins.', 'A follower catches up.', 'One write.']);
  for (const figure of await figures.all()) {
    await figure.scrollIntoViewIfNeeded();
    await expect(figure.locator('.drawing')).toHaveAccessibleName(/S1 leads/);
  }
  await expect(figures.nth(1).getByRole('slider')).toBeVisible();
}

test('blocks become figures with markdown-it, and run from disk', async ({ page, project }) => {
  const root = await notesFor(project, 'markdown-it');
  await buildNotes(root);
  await page.goto(pathToFileURL(join(root, 'notes.html')).href);
  await expect(page.locator('raft-figure > svg[slot=still]')).toHaveCount(3);
  await expectRunningNotes(page);
});

test('blocks become figures with MDX, on the server and after hydration', async ({ page, project }) => {
  const root = await notesFor(project, 'mdx');
  await buildNotes(root);
  const rendered = await outputOf(root, `${RENDER.replace('elections.js', 'notes.js')}console.log(rendered);`);
  expect(rendered.match(/<img slot="still"/g)).toHaveLength(3);
  await writeFile(join(root, 'main.js'), HYDRATE.replace('elections.js', 'notes.js'));
  await writeFile(join(root, 'index.html'), html('./main.js').replace('<script', `<div id="root">${rendered}</div><script`));
  await build({ root, logLevel: 'warn', define: DEVELOPMENT, build: { target: 'es2022' } });
  await serveFolders(page, 'https://blocks.example', { '/': join(root, 'dist') });
  await page.goto('https://blocks.example/index.html');
  await expect(page).toHaveTitle('hydrated');
  await expectRunningNotes(page);
});

for (const [tool, output] of Object.entries({ 'markdown-it': 'notes.html', mdx: 'notes.js' })) {
  test(`${tool} follows the rule for fences`, async ({ project }) => {
    const root = await notesFor(project, tool);
    const { notes, captions } = fenceCases(tool);
    await writeFile(join(root, 'notes.md'), notes);
    await buildNotes(root);
    // A fence that stays code still has the word `caption`.
    const built = (await readFile(join(root, output), 'utf8')).replaceAll('caption: case', '');
    expect(captionsIn(built)).toEqual(captions);
  });

  test(`blocks in a list read their file with ${tool}, or fail the build with file and line`, async ({ project }) => {
    const root = await notesFor(project, tool);
    const lines = ['```rafter', 'other code', '```', '- item', '  ```raft', '  controls: steps', '  src: run.json', '  autoplay: true', '  ```'];
    await writeFile(join(root, 'notes.md'), lines.join('\r\n'));
    await expect(buildNotes(root)).rejects.toThrow(/notes\.md:7: .*Cannot read .*run\.json/);
    await cp(join(ROOT, 'scenarios/figure-8.json'), join(root, 'run.json'));
    await buildNotes(root);
    const built = await readFile(join(root, output), 'utf8');
    for (const part of [/language-rafter/, /autoplay/i, /#r=/]) expect(built).toMatch(part);
    expect(built).not.toContain('run.json');
  });
}

test('blocks keep their line when a tool removes front matter, as VitePress does', async ({ project }) => {
  const root = await notesFor(project, 'markdown-it');
  const body = '```raft\nelect S1\ncrash S9\n```\n';
  await writeFile(join(root, 'week.md'), `---\ntitle: Week 1\n---\n${body}`);
  const script = `import md from 'markdown-it'; import raft from 'raft-playground/markdown-it';
    md().use(raft).render(${JSON.stringify(body)}, { path: 'week.md' });`;
  await expect(outputOf(root, script)).rejects.toThrow(/week\.md:6: .*S9/);
});

test('blocks have typed plugins, which their tools accept', async ({ project }) => {
  const root = await notesFor(project, 'mdx');
  await symlink(join(ROOT, 'tests/browser/node_modules/unified'), join(root, 'node_modules/unified'), 'junction');
  const main = `import markdownIt from 'markdown-it';
    import { unified } from 'unified';
    import raft from 'raft-playground/markdown-it';
    import engine from 'raft-playground/marp';
    import remarkRaft from 'raft-playground/remark';
    import { render } from 'raft-playground/render';
    markdownIt().use(raft, { width: 600 });
    unified().use(remarkRaft, { lang: 'en' });
    engine({ marp: {} }, { playground: '/raft/' });
    const result = render('elect S1');
    if ('mistake' in result) result.line.toFixed();
    // @ts-expect-error
    result.svg;
    // @ts-expect-error
    remarkRaft({ widht: 600 });`;
  await writeFile(join(root, 'main.ts'), main);
  for (const resolution of ['bundler', 'nodenext'] as const) expect(await tsc(root, 'main.ts', resolution)).toBe('');
});

test("blocks bring their script into a deck of Marp's engine", async ({ page, project }) => {
  const root = await notesFor(project, 'marp');
  // Marp CLI is large, so this stands in for it. It too passes `marp` only to a function without a prototype.
  const convert = `import { readFileSync, writeFileSync } from 'node:fs';
    import markdownIt from 'markdown-it';
    import engine from 'raft-playground/marp';
    const md = markdownIt();
    const core = { use: md.use.bind(md), render: (text, env) => ({ html: md.render(text, env) }) };
    const marp = engine(engine.prototype ? {} : { marp: core });
    writeFileSync('notes.html', '<!doctype html><meta charset="utf-8">' + marp.render(readFileSync('notes.md', 'utf8')).html);
    console.log(marp.render('No figure').html);`;
  expect(await outputOf(root, convert)).toBe('<p>No figure</p>');
  await page.goto(pathToFileURL(join(root, 'notes.html')).href);
  await expectRunningNotes(page);
  // As for images and PowerPoint.
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('.drawing').nth(1)).toHaveAccessibleName(/Log of S3: x=1.*y=2/);
});
