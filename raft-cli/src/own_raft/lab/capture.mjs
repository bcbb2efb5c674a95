// `go test -exec` runs this instead of the compiled tests. It stores them with their arguments for run.mjs.
import { copyFileSync, existsSync, writeFileSync } from 'node:fs';

const [program, ...args] = process.argv.slice(2);
const description = new URL('tests.json', import.meta.url);
try {
  writeFileSync(description, JSON.stringify({ folder: process.cwd(), args }), { flag: 'wx' });
} catch (error) {
  console.error(existsSync(description) ? 'Found several packages with tests; expected one.' : error.message);
  process.exit(1);
}
copyFileSync(program, new URL('tests.wasm', import.meta.url));
