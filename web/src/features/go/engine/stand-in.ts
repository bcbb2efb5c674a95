/**
 * Writes a package in place of one that is not available, from the way in which the code uses it.
 * Its functions return an empty struct, so code whose decisions depend on a result does not compile.
 */

import { importsOf, masked } from './go-text';

/** The last part of an import path, without a version and `go-`: the name that a package usually has. */
const usualName = (path: string): string =>
  (
    path
      .replace(/[/.]v\d+$/, '')
      .split('/')
      .pop() ?? ''
  )
    .replace(/^go-|[-.]go$/, '')
    .replace(/\W/g, '_');

const isLogger = (path: string): boolean => /log(ger|ging)?\d*$/.test(usualName(path));
/** The path of a package of the standard library, or of the lab's module, begins with no domain. */
const isPublished = (path: string): boolean => /^[\w.-]+\.[a-z]+\//.test(path);
/** What stands before the name of a type: `*T`, `[]T`, `field T` or `func f() T`. */
const BEFORE_TYPE = /([*\]]|(\b(?!(return|case|if|switch|range)\b)\w+|\))[ \t]+)$/;
/** A type may be a logger's output, such as a rotating file. Nothing can be read back from it. */
const WRITE = 'func (standIn) Write(data []byte) (int, error) { return len(data), nil }';

interface Uses {
  readonly functions: Set<string>;
  readonly types: Set<string>;
  readonly variables: Set<string>;
  /** The types of composite literals, with their keys. */
  readonly literals: Map<string, Set<string>>;
  hasPointers: boolean;
}

function addUses(uses: Uses, code: string, alias: string): void {
  for (const found of code.matchAll(new RegExp(`(?<![\\w.])${alias}\\.([A-Z]\\w*)(\\(|\\{[^}]*)?`, 'g'))) {
    const [, name = '', after = ''] = found;
    const before = code.slice(code.lastIndexOf('\n', found.index) + 1, found.index);
    const keys = after.match(/(?<=[{,]\s*)[A-Z]\w*(?=:)/g) ?? [];
    if (after === '(') uses.functions.add(name);
    else if (after) uses.literals.set(name, new Set([...(uses.literals.get(name) ?? []), ...keys]));
    else if (BEFORE_TYPE.test(before)) uses.types.add(name);
    else uses.variables.add(name);
    uses.hasPointers ||= before.endsWith('*');
  }
}

function usesOf(path: string, texts: readonly string[]): Uses {
  const uses: Uses = {
    functions: new Set(),
    types: new Set(),
    variables: new Set(),
    literals: new Map(),
    hasPointers: false,
  };
  for (const text of texts)
    for (const { name } of importsOf(text).filter((one) => one.path === path)) {
      const alias = name === path.split('/').pop() ? usualName(path) : name;
      addUses(uses, masked(text), alias);
    }
  return uses;
}

/** Whether the compiler's errors name the stand-in for a package. Its file's name begins with the end of its path. */
export const isAboutStandIn = (errors: string, path: string): boolean =>
  [`${usualName(path)}.`, `${path.split('/').pop()}/playground_`].some((part) => errors.includes(part));

/**
 * A logger gets functions and methods that print nothing. Any other package gets only types, and no stand-in
 * if the code calls it. `texts` are all files that may use it.
 */
export function standInFor(path: string, texts: readonly string[]): string | undefined {
  const { functions, types, variables, literals, hasPointers } = usesOf(path, texts);
  const logs = isLogger(path);
  if (!isPublished(path) || (!logs && functions.size + variables.size > 0)) return undefined;
  const result = hasPointers ? '*standIn' : 'standIn';
  const signatureAndBody = (name: string): string => {
    const body = /^(Fatal|Panic)(f|ln|w)?$/.test(name) ? `panic("${name}")` : 'return';
    return `${name}(...interface{}) (_ ${result}) { ${body} }`;
  };
  // Without types, any method that the code calls may be one of the logger's.
  const methods = new Set(logs ? texts.flatMap((text) => masked(text).match(/(?<=\.\s*)[A-Z]\w*(?=\()/g) ?? []) : []);
  const fields = (keys: Set<string>): string => [...keys].map((key) => `${key} interface{}`).join('; ');
  return [
    `package ${usualName(path)}`,
    'type standIn struct{}',
    ...[...literals].map(([name, keys]) => `type ${name} struct{ standIn; ${fields(keys)} }`),
    ...[...types].filter((name) => !literals.has(name)).map((name) => `type ${name} = standIn`),
    ...[...variables].filter((name) => !types.has(name)).map((name) => `var ${name} interface{}`),
    ...[...functions].map((name) => `func ${signatureAndBody(name)}`),
    ...[...methods].map((name) => `func (${result}) ${signatureAndBody(name)}`),
    ...(methods.has('Write') ? [] : [WRITE]),
    '',
  ].join('\n');
}
