import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import markdownIt from 'markdown-it';

test('the manual lists every page of docs/', () => {
  const summary = readFileSync('../docs/SUMMARY.md', 'utf8');
  const files = readdirSync('../docs', { recursive: true, encoding: 'utf8' }).map((path) => path.replaceAll('\\', '/'));
  const missing = files.filter((path) => /(?<!^SUMMARY)\.md$/.test(path) && !summary.includes(`(${path})`));
  assert.deepEqual(missing, [], `Add a line to docs/SUMMARY.md for: ${missing.join(', ')}`);
});

const inManual = (name: string): string => pathToFileURL(`site/manual/${name}.mjs`).href;

test('addresses and anchors have the released form', async () => {
  const { manualChapters } = await import(inManual('chapters'));
  const chapters: { address: string; sections: { id: string }[] }[] = manualChapters();
  const links = chapters.flatMap(({ address, sections }) => sections.map(({ id }) => `${address}#${id}`));
  for (const released of [
    'manual/CHANGELOG.html#changed-2',
    'manual/docs/internals/builds.html#gos-compiler',
    'manual/docs/recipes.html#myst-mystmd-and-jupyter-book-2',
    'manual/docs/searching.html#searching-with-soak-and-explore',
  ])
    assert.ok(links.includes(released), released);
});

test('each moved address is free, and leads to a chapter or a section', async () => {
  const [{ manualChapters }, { MOVES }] = [await import(inManual('chapters')), await import(inManual('moved'))];
  const chapters: { address: string; sections: { id: string }[] }[] = manualChapters();
  const places = chapters.flatMap(({ address, sections }) => [
    address,
    ...sections.map(({ id }) => `${address}#${id}`),
  ]);
  for (const { from, anchor, to } of MOVES) {
    assert.ok(places.includes(to), to);
    assert.equal(places.includes(from), anchor !== undefined, from);
    assert.ok(!places.includes(`${from}#${anchor}`), `${from}#${anchor}`);
  }
});

test('only a link to a missing file is reported, with its chapter', async () => {
  const [{ manualChapters }, { rewriteLinks }] = [await import(inManual('chapters')), await import(inManual('links'))];
  const tokens = markdownIt().parse('[gone](gone.md), [a folder](embed), `[code](none.md)`', {});
  const { mistakes } = rewriteLinks([
    ...manualChapters(),
    { source: 'docs/new.md', address: 'manual/docs/new.html', tokens },
  ]);
  assert.deepEqual(mistakes, ['docs/new.md links to gone.md, which the repository does not have.']);
});

test('the page by tool shows the configuration of every tool as it is in its file', () => {
  const read = (path: string): string => readFileSync(path, 'utf8').replaceAll('\r\n', '\n').trimEnd();
  const snippets = [...read('../docs/notes.md').matchAll(/^\[`\S+`\]\((\S+)\)\n\n```\w+\n(.*?)\n```$/gms)];
  for (const [, path = '', text] of snippets) assert.equal(text, read(path), `Copy ${path} into docs/notes.md`);
  const tools = readdirSync('../examples/notes', { withFileTypes: true }).filter((entry) => entry.isDirectory());
  const missing = tools.filter(({ name }) => !snippets.some(([, path]) => path?.includes(`/notes/${name}/`)));
  assert.deepEqual(missing, []);
});
