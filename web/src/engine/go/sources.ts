/** Selects the user's Raft among the dropped files, and resolves its imports. */

/** Texts by path. */
export type Sources = Readonly<Record<string, string>>;

export type BuildFailure =
  | { readonly kind: 'no_raft' }
  | { readonly kind: 'several'; readonly folders: readonly string[] }
  | { readonly kind: 'package'; readonly name: string; readonly file: string }
  | { readonly kind: 'compile'; readonly text: string };

export class BuildError extends Error {
  constructor(readonly failure: BuildFailure) {
    super(JSON.stringify(failure));
  }
}

export interface Package {
  readonly path: string;
  readonly files: Sources;
  /** The package that each import path refers to. */
  readonly imports: Readonly<Record<string, string>>;
}

export interface BuildPlan {
  /** Dependencies come first. */
  readonly packages: readonly Package[];
  /** The minor version in go.mod. It decides whether the iterations of a loop share their variables. */
  readonly language: number | undefined;
}

export const RAFT_PACKAGE = 'user/raft';
/** The packages in web/go, by the last part of the import paths that they replace. */
const REPLACED = new Map([
  ...['labrpc', 'labgob', 'raftapi', 'tester1'].map((name) => [name, `6.5840/${name}`] as const),
  ['go-deadlock', '6.5840/deadlock'],
]);

const folderOf = (path: string): string => path.slice(0, Math.max(0, path.lastIndexOf('/')));
const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
const withoutComments = (text: string): string =>
  text.replace(/("(?:[^"\\\n]|\\.)*"|`[^`]*`|'(?:[^'\\\n]|\\.)*')|\/\/.*|\/\*[^]*?(?:\*\/|$)/g, '$1');

function importsOf(text: string): string[] {
  const [head = ''] = withoutComments(text).split(/^(?:func|type|var|const)\b/m, 1);
  return [...head.matchAll(/"([^"\s]+)"/g)].map(([, path = '']) => path);
}

/** Tests, the lab's tester and Persister, and files that `go build` would skip. */
function isLeftOut(name: string, text: string): boolean {
  if (
    !name.endsWith('.go') ||
    /^[._]|_(test|windows|darwin)\.go$/.test(name) ||
    /^\/\/(go:build| \+build) (?!unix|linux|go1)\w+\s*$/m.test(text)
  )
    return true;
  if (name === 'persister.go') return /^type Persister struct/m.test(text);
  return (
    /^(config|test|server|proxy)\.go$/.test(name) &&
    /"testing"|\/tester1"|\bItester\b/.test(text) &&
    !/^func Make\(/m.test(text)
  );
}

/** Adds the declarations of the lab's persister.go that the code uses. */
function addPersister(files: Record<string, string>, persister: string): void {
  const code = Object.values(files).map(withoutComments).join('\n');
  if (!/\*\s*Persister\b/.test(code)) return;
  const needsClone = /[^.\w]clone\(/.test(code) && !/^func clone\b/m.test(code);
  const clone = '\nfunc clone(data []byte) []byte { return append([]byte{}, data...) }\n';
  files['playground_persister.go'] =
    persister.replace(/^package \w+/m, /^package \w+/m.exec(code)?.[0] ?? '$&') + (needsClone ? clone : '');
}

export function planBuild(sources: Sources, available: { has(path: string): boolean }, persister: string): BuildPlan {
  const folders = new Map<string, Record<string, string>>();
  for (const path of Object.keys(sources).sort()) {
    const text = (sources[path] as string).replaceAll('\r\n', '\n');
    if (!isLeftOut(nameOf(path), text))
      folders.set(folderOf(path), { ...folders.get(folderOf(path)), [nameOf(path)]: text });
  }
  const withMake = [...folders].filter(([, files]) => Object.values(files).some((text) => /^func Make\(/m.test(text)));
  const candidates = withMake.length > 1 ? withMake.filter(([folder]) => /^raft1?$/.test(nameOf(folder))) : withMake;
  const [raft] = candidates;
  if (!raft || candidates.length > 1)
    throw new BuildError(
      withMake.length > 0 ? { kind: 'several', folders: withMake.map(([folder]) => folder) } : { kind: 'no_raft' },
    );
  addPersister(raft[1], persister);

  const packages: Package[] = [];
  const paths = new Map<string, string>();
  const resolve = (name: string, file: string): string => {
    const known = available.has(name) ? name : REPLACED.get(nameOf(name));
    if (known ?? name === 'unsafe') return known ?? name;
    // The module's name is unknown without go.mod, so the folder with the longest matching end is taken.
    for (const parts = name.split('/'); parts.length > 0; parts.shift()) {
      const folder = [...folders.keys()].find((one) => one !== raft[0] && `/${one}`.endsWith(`/${parts.join('/')}`));
      if (folder !== undefined) return paths.get(folder) ?? add(folder, `user/${paths.size}/${nameOf(name)}`);
    }
    throw new BuildError({ kind: 'package', name, file });
  };
  const add = (folder: string, path: string): string => {
    paths.set(folder, path);
    const files = Object.entries(folders.get(folder) ?? {}).map(
      ([name, text]) => [path === RAFT_PACKAGE ? name : `${nameOf(folder)}/${name}`, text] as const,
    );
    const imports = files.flatMap(([file, text]) =>
      importsOf(text).map((name) => [name, resolve(name, file)] as const),
    );
    packages.push({ path, files: Object.fromEntries(files), imports: Object.fromEntries(imports) });
    return path;
  };
  add(raft[0], RAFT_PACKAGE);

  const modules = Object.keys(sources).filter(
    (path) => nameOf(path) === 'go.mod' && `${raft[0]}/`.startsWith(path.slice(0, -'go.mod'.length)),
  );
  const language = /^go 1\.(\d+)/m.exec(sources[modules.sort((a, b) => b.length - a.length)[0] ?? ''] ?? '')?.[1];
  return { packages, language: language === undefined ? undefined : Number(language) };
}

/** 16 hexadecimal digits. Pages without HTTPS have no `crypto.subtle`, and this only has to detect accidents. */
export function hashOf(value: unknown): string {
  const bytes = new TextEncoder().encode(JSON.stringify(value));
  const fnv1a = bytes.reduce(
    (hash, byte) => BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n),
    0xcbf29ce484222325n,
  );
  return fnv1a.toString(16).padStart(16, '0');
}
