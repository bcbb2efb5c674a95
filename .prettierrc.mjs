// Prettier formats the TypeScript files that ESLint checks: `npm run format` in tests/lint/.
import { readFileSync } from 'node:fs';

const exempt = readFileSync(new URL('tests/lint/exempt.txt', import.meta.url), 'utf8').trim().split(/\r?\n/);

export default {
  printWidth: 120,
  singleQuote: true,
  // White space in lit's templates reaches the page and its download.
  embeddedLanguageFormatting: 'off',
  // These files have no pragma, so they stay as they are.
  overrides: [{ files: exempt, options: { requirePragma: true } }],
};
