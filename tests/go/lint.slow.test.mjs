// Go's formatter and linter, on the packages that the page adds. The static checks run without Go.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { ROOT, run } from './support.mjs';

const SILENT = { code: 0, text: '' };

test('gofmt changes nothing', async () => {
  assert.deepEqual(await run(ROOT, ['gofmt', '-l', 'web/go', 'tests/go/courses']), SILENT);
});

test('go vet reports nothing', async () => {
  const vet = ['go', 'vet', './labrpc', './courses/...'];
  assert.deepEqual(await run(join(ROOT, 'web/go'), vet, { GOOS: 'js', GOARCH: 'wasm' }), SILENT);
});
