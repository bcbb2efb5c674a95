// Stored output of examples/etcd-raft and examples/raft-rs. docs/trace.md has the commands that write it.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { RAFT_SIM, folderWith, run } from './support.mjs';

for (const library of ['etcd-raft', 'raft-rs']) {
  test(`a trace of ${library} with Pre-Vote, refusals, membership changes and snapshots holds`, async (t) => {
    const trace = readFileSync(new URL(`traces/${library}.jsonl`, import.meta.url), 'utf8');
    const events = trace.trim().split('\n').map((line) => JSON.parse(line));
    for (const part of ['PreVote', 'MsgSnap', '"restore"', '"restart"', '"learners":[4]', '"voters":[2,3,4]']) assert.ok(trace.includes(part), part);
    assert.ok(events.some(({ kind, match }) => /^MsgApp.*Resp/.test(kind) && match === undefined), 'a refused append');

    const folder = folderWith(t, { 'whole.jsonl': trace, 'unsaved.jsonl': trace.replace(/.*"event":"save".*"server":2.*\n/g, '') });
    const { code, text } = await run(folder, [RAFT_SIM, 'check', 'whole.jsonl']);
    assert.equal(code, 0, text);
    assert.match((await run(folder, [RAFT_SIM, 'check', 'unsaved.jsonl'])).text, /Durable before Sent +violated/);
  });
}
