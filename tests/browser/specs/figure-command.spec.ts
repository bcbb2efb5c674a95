/** How `raft-sim figure` reads notes. markdown-it and the browser's parser of HTML are the independent readers. */
import { spawnSync } from 'node:child_process';
import { copyFile, mkdir, readFile, writeFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import MarkdownIt from 'markdown-it';
import { command, raftSim } from '../cli';
import { DIST } from '../dist';
import { captionsIn, fenceCases } from '../fences';
import { expect, FRESH, test } from '../page';
import { randomNotes } from '../random-notes';

const ROOT = resolve(import.meta.dirname, '../../..');
const ROUNDS = Number(process.env['RAFT_TEST_NOTES'] ?? 4);

/** A runner that records what it is asked. Its picture names its tag, and has signs that Markdown would interpret. */
const RECORDER = `
import { appendFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
for await (const line of createInterface({ input: process.stdin })) {
  const { attributes, block, language } = JSON.parse(line);
  appendFileSync(new URL('asked', import.meta.url), JSON.stringify([attributes ?? block.trim(), language]) + '\\n');
  const inline = '<svg><text>*一* | ' + attributes?.seed + '</text></svg>';
  console.log(JSON.stringify({ drawing: { file: inline, inline, sentence: '', link: '' } }));
}`;

/** Runs in the browser. `rest` is the page without the pictures that are in the right place. */
function readPage(html: string): { figures: unknown[]; withoutPicture: number; rest: string } {
  const { body } = new DOMParser().parseFromString(html, 'text/html');
  const figures = [...body.querySelectorAll('raft-figure, .language-raft')].map((figure) => [
    figure.localName === 'code'
      ? figure.textContent.trim()
      : Object.fromEntries([...figure.attributes].map(({ name, value }) => [name, value])),
    figure.closest('[lang]')?.getAttribute('lang') ?? null,
  ]);
  let withoutPicture = 0;
  for (const figure of body.querySelectorAll('raft-figure')) {
    const picture = figure.querySelector(':scope > svg[slot=still]');
    if (picture?.textContent === `*一* | ${figure.getAttribute('seed')}`) picture.remove();
    else withoutPicture++;
  }
  return { figures, withoutPicture, rest: body.innerHTML.replace(/\s+/g, ' ') };
}

test('random notes have the same figures for another reader, and gain only pictures', FRESH, async ({ page }, info) => {
  const [notes, asked] = [info.outputPath('notes.md'), info.outputPath('asked')];
  for (const name of ['index.html', 'raft-playground.js']) await writeFile(info.outputPath(name), '');
  await writeFile(info.outputPath('raft-figure-runner.mjs'), RECORDER);
  const embed = (): string => raftSim('figure', notes, '--embed', '--page', info.outputDir);
  const read = async () => page.evaluate(readPage, MarkdownIt({ html: true }).render(await readFile(notes, 'utf8')));
  for (let seed = 0; seed < ROUNDS; seed++) {
    await test.step(`seed ${seed}`, async () => {
      await writeFile(notes, randomNotes(seed, 150));
      await writeFile(asked, '');
      const before = await read();
      expect(before.withoutPicture).toBeGreaterThan(100);
      embed();
      const requests = (await readFile(asked, 'utf8')).trim().split('\n');
      expect(requests.map((line): unknown => JSON.parse(line))).toEqual(before.figures);
      expect(await read()).toEqual({ ...before, withoutPicture: 0 });
      expect(embed()).not.toContain(': embedded');
    });
  }
});

test('the command follows the rule for fences, in Markdown and in its HTML', FRESH, async () => {
  const info = test.info();
  for (const name of ['index.html', 'raft-playground.js']) await writeFile(info.outputPath(name), '');
  await writeFile(info.outputPath('raft-figure-runner.mjs'), RECORDER);
  for (const format of ['md', 'mdx', 'html']) {
    const { notes, captions } = fenceCases(format);
    const [file, asked] = [info.outputPath(`as-${format}.${format}`), info.outputPath('asked')];
    await writeFile(file, format === 'html' ? MarkdownIt().render(notes) : notes);
    await writeFile(asked, '');
    raftSim('figure', file, '--page', info.outputDir);
    expect(captionsIn(await readFile(asked, 'utf8')), format).toEqual(captions);
  }
});

test('blocks are drawn, and mistakes and notices name their lines', FRESH, async () => {
  const path = (name: string): string => test.info().outputPath(name);
  async function draw(name: string, text: string, ...flags: string[]) {
    await writeFile(path(name), text);
    return spawnSync(...command(['figure', path(name), '--page', DIST, ...flags]), { cwd: ROOT, encoding: 'utf8' });
  }
  await mkdir(path('week'));
  const example = await readFile(resolve(ROOT, 'examples/notes/notes.md'), 'utf8');
  const { stdout } = await draw('week/notes.md', example, '--out', path('img'), '--site', 'https://raft.example/');
  expect(stdout.match(/\(\.\.\/img\/notes-\d\.svg\)\]\(https:/g)).toHaveLength(3);
  expect(await readFile(path('img/notes-2.svg'), 'utf8')).toContain('y=2');

  await copyFile(resolve(ROOT, 'scenarios/figure-8.json'), path('week/run.json'));
  await draw('week/one.raft', '\ufeffview: logs\r\nsrc: run.json\r\n');
  expect(await readFile(path('week/one.svg'), 'utf8')).toContain('S5');

  const wrong = await draw('wrong.md', '# A\n\n> ```raft\n> servers: 3\n>\n> elect S1\n> dance\n> ```');
  expect(wrong).toMatchObject({ status: 2, stderr: expect.stringMatching(/wrong\.md:7: .*dance/) });
  const slip = await draw('slip.md', '```raft\nv1\nid: first\n```\n<raft-figure nodes="3"></raft-figure>');
  expect(slip).toMatchObject({ status: 0, stderr: expect.stringMatching(/slip\.md:5: .*servers/) });
  expect(slip.stdout).toContain('slip-first.svg');
});
