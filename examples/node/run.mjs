// Runs a cluster in Node.js, without a browser: the same WebAssembly that the page runs, and the same run.
//   cargo xtask build && node examples/node/run.mjs [SEED]
import init, { Playground } from '../../dist/raft-engine.js';

const MS = 1000; // times are virtual microseconds
const TIMEOUT_MS = 60_000;
const LEADER = 4; // a bit of what `step` returns: a server began to lead

await init();

// docs/scenario.md lists all fields. An invalid field throws an error that names it.
const cluster = new Playground({ servers: 5, seed: Number(process.argv[2] ?? 1) });

function say(text) {
  console.log(`${(cluster.time_us() / MS).toFixed(3)} ms: ${text}`);
}

/** Steps until a server becomes leader, and returns its id. */
function nextLeader() {
  while (cluster.time_us() < TIMEOUT_MS * MS) {
    if ((cluster.step() & LEADER) === 0) continue;
    const leaders = cluster.state_without_logs().servers.filter(({ up, role }) => up && role === 'leader');
    const { id, current_term } = leaders.reduce((a, b) => (a.current_term > b.current_term ? a : b));
    say(`S${id} leads term ${current_term}`);
    return id;
  }
  throw new Error(`no server began to lead within ${TIMEOUT_MS} virtual ms`);
}

const first = nextLeader();
cluster.apply({ kind: 'propose', value: 'x=1' });
cluster.advance(1000 * MS);
const { commit_index, store } = cluster.server(first);
say(`S${first} has committed up to index ${commit_index}, and holds ${JSON.stringify(store)}`);
cluster.apply({ kind: 'crash', server: first });
say(`S${first} crashes`);
nextLeader();
console.log(`the run's fingerprint is ${cluster.fingerprint()}, here as on every machine`);
