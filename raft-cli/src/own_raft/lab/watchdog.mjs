// A worker thread that ends a run whose clock stands still. Nothing else can interrupt WebAssembly.
import { writeFileSync } from 'node:fs';
import { workerData } from 'node:worker_threads';

const { clockUs, stallSeconds, result } = workerData;

/** Processor time, so that a busy machine ends no run. */
function seconds() {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

let last = { us: clockUs[0], at: seconds() };
setInterval(() => {
  if (clockUs[0] !== last.us) last = { us: clockUs[0], at: seconds() };
  if (seconds() - last.at < stallSeconds) return;
  const limit = `a loop ran for ${stallSeconds} s without waiting; if it ends, raise --stall-seconds`;
  writeFileSync(result, JSON.stringify({ passed: false, virtual_us: last.us, limit }));
  process.kill(process.pid, 'SIGKILL');
}, 200);
