import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Build } from '../engine/protocol';
import { electionCause } from '../engine/stall/elections';
import type { Turn } from '../engine/stall/record';

/** The cause of a stall in which S2 starts an election at each of these times. Its timeout is 600 ms. */
function causeOfElectionsAt(...timesMs: number[]) {
  const turns = timesMs.map((ms, term): Turn => ({
    server: 2,
    us: ms * 1000,
    before: { term, role: 'candidate' },
    after: { term: term + 1, role: 'candidate' },
    received: undefined,
    sent: [{ to: 1, kind: 'RequestVote', data: '' }],
    reports: [],
  }));
  const build = { sites: [] } as unknown as Build;
  return electionCause({ build, timeoutUs: 600_000, turns, waitsOf: () => [] });
}

test('a candidate that never resets its timer is named at its second election', () => {
  const cause = causeOfElectionsAt(400, 425, 450, 475);
  assert.deepEqual([cause?.server, cause?.us, cause?.fact], [2, 425_000, { kind: 'hasty', gapUs: 25_000 }]);
});

test('a candidate that waits for its timeout is no cause', () => {
  assert.equal(causeOfElectionsAt(400, 700, 1000, 1300), undefined);
});

test('a few quick elections among many are no cause', () => {
  assert.equal(causeOfElectionsAt(400, 425, 450, 475, 900, 1300, 1700, 2100), undefined);
});
