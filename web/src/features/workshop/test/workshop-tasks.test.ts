import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { STAGE_FACTS, stageOf, STAGES } from '../texts/en/stages';

/** `raft-sim new` appends it to the README, and `raft-sim test` reads the lines of the tests. */
const FILE = '../raft-cli/src/own_raft/new/tasks.md';

function task(number: number): string {
  const { title, why, write } = stageOf(number);
  const steps = write.map((step, at) => `${at + 1}. ${step}\n`).join('');
  return `## Stage ${number}: ${title}\n\n${why}\n\n${steps}`;
}

test('the command has the page’s tasks and tests; RAFT_BLESS=1 rewrites them', () => {
  const tests = Object.entries(STAGES.tests).map(([name, [title, about]]) => `- \`${name}\`: ${title}. ${about}\n`);
  const text = [...STAGE_FACTS.map((_, at) => task(at + 1)), `## Tests\n\n${tests.join('')}`].join('\n');
  if (process.env['RAFT_BLESS']) writeFileSync(FILE, text);
  assert.equal(readFileSync(FILE, 'utf8').replaceAll('\r\n', '\n'), text);
});
