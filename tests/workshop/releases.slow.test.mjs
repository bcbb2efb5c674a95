// The Go skeleton of each release compiles, and passes all stages through its own adapter.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { folderWith, run } from '../go/support.mjs';
import { assertPassesAllStages, releasesWith } from './released.mjs';

for (const { release, folder } of releasesWith('programs/handlers-go')) {
  test(`the Go adapter from ${release} passes all stages`, async (t) => {
    const program = join(folderWith(t, {}), 'my-raft');
    const built = await run(join(folder, 'handlers-go'), ['go', 'build', '-buildvcs=false', '-o', program]);
    assert.equal(built.code, 0, built.text);
    await assertPassesAllStages(folder, '--', program);
  });
}
