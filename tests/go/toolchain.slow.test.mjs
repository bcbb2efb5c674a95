// The files in the site's folder go/.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { DIST } from './support.mjs';

const read = (name) => readFileSync(join(DIST, name));

test("the site has Go's files with their license, and does not precache them", () => {
  const { compile, link, packages, wasm_exec, bytes } = JSON.parse(read('go/manifest.json'));
  const names = [compile, link, packages, wasm_exec];
  assert.equal(names.reduce((sum, name) => sum + read(`go/${name}`).length, 0), bytes);
  assert.match(String(read('go/LICENSE')), /The Go Authors[^]*Redistributions in binary form/);
  for (const name of names) assert.ok(!read('service-worker.js').includes(name), name);
});
