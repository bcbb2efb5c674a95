// Runs the captured tests once, in virtual time. Next to this file it writes SEED.json (the result), SEED.jsonl
// (the trace) and SEED.files/ (the files that the tests create).
//   node run.mjs SEED STALL_SECONDS [NAME=VALUE...]
import fs from 'node:fs';
import { fileURLToPath } from 'node:url';
import vm from 'node:vm';
import { Worker } from 'node:worker_threads';
import { FOLDER, filesOfRun } from './files.mjs';
import { GoProcess } from './go-process.mjs';

/** Goroutines may wake each other forever. After this many readings of the clock without a pause, each one takes time. */
const FREE_READINGS = 50_000;
const BUSY_READING_US = 50;
/** A loop may read the clock forever. It stops after this long, which leaves the run to the watchdog. */
const BUSY_MAX_US = 900e6;
/** Go's default collects garbage every few megabytes, which is slow in WebAssembly. */
const GARBAGE_COLLECTION = { GOGC: '800', GOMEMLIMIT: '1GiB' };

const [seed, stallSeconds, ...variables] = process.argv.slice(2);
const beside = (name) => fileURLToPath(new URL(name, import.meta.url));
const { folder, args } = JSON.parse(fs.readFileSync(beside('tests.json'), 'utf8'));
vm.runInThisContext(fs.readFileSync(beside('wasm_exec.js'), 'utf8'));

const clockUs = new Float64Array(new SharedArrayBuffer(8));
let readings = 0;
function readClock() {
  const busyUs = ((readings += 1) - FREE_READINGS) * BUSY_READING_US;
  if (busyUs > 0 && busyUs < BUSY_MAX_US) clockUs[0] += BUSY_READING_US;
  return clockUs[0];
}

/** The imports of added/labtrace. */
let trace;
const tracing = {
  writeTrace(offset, address, size) {
    trace ??= fs.openSync(beside(`${seed}.jsonl`), 'w');
    fs.writeSync(trace, new Uint8Array(program.memory, address >>> 0, size), 0, size, offset);
  },
  truncateTrace: (size) => fs.ftruncateSync(trace, size),
};

const program = new GoProcess(new WebAssembly.Module(fs.readFileSync(beside('tests.wasm'))), {
  seed: Number(seed),
  argv: ['tests', ...args],
  env: { ...GARBAGE_COLLECTION, ...Object.fromEntries(variables.map((variable) => variable.split(/=(.*)/s))) },
  files: filesOfRun(folder, beside(`${seed}.files`), beside(`${seed}.jsonl`)),
  imports: { raftsim: tracing },
  nowUs: readClock,
  print: (text) => fs.writeSync(1, text),
});
program.global.process.cwd = () => FOLDER;

const result = beside(`${seed}.json`);
new Worker(beside('watchdog.mjs'), { workerData: { clockUs, stallSeconds, result } }).unref();

let stopped;
let limit;
try {
  // The promise of a running program stays pending; the race only takes an immediate error.
  await Promise.race([program.start(), undefined]);
  while (program.exitCode === undefined && program.timerUs !== Infinity) {
    clockUs[0] = Math.max(clockUs[0], program.timerUs);
    readings = 0;
    program.fireTimer();
  }
  if (program.exitCode === undefined) stopped = 'deadlock: all goroutines wait, and no timer is set';
} catch (error) {
  if (program.exitCode === undefined) limit = `WebAssembly stopped with ${error}`;
}
fs.writeFileSync(result, JSON.stringify({ passed: program.exitCode === 0, virtual_us: clockUs[0], stopped, limit }));
process.exit();
