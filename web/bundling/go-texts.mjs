// The Go files that the page compiles together with the user's code, and therefore needs as text.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const COURSES = fileURLToPath(new URL('../go/courses', import.meta.url));

/** @returns {[name: string, path: string][]} A name is the path below web/go/courses. */
export function goTexts() {
  const names = readdirSync(COURSES, { recursive: true, encoding: 'utf8' }).map((name) => name.replaceAll('\\', '/'));
  const texts = names.filter((name) => /\/(adapter|tester1\/\w+)\.go$/.test(name));
  return texts.sort().map((name) => [name, join(COURSES, name)]);
}
