// The recommended rules for all TypeScript and JavaScript, except the older files in exempt.txt. That list only shrinks.
// Paths are relative to the project's root: run `cargo xtask test --only lint`.
import { existsSync, readFileSync } from 'node:fs';
import js from '@eslint/js';
import { defineConfig, globalIgnores } from 'eslint/config';
import globals from 'globals';
import typescript from 'typescript-eslint';

const exempt = readFileSync(new URL('exempt.txt', import.meta.url), 'utf8').trim().split(/\r?\n/);
const missing = exempt.filter((path) => !existsSync(path));
if (missing.length > 0) throw new Error(`exempt.txt names files that do not exist: ${missing.join(', ')}`);

export default defineConfig(
  globalIgnores([...exempt, 'web/pkg', 'tests/browser/test-results']),
  { files: ['**/*.ts'], extends: [js.configs.recommended, typescript.configs.recommended] },
  {
    files: ['**/*.{js,mjs}'],
    extends: [js.configs.recommended],
    // Scripts for Node also contain functions that they run in a page.
    languageOptions: { globals: { ...globals.node, ...globals.browser } },
  },
  {
    // The page gives `Server` to these scripts, and takes `Raft` from them.
    files: ['tests/workshop/solutions/*.js'],
    languageOptions: { globals: { Server: 'readonly' } },
    rules: { 'no-unused-vars': ['error', { varsIgnorePattern: '^Raft$' }] },
  },
);
