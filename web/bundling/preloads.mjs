// The table from which src/ui/preload.ts requests the files of a part side by side. It follows the bundler's graph.
import { basename } from 'node:path';
import { FIRST, languageOf, SECOND } from './late-modules.mjs';

/** @typedef {import('esbuild').Metafile['outputs']} Outputs */

/** Only the script that users name has no hash. */
const isHashed = (/** @type {string} */ path) => basename(path) !== 'raft-playground.js';

/** The module with which a script begins, by its path in src/. @param {Outputs[string] | undefined} output */
const sourceOf = (output) => output?.entryPoint?.replace(/^(late:|.*\bsrc\/)/, '') ?? '';

/** @param {Outputs} outputs @param {string[]} scripts @param {import('esbuild').ImportKind} wanted */
const importsOf = (outputs, scripts, wanted) =>
  scripts.flatMap((script) => outputs[script]?.imports ?? []).flatMap(({ path, kind }) => (kind === wanted ? [path] : []));

/** Some scripts, and those that they need before they can run. esbuild names them all in each. @param {Outputs} outputs @param {string[]} scripts */
const withNeeded = (outputs, scripts) => [...new Set([...scripts, ...importsOf(outputs, scripts, 'import-statement')])];

/**
 * The scripts of one part, for all readers and for each language.
 * @param {Outputs} outputs
 * @param {(source: string) => boolean} isOwn Whether a script that begins with this module belongs to the part.
 * @param {string[]} earlier The scripts that are loaded before any such part.
 * @returns {Record<string, string[]>}
 */
function partOf(outputs, isOwn, earlier) {
  const languageOfScript = (/** @type {string} */ script) => languageOf(sourceOf(outputs[script]));
  const isNew = (/** @type {string} */ script) => !earlier.includes(script);
  const starts = Object.keys(outputs).filter((script) => isOwn(sourceOf(outputs[script])) && !languageOfScript(script));
  const all = withNeeded(outputs, starts).filter(isNew);
  const translations = importsOf(outputs, all, 'dynamic-import').filter(languageOfScript);
  const byLanguage = Object.entries(Object.groupBy(translations, (script) => languageOfScript(script) ?? ''));
  const ofLanguages = byLanguage.map(([tag, scripts = []]) => [tag, withNeeded(outputs, scripts).filter(isNew)]);
  return { all, ...Object.fromEntries(ofLanguages) };
}

/**
 * The script from which raft-playground.js exports the element. After an update, a browser may still hold the earlier
 * raft-playground.js, but a name with a hash belongs to this build.
 * @param {Outputs} outputs
 */
export function firstScript(outputs) {
  const holdsElement = (/** @type {string} */ path) => Object.keys(outputs[path]?.inputs ?? {}).some((input) => input.endsWith('src/main.ts'));
  return basename(Object.keys(outputs).find((path) => holdsElement(path) && isHashed(path)) ?? '');
}

/** @param {Outputs} outputs The site's. */
export function preloadTable(outputs) {
  const first = partOf(outputs, (source) => source === FIRST, []);
  const panels = partOf(outputs, (source) => source === SECOND, first['all'] ?? []);
  const earlier = [first, panels].flatMap((part) => part['all'] ?? []);
  const features = new Set(Object.values(outputs).flatMap((output) => /^features\/([^/]+)\/open\.ts$/.exec(sourceOf(output))?.[1] ?? []));
  /** @type {Record<string, Record<string, string[]>>} */
  const parts = { first, panels };
  for (const name of features) parts[name] = partOf(outputs, (source) => source.startsWith(`features/${name}/`), earlier);
  for (const part of Object.values(parts)) for (const tag in part) part[tag] = part[tag]?.filter(isHashed).map((path) => basename(path)) ?? [];

  const engine = (/** @type {string} */ start) => Object.keys(outputs).map((path) => basename(path)).find((name) => name.startsWith(start));
  return { parts, engines: { first: engine('raft_wasm_bg-'), lessons: engine('raft_wasm_lesson_bg-') } };
}
