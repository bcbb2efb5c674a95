/** Finds the lines of formatted Go code that run under a lock. Go does not record who holds a mutex. */

import { masked } from './go-text';

const LOCK = /^[\w.]+\.R?lock\(/i;
const UNLOCK = /^[\w.]+\.R?unlock\(/i;
const DEFERRED_UNLOCK = /\bdefer\b[^]*?unlock\(/i;
const FUNCTION = /\bfunc\b.*\{$/;
const CASE = /^(case\b.*|default):$/;

const depthOf = (line: string): number => line.length - line.trimStart().length;

/** The position of the last Lock on the way to a line within its function, unless an Unlock follows it. */
function lockBefore(lines: readonly string[], position: number): number | undefined {
  let depth = depthOf(lines[position] ?? '');
  for (let i = position - 1; i >= 0; i -= 1) {
    const line = lines[i] ?? '';
    const statement = line.trim();
    // A deeper line is in a block that need not have run.
    if (!statement || depthOf(line) > depth || (/^\w+:$/.test(statement) && !CASE.test(statement))) continue;
    if (UNLOCK.test(statement) || (depthOf(line) < depth && FUNCTION.test(statement))) return undefined;
    if (LOCK.test(statement)) return i;
    depth = depthOf(line);
  }
  return undefined;
}

export const isUnderLock = (text: string, line: number): boolean =>
  lockBefore(masked(text).split('\n'), line - 1) !== undefined;

/** The lines that leave a function, or the turn of a loop, in which a lock was taken and not released. */
export function exitsUnderLock(text: string): number[] {
  const lines = masked(text).split('\n');
  return lines.flatMap((line, position) => {
    const [, exit] = /^\s*(return|continue)\b/.exec(line) ?? [];
    const lock = exit === undefined ? undefined : lockBefore(lines, position);
    if (lock === undefined) return [];
    const head = lines.findLastIndex((one, i) => i < lock && one.startsWith('func'));
    const isDeferred = DEFERRED_UNLOCK.test(lines.slice(head, position).join('\n'));
    const staysInLoop = exit === 'continue' && lines.slice(lock, position).some((one) => /^\s*for\b/.test(one));
    return isDeferred || staysInLoop ? [] : [position + 1];
  });
}
