// Uses the class `Playground` of raft-wasm without the page. It throws at the first fault.
// The test copies this folder, and puts the output of `wasm-bindgen --target web` into pkg/.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import init, { initSync, Playground } from './pkg/raft_wasm.js';

const [SECOND_US, STEPS_MAX] = [1_000_000, 100_000];
const [REACHED, VIOLATED, ELECTED, COMMITTED] = [1, 2, 4, 8];

/** A later build may add fields to an object. */
function assertHas(found, expected, what) {
  if (expected === null || typeof expected !== 'object') return assert.equal(found, expected, `${what} is ${found}; expected ${expected}`);
  if (Array.isArray(expected)) assertHas(found?.length, expected.length, `${what}.length`);
  for (const [name, value] of Object.entries(expected)) assertHas(found?.[name], value, `${what}.${name}`);
}

function checkPartition() {
  const cluster = new Playground({ servers: 5, seed: 1 });
  const runSecond = () => cluster.advance(SECOND_US, STEPS_MAX);
  const leaders = () => cluster.standing().servers.filter(({ role }) => role === 'leader').map(({ id }) => id);
  assert.equal(runSecond() & (REACHED | VIOLATED | ELECTED), REACHED | ELECTED);
  const [first] = leaders();
  cluster.apply({ kind: 'partition', groups: [[first]] });
  runSecond();
  const second = leaders().find((id) => id !== first);
  cluster.apply({ kind: 'propose', value: 'x=1', server: first });
  cluster.apply({ kind: 'propose', value: 'x=2', server: second });
  assert.ok(runSecond() & COMMITTED);
  assert.deepEqual([first, second].map((id) => cluster.server(id).store.x), [undefined, '2']);
  cluster.apply({ kind: 'heal' });
  runSecond();
  const { servers } = cluster.state();
  for (const { log, store } of servers) assert.deepEqual([log, store.x], [servers[0].log, '2']);

  for (const scenario of [cluster.scenario(), Playground.decode(cluster.encode())]) {
    const again = new Playground(scenario);
    again.advance(cluster.time_us(), STEPS_MAX);
    assert.equal(again.fingerprint(), cluster.fingerprint());
    again.free();
  }
  cluster.free();
}

function checkErrors() {
  assert.throws(() => new Playground({ servers: 'five' }), TypeError);
  assert.throws(() => new Playground({ servers: 0 }), RangeError);
  const cluster = new Playground({ seed: Playground.fresh_seed() });
  assert.throws(() => cluster.apply({ kind: 'explode' }), TypeError);
  assert.throws(() => cluster.apply({ kind: 'crash', server: 9 }), RangeError);
  assert.throws(() => cluster.advance(-1, STEPS_MAX), RangeError);
  cluster.free();
}

/** The results of `frame` and `cells` are not recorded: their layout serves only the page. */
function checkRecordedCalls() {
  const { scenario, calls } = JSON.parse(readFileSync('calls.json', 'utf8'));
  const cluster = new Playground(scenario);
  for (const { method, args, result } of calls) {
    const found = cluster[method](...args);
    if (result !== undefined) assertHas(found, result, `${method}(${args})`);
  }
  cluster.free();
}

const { memory } = await init({ module_or_path: readFileSync('pkg/raft_wasm_bg.wasm') });
assert.ok(memory instanceof WebAssembly.Memory);
assert.equal(initSync({ module: readFileSync('pkg/raft_wasm_bg.wasm') }).memory, memory);
checkPartition();
checkErrors();
checkRecordedCalls();
