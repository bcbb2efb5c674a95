/** Selects the user's Raft among the dropped files, and resolves its imports. */

import type { Course } from '../../../../go/courses/course';
import { COURSES } from '../../../../go/courses/known';
import { declarationsOf, importsOf, masked, packageOf, variablesFilledBy, withoutComments } from './go-text';
import { reportingSaves } from './instrument';
import { standInFor } from './stand-in';

/** Texts by path. */
export type Sources = Readonly<Record<string, string>>;

export interface Import {
  readonly name: string;
  readonly file: string;
  /** The package that `file` imports, if it needs `name` only through that one. */
  readonly through?: string;
}

export type BuildFailure =
  | { readonly kind: 'no_raft' }
  | { readonly kind: 'partial'; readonly course: string }
  | { readonly kind: 'several'; readonly folders: readonly string[] }
  | ({ readonly kind: 'package' } & Import)
  | { readonly kind: 'shared'; readonly name: string }
  | { readonly kind: 'interface'; readonly text: string }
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

/** The imports that are not available and were replaced by stand-in.ts, each with the first file that has it. */
export type StandIns = readonly Import[];

export interface BuildPlan {
  readonly course: Course;
  /** Dependencies come first. */
  readonly packages: readonly Package[];
  /** The minor version in go.mod. It decides whether the iterations of a loop share their variables. */
  readonly language: number | undefined;
  /** The dropped path of each of the user's files, by the name that places have. */
  readonly paths: Readonly<Record<string, string>>;
  readonly standIns: StandIns;
}

export interface Available {
  /** Whether a compiled package has this path. */
  has(path: string): boolean;
  /** The text of a Go file in web/go/courses. */
  text(path: string): string;
}

export const RAFT_PACKAGE = 'user/raft';
export const ADAPTER_FILE = 'playground_adapter.go';
/** The packages in web/go, with the import paths that they replace. */
const REPLACED = Object.entries({
  labrpc: /(^|\/)labrpc$/,
  labgob: /(^|\/)labgob$/,
  deadlock: /^github\.com\/[\w-]+\/(go-)?deadlock$/,
  logrus: /^github\.com\/sirupsen\/logrus$/i,
  hclog: /^github\.com\/hashicorp\/go-hclog$/,
  http: /^net\/http$/,
  color: /^github\.com\/fatih\/color$/,
  zap: /^go\.uber\.org\/zap$/,
  'zap/zapcore': /^go\.uber\.org\/zap\/zapcore$/,
});

const PERSISTER = 'mit/tester1/persister.go';

const folderOf = (path: string): string => path.slice(0, Math.max(0, path.lastIndexOf('/')));
const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
const isEntryOf = ({ entry }: Course, text: string): boolean => entry.test(withoutComments(text));
const isRaftOf = (course: Course, texts: readonly string[]): boolean =>
  texts.some((text) => isEntryOf(course, text)) && texts.some((text) => course.mentions?.test(text) ?? true);
/** The page fills and reads the two fields that the lab's Persister has had in all years. */
const isLabPersister = (text: string): boolean =>
  /^type Persister struct \{(?=[^}]*\braftstate\b)(?=[^}]*\bsnapshot\b)/m.test(text);

/** Tests, the lab's tester, a Persister of another shape, and files that `go build` would skip. */
function isLeftOut(name: string, text: string): boolean {
  if (
    !name.endsWith('.go') ||
    /^[._]|_(test|windows|darwin)\.go$/.test(name) ||
    /^\/\/(go:build| \+build) (?!unix|linux|go1)\w+\s*$/m.test(text)
  )
    return true;
  if (name === 'persister.go') return /^type Persister struct/m.test(text) && !isLabPersister(text);
  return (
    /^(config|test|server|proxy)\.go$/.test(name) &&
    /"testing"|\/tester1"|\bItester\b/.test(text) &&
    !COURSES.some((course) => isEntryOf(course, text))
  );
}

/** Adds the declarations of the lab's persister.go that the code uses. */
function addPersister(files: Record<string, string>, persister: string): void {
  const code = Object.values(files).map(withoutComments).join('\n');
  if (!/\*\s*Persister\b/.test(code) || /^type Persister\b/m.test(code)) return;
  const needsClone = /[^.\w]clone\(/.test(code) && !/^func clone\b/m.test(code);
  const clone = '\nfunc clone(data []byte) []byte { return append([]byte{}, data...) }\n';
  files['playground_persister.go'] =
    persister.replace(/^package \w+/m, /^package \w+/m.exec(code)?.[0] ?? '$&') + (needsClone ? clone : '');
}

/** Copies declarations from files that are left out, because the user's code needs them. */
function borrowed(names: readonly string[], donors: readonly string[]): Record<string, string> {
  const files = donors.flatMap((text, i) => {
    const parts = declarationsOf(text).filter((one) => !one.receiver && one.names.some((name) => names.includes(name)));
    const code = parts.map(({ start, end }) => text.slice(start, end)).join('\n');
    const used = importsOf(text).filter(({ name }) =>
      new RegExp(`\\b${name.replace(/\W/g, '')}\\.`).test(masked(code)),
    );
    const imports = used.map(({ name, path }) => `import ${name} "${path}"\n`).join('');
    return code ? [[`playground_borrowed${i}.go`, `${packageOf(text)}\n${imports}${code}`] as const] : [];
  });
  return Object.fromEntries(files);
}

interface Selection {
  readonly course: Course;
  readonly raft: [folder: string, files: Record<string, string>];
  /** The files that may be compiled, by folder and name. */
  readonly folders: ReadonlyMap<string, Sources>;
  readonly leftOut: readonly [path: string, text: string][];
}

function missingRaft(texts: readonly string[]): BuildFailure {
  const course = COURSES.find(({ otherFile }) => texts.some((text) => otherFile?.test(withoutComments(text))));
  return course ? { kind: 'partial', course: course.title } : { kind: 'no_raft' };
}

/** Finds the one folder with the Raft of a known course, or throws a `BuildError`. */
export function selectRaft(sources: Sources): Selection {
  const folders = new Map<string, Record<string, string>>();
  const leftOut: [path: string, text: string][] = [];
  for (const path of Object.keys(sources).sort()) {
    const text = (sources[path] as string).replaceAll('\r\n', '\n');
    if (isLeftOut(nameOf(path), text)) leftOut.push([path, text]);
    else folders.set(folderOf(path), { ...folders.get(folderOf(path)), [nameOf(path)]: text });
  }
  const found = [...folders].flatMap((raft) => {
    const course = COURSES.find((one) => isRaftOf(one, Object.values(raft[1])));
    return course ? [{ course, raft }] : [];
  });
  if (found.length === 0)
    throw new BuildError(missingRaft([...folders.values()].flatMap((files) => Object.values(files))));
  const [first, second] = found.length > 1 ? found.filter(({ raft }) => /^raft1?$/.test(nameOf(raft[0]))) : found;
  if (!first || second) throw new BuildError({ kind: 'several', folders: found.map(({ raft }) => raft[0]) });
  return { ...first, folders, leftOut };
}

/** A repository such as github.com/pingcap/log is not the project's folder `log`, unless a go.mod has its name. */
function isForeignLogger(path: string, sources: Sources): boolean {
  if (!/^github\.com\/[^/]+\/log(ger|ging)?$/.test(path)) return false;
  const modules = Object.entries(sources).filter(([file]) => nameOf(file) === 'go.mod');
  return !modules.some(([, text]) => /^\s*module\s+"?([^\s"]+)/m.exec(text)?.[1] === path);
}

function addAdapter(files: Record<string, string>, adapter: string): void {
  const packageClause = Object.values(files).map(packageOf).find(Boolean);
  files[ADAPTER_FILE] = adapter.replace(/^package \w+/m, packageClause ?? '$&');
}

/** `undefinedNames` are those that an earlier attempt to compile has missed. */
export function planBuild(sources: Sources, available: Available, undefinedNames: readonly string[] = []): BuildPlan {
  const { course, raft, folders, leftOut } = selectRaft(sources);
  const replacements = [
    ...Object.entries(course.standIns).map(([name, paths]) => [`courses/${course.folder}/${name}`, paths] as const),
    ...REPLACED,
  ];
  const tester = leftOut.filter(([path]) => folderOf(path) === raft[0] && path.endsWith('.go')).map(([, text]) => text);
  Object.assign(raft[1], borrowed(undefinedNames, tester));
  addPersister(raft[1], available.text(PERSISTER));
  const code = Object.values(raft[1]).map(masked).join('\n');
  const [shared] = course.findsPeers ? variablesFilledBy(course.names.make, code) : [];
  if (shared) throw new BuildError({ kind: 'shared', name: shared });
  addAdapter(raft[1], available.text(`${course.folder}/adapter.go`) + (course.declarations?.(code) ?? ''));

  const packages: Package[] = [];
  const paths: Record<string, string> = {};
  const added = new Map<string, string>();
  const standIns: Import[] = [];
  // The module's name is unknown without go.mod, so the folder with the longest matching end is taken.
  const findFolder = (name: string): string | undefined => {
    for (const parts = name.split('/'); parts.length > 0; parts.shift()) {
      const folder = [...folders.keys()].find((one) => one !== raft[0] && `/${one}`.endsWith(`/${parts.join('/')}`));
      if (folder !== undefined) return folder;
    }
    return undefined;
  };
  // `origin` is the import in the Raft's own folder that has led here, which the user can change.
  const resolve = (name: string, alias: string, origin: Import): string => {
    if ((available.has(name) && !/^6\.5840\/(?!courses\/)/.test(name)) || name === 'unsafe') return name;
    const [replaced] = replacements.find(([, pattern]) => pattern.test(name)) ?? [];
    const folder = isForeignLogger(name, sources) ? undefined : findFolder(name);
    const isEdited = folder !== undefined && course.editable?.includes(nameOf(name));
    if (replaced && !isEdited) return `6.5840/${replaced}`;
    if (nameOf(name) === 'tester1') {
      const own = folders.get(folder ?? '?')?.['persister.go'];
      const persister = own ? { 'persister.go': own } : { 'playground_persister.go': available.text(PERSISTER) };
      return add(folder ?? 'tester1', {
        ...persister,
        'playground_annotate.go': available.text('mit/tester1/annotate.go'),
      });
    }
    if (folder !== undefined) return add(folder, folders.get(folder) ?? {}, origin);
    if (nameOf(name) === 'raftapi') return '6.5840/courses/mit/raftapi';
    // A package such as net/http/pprof is imported only for its side effects.
    if (alias === '_') return 'errors';
    return added.get(name) ?? addStandIn(name, origin);
  };
  const addStandIn = (name: string, origin: Import): string => {
    const users = [...folders]
      .filter(([folder]) => !replacements.some(([, pattern]) => pattern.test(folder)))
      .map(([, files]) => Object.values(files))
      .filter((texts) => texts.some((text) => text.includes(`"${name}"`)));
    const text = standInFor(name, users.flat());
    const missing = name === origin.name ? origin : { name, file: origin.file, through: origin.name };
    if (text === undefined) throw new BuildError({ kind: 'package', ...missing });
    standIns.push(missing);
    return add(name, { 'playground_stand_in.go': text });
  };
  const add = (folder: string, texts: Sources, origin?: Import): string => {
    const known = added.get(folder);
    if (known) return known;
    const path = folder === raft[0] ? RAFT_PACKAGE : `user/${added.size}/${nameOf(folder)}`;
    added.set(folder, path);
    const files = Object.entries(texts).map(([name, text]) => {
      const shown = path === RAFT_PACKAGE ? name : `${nameOf(folder)}/${name}`;
      if (!name.startsWith('playground_')) paths[shown] = folder ? `${folder}/${name}` : name;
      return [shown, reportingSaves(text)] as const;
    });
    const imports = files.flatMap(([file, text]) =>
      importsOf(text).map(
        ({ path: name, name: alias }) => [name, resolve(name, alias, origin ?? { name, file })] as const,
      ),
    );
    packages.push({ path, files: Object.fromEntries(files), imports: Object.fromEntries(imports) });
    return path;
  };
  add(...raft);

  const modules = Object.keys(sources).filter(
    (path) => nameOf(path) === 'go.mod' && `${raft[0]}/`.startsWith(path.slice(0, -'go.mod'.length)),
  );
  const language = /^go 1\.(\d+)/m.exec(sources[modules.sort((a, b) => b.length - a.length)[0] ?? ''] ?? '')?.[1];
  return { course, packages, paths, standIns, language: language === undefined ? course.language : Number(language) };
}

/** A call of a decoder other than labgob, or an access to single bytes of a snapshot. */
const OWN_DECODER =
  /\b(?!labgob\b)\w+\.(NewDecoder|Unmarshal)\(|\bbinary\.|\b(gzip|zlib|bufio)\.NewReader\(|\bfmt\.[SF]scan|[sS]nap\w*(\(\))?\[(?!:\])|\bstring\([\w.]*[sS]nap/;

/** Whether the code has the means to decode a snapshot without labgob. */
export const hasOwnDecoder = ({ packages }: BuildPlan): boolean =>
  packages.some(({ files }) => Object.values(files).some((text) => OWN_DECODER.test(masked(text))));

/** 16 hexadecimal digits. Pages without HTTPS have no `crypto.subtle`, and this only has to detect accidents. */
export function hashOf(value: unknown): string {
  const bytes = new TextEncoder().encode(JSON.stringify(value));
  const fnv1a = bytes.reduce(
    (hash, byte) => BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n),
    0xcbf29ce484222325n,
  );
  return fnv1a.toString(16).padStart(16, '0');
}
