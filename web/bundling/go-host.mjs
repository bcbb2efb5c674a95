// Writes the page's Go host as JavaScript into raft-cli, which must build without Node.js and outside this repository.
//   node go-host.mjs
import { transformSync } from 'esbuild';
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

export const COPY = new URL('../../raft-cli/src/lab/go-process.mjs', import.meta.url);

export function goHost() {
  const source = readFileSync(new URL('../src/engine/go/go-process.ts', import.meta.url), 'utf8');
  const banner = '// Generated from web/src/engine/go/go-process.ts by `node web/bundling/go-host.mjs`. Do not edit.';
  return transformSync(source, { loader: 'ts', target: 'node20', banner }).code;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) writeFileSync(COPY, goHost());
