// Runs the captured tests once, in virtual time. Writes SEED.jsonl (the trace) and SEED.json (the result) next to this file.
//   node run.mjs SEED STALL_SECONDS [NAME=VALUE...]
import fs from 'node:fs';
import vm from 'node:vm';
import { GoProcess, OPEN_FLAGS } from './go-process.mjs';

/** The program sees the same name in every run, because even its length could change the schedule. */
const TRACE = '/raft-trace.jsonl';
const SLICE_MS = 100;

const [seed, stallSeconds, ...variables] = process.argv.slice(2);
const beside = (name) => new URL(name, import.meta.url);
const { folder, args } = JSON.parse(fs.readFileSync(beside('tests.json'), 'utf8'));
vm.runInThisContext(fs.readFileSync(beside('wasm_exec.js'), 'utf8'));
process.chdir(folder);

const calls = 'chmod close fstat fsync ftruncate lstat mkdir read readdir rename rmdir stat unlink write'.split(' ');
const files = Object.fromEntries(calls.map((name) => [name, fs[`${name}Sync`]]));
files.open = (path, flags, mode) => {
  const native = Object.entries(OPEN_FLAGS).reduce((all, [name, bit]) => (flags & bit ? all | fs.constants[name] : all), 0);
  return fs.openSync(path === TRACE ? beside(`${seed}.jsonl`) : path, native, mode);
};

let nowUs = 0;
const program = new GoProcess(new WebAssembly.Module(fs.readFileSync(beside('tests.wasm'))), {
  seed: Number(seed),
  argv: ['tests', ...args],
  env: { ...Object.fromEntries(variables.map((variable) => variable.split(/=(.*)/s))), RAFT_TRACE: TRACE },
  files,
  nowUs: () => nowUs,
  print: (text) => fs.writeSync(1, text),
});

const isRunning = () => program.exitCode === undefined && program.timerUs !== Infinity;
const context = vm.createContext();

/** Go cannot interrupt a goroutine in WebAssembly, but Node can interrupt a script. */
function withStallLimit(work) {
  context.work = work;
  return vm.runInContext('work()', context, { timeout: stallSeconds * 1000 + SLICE_MS });
}

function runSlice() {
  for (const end = performance.now() + SLICE_MS; isRunning() && performance.now() < end; ) {
    nowUs = Math.max(nowUs, program.timerUs);
    program.fireTimer();
  }
}

let stopped;
try {
  // The promise of a running program stays pending; the race only takes an immediate error.
  await Promise.race([withStallLimit(() => program.start()), undefined]);
  while (isRunning()) withStallLimit(runSlice);
  if (program.exitCode === undefined) stopped = 'deadlock: all goroutines wait, and no timer is set';
} catch (error) {
  if (error.code === 'ERR_SCRIPT_EXECUTION_TIMEOUT') stopped = `a loop ran for ${stallSeconds} s without waiting; add a time.Sleep to it`;
  else if (program.exitCode === undefined) stopped = String(error);
}
fs.writeFileSync(beside(`${seed}.json`), JSON.stringify({ passed: program.exitCode === 0, virtual_us: nowUs, stopped }));
