/** The script of a worker that compiles, runs or searches the user's Go code. */

import { freshGlue } from 'wasm-engine-trace/glue';
import { type AnyGlue, instanceOf } from '../instance';
import { build, type Toolchain } from './compiler';
import { fetchToolchain } from './download';
import type { Program } from './protocol';
import { Replayer } from './replayer';
import { type Checker, type SearchContext, shorten, trySeed } from './search';
import { BuildError } from './sources';
import { runTrial } from './trial';
import { JobError, type Jobs, type Progress, type Reply, type Request, SEARCH_PROGRESS_US } from './worker-messages';
import { type Entering, World } from './world';

type Glue = AnyGlue & { readonly Recording: new (options: { mode: 'check' }) => Checker };

const scope = globalThis as unknown as {
  onmessage: (event: MessageEvent<Request>) => void;
  postMessage(reply: Reply): void;
};
const report = (progress: Progress): void => scope.postMessage({ progress });
const everyStep: Entering = (server, us) => report({ running: { server, us } });

let toolchain: Toolchain | undefined;
let replayer: Replayer | undefined;
let glue: Glue | undefined;

function searchContext(program: Program, checker: WebAssembly.Module): SearchContext {
  const { Recording } = (glue ??= instanceOf<Glue>(freshGlue, checker).glue);
  let reported = -1;
  const entering: Entering = (server, us, inputs) => {
    const position = inputs.length + Math.floor(us / SEARCH_PROGRESS_US);
    if (position !== reported) report({ running: { server, us, inputs } });
    reported = position;
  };
  return { program, entering, newChecker: () => new Recording({ mode: 'check' }) };
}

const jobs: Jobs = {
  async build({ folder, manifest }, sources) {
    toolchain ??= await fetchToolchain(folder, manifest, (share) => report({ share }));
    report({ share: 1 });
    const { wasm, code } = await build(toolchain, sources);
    return { module: await WebAssembly.compile(wasm), code };
  },
  trial: (module) => runTrial(module, everyStep),
  lines: (program, setup, stretch) => (replayer ??= new Replayer(new World(program, setup, everyStep))).lines(stretch),
  search: (program, checker, seed) => trySeed(searchContext(program, checker), seed),
  shorten: (program, checker, finding) =>
    shorten(searchContext(program, checker), finding, (shorter) => report({ shorter })),
};

function replyTo(error: unknown): Reply {
  if (error instanceof BuildError || error instanceof JobError) return { failure: error.failure };
  if (/out of memory|allocat|grow/i.test(String(error))) return { failure: { kind: 'memory' } };
  return { bug: (error instanceof Error && error.stack) || String(error) };
}

scope.onmessage = async ({ data: { site, job, args } }) => {
  try {
    await import(site.folder + site.manifest.wasm_exec).catch(() =>
      Promise.reject(new JobError({ kind: 'download', name: site.manifest.wasm_exec })),
    );
    scope.postMessage({ result: await Reflect.apply(jobs[job], undefined, args) });
  } catch (error) {
    scope.postMessage(replyTo(error));
  }
};
