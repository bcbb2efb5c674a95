/** Builds the user's code with Go's own compiler and linker, which run as WebAssembly. */

import { type CourseRules, rulesOf } from '../../../../go/courses/course';
import { GoProcess } from './go-process';
import { packageOf } from './go-text';
import { helpersFor, instrumented } from './instrument';
import { MemoryFiles } from './memory-files';
import { prepareModule } from './prepare-module';
import type { Site } from './protocol';
import {
  ADAPTER_FILE,
  type Available,
  BuildError,
  type BuildPlan,
  hashOf,
  hasOwnDecoder,
  type Package,
  planBuild,
  RAFT_PACKAGE,
  type Sources,
} from './sources';
import { isAboutStandIn } from './stand-in';

/** go/manifest.json: the Go version, file names in that folder, and their total size. */
export interface Manifest {
  readonly go: string;
  readonly compile: string;
  readonly link: string;
  readonly packages: string;
  readonly wasm_exec: string;
  readonly bytes: number;
}

/** Runs the compiler or the linker on these files. Rejects with a `BuildError` if the tool reports errors. */
export type Tool = (files: MemoryFiles, argv: readonly string[]) => Promise<void>;

export interface Toolchain {
  readonly manifest: Manifest;
  readonly compile: Tool;
  readonly link: Tool;
  readonly packages: Map<string, Uint8Array<ArrayBuffer>>;
}

const MAIN = `package main\nimport raft "${RAFT_PACKAGE}"\nfunc main() { raft.PlaygroundMain() }\n`;

/** `read` returns the unpacked content of a file that the manifest names. */
export async function loadToolchain(
  manifest: Manifest,
  read: (name: string) => Promise<ArrayBuffer>,
): Promise<Toolchain> {
  const tool = async (name: string): Promise<Tool> => {
    const module = await WebAssembly.compile(await read(name));
    return (files, argv) => runTool(module, files, argv);
  };
  const [compile, link, pack] = await Promise.all([
    tool(manifest.compile),
    tool(manifest.link),
    read(manifest.packages),
  ]);
  // The pack holds the length of its index, the index, and the files.
  let offset = 4 + new DataView(pack).getUint32(0, true);
  const packages: Toolchain['packages'] = new Map();
  for (const [name, size] of JSON.parse(new TextDecoder().decode(pack.slice(4, offset))) as [string, number][]) {
    packages.set(name, new Uint8Array(pack, offset, size));
    offset += size;
  }
  return { manifest, compile, link, packages };
}

async function runTool(module: WebAssembly.Module, files: MemoryFiles, argv: readonly string[]): Promise<void> {
  let output = '';
  let nowUs = 0;
  const env = { GOOS: 'js', GOARCH: 'wasm', GOGC: '400' };
  const tool = new GoProcess(module, {
    seed: 1,
    argv,
    env,
    files: files.calls,
    nowUs: () => nowUs,
    print: (text) => (output += text),
  });
  // The race reports a trap during the start, without waiting for the exit.
  await Promise.race([tool.start(), Promise.resolve()]);
  while (tool.exitCode === undefined && (nowUs = tool.timerUs) < Infinity) tool.fireTimer();
  if (/^fatal error: .*out of memory/m.test(output)) throw new RangeError(output);
  if (tool.exitCode !== 0) throw new BuildError({ kind: 'compile', text: output.replaceAll('/src/', '').trim() });
}

export interface Built extends Pick<BuildPlan, 'paths' | 'standIns'> {
  readonly course: CourseRules;
  readonly wasm: Uint8Array<ArrayBuffer>;
  /** Identifies the sources and the toolchain. */
  readonly code: string;
  readonly sites: readonly Site[];
  readonly hasOwnDecoder: boolean;
}

/** Throws a `BuildError` if the sources are at fault. */
export async function build(toolchain: Toolchain, sources: Sources): Promise<Built> {
  const { packages, manifest } = toolchain;
  const available: Available = {
    has: (path) => packages.has(path),
    text: (name) => new TextDecoder().decode(packages.get(name)),
  };
  const undefinedNames: string[] = [];
  let marksSites = true;
  for (let plan = planBuild(sources, available); ;) {
    const sites: Site[] = [];
    try {
      const prepared = plan.packages.map((one) => withHelpers(one, marksSites ? sites : undefined));
      const wasm = await compileAndLink(toolchain, { ...plan, packages: prepared });
      const { course, paths, standIns, language } = plan;
      return {
        wasm,
        course: rulesOf(course),
        code: hashOf([plan.packages, language, manifest.packages]),
        sites,
        paths,
        standIns,
        hasOwnDecoder: hasOwnDecoder(plan),
      };
    } catch (error) {
      if (!(error instanceof BuildError) || error.failure.kind !== 'compile') throw error;
      undefinedNames.push(...(error.failure.text.match(/(?<=: undefined: )\w+$/gm) ?? []));
      const [before, next] = [plan, planBuild(sources, available, undefinedNames)];
      plan = next;
      if (JSON.stringify(next) !== JSON.stringify(before)) continue;
      // The inserted calls may be at fault, and they move the columns of errors.
      if (!marksSites) throw missingPackage(plan, error.failure.text) ?? changedInterface(error.failure.text) ?? error;
      marksSites = false;
    }
  }
}

/** A stand-in fits only simple uses, and the compiler's errors about it would be no help. */
function missingPackage({ standIns }: BuildPlan, errors: string): BuildError | undefined {
  const missing = standIns.find(({ name }) => isAboutStandIn(errors, name));
  return missing && new BuildError({ kind: 'package', ...missing });
}

/** If all errors are in the adapter, the user's code compiles, but it has left the course's interface. */
export function changedInterface(errors: string): BuildError | undefined {
  // An indented line continues the error above it.
  const each = errors.split(/\n(?!\s)/);
  if (!each.every((error) => error.split(':')[0]?.endsWith(ADAPTER_FILE))) return undefined;
  const texts = each.map((error) => error.replace(/^[^:]*(:\d+)+: /, ''));
  return new BuildError({ kind: 'interface', text: texts.join('\n') });
}

function withHelpers({ path, files, imports }: Package, sites: Site[] | undefined): Package {
  const texts = Object.entries(files).map(([name, text]): [string, string] => [
    name,
    sites && !name.includes('playground_') ? instrumented(name, text, sites) : text,
  ]);
  const helpers = helpersFor(packageOf(texts[0]?.[1] ?? '') ?? '');
  return { path, imports, files: { ...Object.fromEntries(texts), 'playground_helpers.go': helpers } };
}

async function compileAndLink(
  { manifest, compile, link, packages }: Toolchain,
  plan: BuildPlan,
): Promise<Uint8Array<ArrayBuffer>> {
  const files = new MemoryFiles();
  for (const [name, bytes] of packages) files.put(`/pkg/${name}`, bytes);
  const locations = [...packages.keys(), ...plan.packages.map(({ path }) => path)]
    .map((name) => `packagefile ${name}=/pkg/${name}\n`)
    .join('');
  const newest = Number(/1\.(\d+)/.exec(manifest.go)?.[1]);
  const language = `-lang=go1.${Math.min(newest, plan.language ?? newest)}`;
  const main: Package = { path: 'main', files: { 'playground_main.go': MAIN }, imports: {} };
  for (const { path, files: texts, imports } of [...plan.packages, main]) {
    for (const [name, text] of Object.entries(texts)) files.put(`/src/${name}`, text);
    files.put(
      '/imports',
      locations +
        Object.entries(imports)
          .map(([from, to]) => `importmap ${from}=${to}\n`)
          .join(''),
    );
    const paths = Object.keys(texts).map((name) => `/src/${name}`);
    await compile(files, [
      'compile',
      '-o',
      `/pkg/${path}`,
      '-p',
      path,
      language,
      '-dwarf=false',
      '-complete',
      '-importcfg',
      '/imports',
      '-pack',
      ...paths,
    ]);
  }
  await link(files, [
    'link',
    '-o',
    '/raft.wasm',
    '-importcfg',
    '/imports',
    '-buildmode=exe',
    // server.go sets variables of the runtime, which Go restricts since 1.23.
    ...(newest >= 23 ? ['-checklinkname=0'] : []),
    '-s',
    '-w',
    '/pkg/main',
  ]);
  return prepareModule(files.get('/raft.wasm'));
}
