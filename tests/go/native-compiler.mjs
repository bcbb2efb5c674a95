// The page's build of Go code, with the compiler and the linker of the Go on the PATH.
// The site has the same two programs as WebAssembly, where they take minutes to build and seconds to run.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { runInThisContext } from 'node:vm';
import { goTexts } from '../../web/bundling/go-texts.mjs';
import { compileWith, page } from './own-raft.mjs';
import { ROOT } from './support.mjs';

const GUEST = join(ROOT, 'web/go');
/** The packages that the page adds to a lab, and the standard ones that the test labs import. */
const PACKAGES = ['./...', 'encoding/json', 'log', 'math/rand', 'testing'];
// The compiler and the linker end within a second, so collecting their garbage gains nothing.
const env = { ...process.env, GOGC: '1000', GOOS: 'js', GOARCH: 'wasm', GOWORK: 'off', GOFLAGS: '', GOTOOLCHAIN: 'local' };

/** @param {...string} words @returns {string[]} The printed lines. */
const go = (...words) => execFileSync('go', words, { cwd: GUEST, env, encoding: 'utf8' }).trim().split('\n');

/** The files of a build. All builds use this folder, so await one before the next. */
const folder = mkdtempSync(join(tmpdir(), 'raft-playground-go-'));
process.on('exit', () => rmSync(folder, { recursive: true }));

/** A package's archive is named like the folder of the packages below it, so each archive gets a flat name. */
const onDisk = (path) => join(folder, path.startsWith('/pkg/') ? encodeURIComponent(path) : path);

/** @param {string} path @param {string | Uint8Array} content */
function write(path, content) {
  mkdirSync(dirname(onDisk(path)), { recursive: true });
  writeFileSync(onDisk(path), content);
}

/**
 * A `Tool` of compiler.ts. It copies the inputs of a call to the disk, runs the program, and copies its output back.
 * @param {string[]} command
 * @param {Map<string, string>} archives The file in Go's cache for each package that is already compiled.
 */
function nativeTool([program, ...flags], archives) {
  const archiveAt = (path) => archives.get(path.slice('/pkg/'.length)) ?? onDisk(path);
  return async (files, [, ...words]) => {
    const [output, imports] = ['-o', '-importcfg'].map((flag) => words[words.indexOf(flag) + 1]);
    write(imports, new TextDecoder().decode(files.get(imports)).replace(/(?<==)\/pkg\/.*/g, archiveAt));
    for (const source of words.filter((word) => word.startsWith('/src/'))) write(source, files.get(source));

    const wordsOnDisk = words.map((word) => (word.startsWith('/') ? onDisk(word) : word));
    const { status, stdout, stderr } = spawnSync(program, [...flags, ...wordsOnDisk], { env, encoding: 'utf8' });
    if (status !== 0) throw new page.BuildError({ kind: 'compile', text: (stdout + stderr).replaceAll('/src/', '').trim() });
    files.put(output, new Uint8Array(readFileSync(onDisk(output))));
  };
}

function loadToolchain() {
  const [version, root, tools] = go('env', 'GOVERSION', 'GOROOT', 'GOTOOLDIR');
  // The script moved in Go 1.24.
  const script = ['lib', 'misc'].map((folder) => join(root, folder, 'wasm/wasm_exec.js')).find(existsSync);
  runInThisContext(readFileSync(script, 'utf8'));

  const listed = go('list', '-trimpath', '-export', '-deps', '-f', '{{if .Export}}{{.ImportPath}}\t{{.Export}}{{end}}', ...PACKAGES);
  const archives = new Map(listed.map((line) => line.split('\t')));
  // The tools read the archives from Go's cache, so the page needs only their names.
  const packages = new Map([...archives.keys()].map((name) => [name, new Uint8Array()]));
  for (const [name, path] of goTexts()) packages.set(name, readFileSync(path));
  // The page finds the lines of the user's code by their paths below /src.
  const compile = nativeTool([join(tools, 'compile'), '-trimpath', `${onDisk('/src')}=>/src`], archives);
  const link = nativeTool([join(tools, 'link')], archives);
  return { manifest: { go: version, packages: 'native' }, compile, link, packages };
}

let toolchain;

/** Builds sources and makes the trial run, as `compile` does. @param {Record<string, string>} sources */
export async function compileNatively(sources) {
  const compiled = await compileWith((toolchain ??= loadToolchain()), sources);
  assert.deepEqual(compiled.standIns, [], 'add these imports to PACKAGES, or use the site’s compiler');
  return compiled;
}
