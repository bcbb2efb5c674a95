/** Just enough knowledge of Go's syntax to find declarations and statements in formatted code. */

const COMMENT_OR_LITERAL = /("(?:[^"\\\n]|\\.)*"|`[^`]*`|'(?:[^'\\\n]|\\.)*')|\/\/.*|\/\*[^]*?(?:\*\/|$)/g;

export const withoutComments = (text: string): string => text.replace(COMMENT_OR_LITERAL, '$1');

/** Replaces comments and the insides of literals by blanks. Every other character keeps its place. */
export function masked(text: string): string {
  const blank = (part: string): string => part.replace(/[^\n]/g, ' ');
  return text.replace(COMMENT_OR_LITERAL, (all, literal?: string) =>
    literal ? `"${blank(all.slice(1, -1))}"` : blank(all),
  );
}

export const packageOf = (text: string): string | undefined => /^package \w+/m.exec(withoutComments(text))?.[0];

/** Each import with the name under which the file uses it. */
export function importsOf(text: string): { readonly name: string; readonly path: string }[] {
  const [head = ''] = withoutComments(text).split(/^(?:func|type|var|const)\b/m, 1);
  return [...head.matchAll(/(?:\b(?!import\b)(\w+)[ \t]+)?"([^"\s]+)"/g)].map(([, name, path = '']) => ({
    name: name ?? path.slice(path.lastIndexOf('/') + 1),
    path,
  }));
}

export interface Declaration {
  readonly keyword: string;
  /** A group such as `const (...)` declares several. */
  readonly names: readonly string[];
  /** For a method, the name and the type of its receiver. */
  readonly receiver?: readonly [name: string, type: string];
  /** Offsets in the text. It extends to the next declaration. */
  readonly start: number;
  readonly end: number;
}

export function declarationsOf(text: string): Declaration[] {
  const code = masked(text);
  const heads = [...code.matchAll(/^(func|type|var|const)\b\s*(\(\s*(\w+)?\s*\*?\s*(\w+)[^)\n]*\)\s*)?(\w+)?/gm)];
  return heads.map(
    ({ 1: keyword = '', 2: parentheses, 3: name = '', 4: type = '', 5: declared = '', index: start }, i) => {
      const end = heads[i + 1]?.index ?? code.length;
      if (keyword === 'func')
        return { keyword, names: [declared], start, end, ...(parentheses && { receiver: [name, type] as const }) };
      const members = declared && !parentheses ? [declared] : code.slice(start, end).match(/(?<=^\t|^ {2,4})\w+/gm);
      return { keyword, names: members ?? [], start, end };
    },
  );
}

/** The package variables to which a function adds an element, by `append` or at an index. */
export function variablesFilledBy(name: string, text: string): string[] {
  const declarations = declarationsOf(text);
  const filler = declarations.find(({ names, receiver }) => !receiver && names[0] === name);
  const body = filler ? masked(text).slice(filler.start, filler.end) : '';
  const filled: string[] = body.match(/(?<=^[ \t]*)\w+(?=\[.*\] *=(?!=)| *= *append\()/gm) ?? [];
  const variables = declarations.flatMap(({ keyword, names }) => (keyword === 'var' ? names : []));
  return variables.filter((variable) => filled.includes(variable));
}

export const lineAt = (text: string, offset: number): number => text.slice(0, offset).split('\n').length;

/** Whether a function has at most one statement besides locking, as a getter or a setter does. */
function isAccessor(declaration: string): boolean {
  const code = masked(declaration);
  const statements = code.slice(code.indexOf('{') + 1, code.lastIndexOf('}')).split(/[\n;]/);
  return statements.filter((one) => one.trim() && !/lock\(\)/i.test(one)).length <= 1;
}

/** The function that contains a line, and the line at which it begins. */
export function functionAt(
  text: string,
  line: number,
): { name: string; line: number; isAccessor: boolean } | undefined {
  const offset = text.split('\n', line - 1).reduce((sum, one) => sum + one.length + 1, 0);
  const found = declarationsOf(text).find(
    ({ keyword, start, end }) => keyword === 'func' && start <= offset && offset < end,
  );
  return (
    found && {
      name: found.names[0] ?? '',
      line: lineAt(text, found.start),
      isAccessor: isAccessor(text.slice(found.start, found.end)),
    }
  );
}

/** Whether a line only copies a parameter of its function into a field. */
export function assignsParameter(text: string, line: number): boolean {
  const lines = masked(text).split('\n');
  const [, value] = /^\s*[\w.]+ = (\w+)\s*$/.exec(lines[line - 1] ?? '') ?? [];
  const head = lines[(functionAt(text, line)?.line ?? 0) - 1] ?? '';
  return value !== undefined && new RegExp(`[(,] *${value}[ ,]`).test(head);
}
