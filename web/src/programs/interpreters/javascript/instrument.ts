/** Inserts calls that report lines, conditions and changes. No line moves. */

import { parser } from '@lezer/javascript';

export const HOOKS = '$raftHooks';

const JUMPS = ['ReturnStatement', 'BreakStatement', 'ContinueStatement', 'ThrowStatement'];
const CONDITIONS = ['IfStatement', 'WhileStatement', 'DoStatement'];

export function instrument(source: string): string {
  const pieces: string[] = [];
  /** What follows each open node. */
  const ends: string[] = [];
  let copied = 0;
  let line = 1;

  const copyUpTo = (position: number): void => {
    const text = source.slice(copied, position);
    line += text.split('\n').length - 1;
    pieces.push(text);
    copied = position;
  };

  const around = (name: string, parent = ''): (() => [before: string, after: string]) | undefined => {
    const at = (): string => `${HOOKS}.at(${line});`;
    if (name === 'ExpressionStatement') return () => [`{${at()}`, `;${HOOKS}.did(${line});}`];
    if (JUMPS.includes(name)) return () => [`{${at()}`, ';}'];
    if (name === 'VariableDeclaration' && parent === 'Block') return () => [at(), ''];
    if (name === 'ParenthesizedExpression' && CONDITIONS.includes(parent))
      return () => [`(${HOOKS}.test(${line},`, '))'];
    return undefined;
  };

  parser.parse(source).iterate({
    enter({ name, node, from }) {
      // The marks of whatif/values.ts are no statements of the user.
      const isMark = source.startsWith(`${HOOKS}.mark`, from);
      const texts = isMark ? undefined : around(name, node.parent?.name);
      if (texts) copyUpTo(from);
      const [before, after] = texts?.() ?? ['', ''];
      pieces.push(before);
      ends.push(after);
    },
    leave({ to }) {
      const after = ends.pop();
      if (!after) return;
      copyUpTo(to);
      pieces.push(after);
    },
  });
  copyUpTo(source.length);
  return pieces.join('');
}
