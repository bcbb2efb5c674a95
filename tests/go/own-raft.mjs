// The page's Go compiler, world and search in Node. Needs a built site (dist/go and web/pkg).
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import { runInThisContext } from 'node:vm';
import { gunzipSync } from 'node:zlib';
import { enginePlugin } from '../../web/bundling/engine-plugin.mjs';
import { web } from '../../web/bundling/settings.mjs';

// By default, Node spends longer on optimizing Go's compiler than on running it.
setFlagsFromString('--wasm-tiering-budget=100000000');

const MODULES = ['compiler', 'go-run', 'network', 'protocol', 'replayer', 'saved-run', 'search', 'trial', 'world', '../../views/own-raft/problem-text', '../../views/own-raft/run-link'];

async function bundle() {
  const folder = mkdtempSync(join(tmpdir(), 'raft-playground-go-'));
  const outfile = join(folder, 'page.mjs');
  const contents = [...MODULES.map((name) => `./${name}`), 'wasm-engine-trace/glue'].map((path) => `export * from '${path}';`).join('\n');
  try {
    const { build } = createRequire(join(web, 'package.json'))('esbuild');
    await build({ stdin: { contents, resolveDir: join(web, 'src/engine/go') }, outfile, bundle: true, format: 'esm', plugins: [enginePlugin(join(web, 'pkg'))] });
    return await import(pathToFileURL(outfile));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

export const page = await bundle();
const read = (name) => readFileSync(join(web, '../dist/go', name));
export const manifest = JSON.parse(read('manifest.json'));
runInThisContext(String(read(manifest.wasm_exec)));
const glue = page.freshGlue(console);
const { memory } = glue.initSync({ module: readFileSync(join(web, 'pkg/raft_wasm_trace_bg.wasm')) });
let toolchain;

/** Builds sources and makes the trial run. The result is also a context for searches. */
export async function compile(sources) {
  toolchain ??= await page.loadToolchain(manifest, async (name) => new Uint8Array(gunzipSync(read(name))).buffer);
  const { wasm, code } = await page.build(toolchain, sources);
  const module = await WebAssembly.compile(wasm);
  const trial = page.runTrial(module);
  return { code, trial, program: { module, abilities: trial.abilities }, newChecker: () => new glue.Recording({ mode: 'check' }) };
}

export function firstFinding(compiled, lastSeed, firstSeed = 1) {
  for (let seed = firstSeed; seed <= lastSeed; seed += 1) {
    const finding = page.trySeed(compiled, seed);
    if (finding) return finding;
  }
  return null;
}

export function linesOf({ program }, schedule, untilUs) {
  const world = new page.World(program, schedule);
  world.follow(schedule.inputs, untilUs);
  return world.takeLines();
}

/** The page's run at a time, with its world in this thread. */
export async function openRun({ program }, schedule, untilUs) {
  const replayer = new page.Replayer(new page.World(program, schedule));
  const engine = new glue.Recording({ mode: 'growing' });
  page.pushTrace(engine, page.traceHeader(program.abilities));
  const run = new page.GoRun(engine, memory, program.abilities, schedule, {
    lines: async (stretch) => replayer.lines(stretch),
    grown: (atPosition) => atPosition && run.pass(0),
    reachedProblem() {},
    failed(error) {
      throw error;
    },
    disposed() {},
  });
  await run.load(untilUs);
  run.seek(untilUs);
  return run;
}
