// Finds and grades the Rafts that users wrote for a release. See tests/releases/README.md.
import assert from 'node:assert/strict';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { RAFT_SIM, ROOT, run } from '../go/support.mjs';

const RELEASES = join(ROOT, 'tests/releases');

/** Each release that has this file or folder: its name, the path, and its folder `programs`. */
export function releasesWith(name) {
  const found = readdirSync(RELEASES)
    .map((release) => ({ release, path: join(RELEASES, release, name), folder: join(RELEASES, release, 'programs') }))
    .filter(({ path }) => existsSync(path));
  assert.notEqual(found.length, 0, `no release has ${name}`);
  return found;
}

/** `subject` is a file, or `--` and a program. */
export async function assertPassesAllStages(folder, ...subject) {
  const options = 'test --json --jobs 1 --stage 12 --seed 1 --schedules 1'.split(' ');
  const { code, text } = await run(folder, [RAFT_SIM, ...options, ...subject]);
  assert.equal(code, 0, text);
  const { raft_stages, highest_passed, confined } = JSON.parse(text);
  assert.deepEqual([raft_stages, highest_passed, confined], [1, 12, subject.length === 1]);
}
