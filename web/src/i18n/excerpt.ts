/** Shortens long values for a sentence, as raft-sim's excerpt.rs does. */

const CHARACTERS_MAX = 60;
/** The number of characters that are shown before a difference. */
const CHARACTERS_BEFORE = 20;

/** By default the end is shown, where appends differ. */
export function excerpt(value: string, from = Infinity): string {
  const characters = Array.from(value);
  const latestStart = Math.max(0, characters.length - CHARACTERS_MAX);
  const start = Math.min(from, latestStart);
  const shown = characters.slice(start, start + CHARACTERS_MAX).join('');
  return (start > 0 ? '…' : '') + shown + (start < latestStart ? '…' : '');
}

/** Where the excerpts of these values start: at their end, unless two would then look equal although they differ. */
export function excerptStart(values: readonly string[]): number {
  for (const [at, one] of values.entries()) {
    const other = values.slice(0, at).find((other) => other !== one && excerpt(other) === excerpt(one));
    if (other === undefined) continue;
    const [ones, others] = [Array.from(one), Array.from(other)];
    let shared = 0;
    while (ones[shared] === others[shared]) shared += 1;
    return Math.max(0, shared - CHARACTERS_BEFORE);
  }
  return Infinity;
}

/** A command such as `x=1`, as its key with the sign, and its value. */
export function splitCommand(command: string): [string, string] {
  const start = command.indexOf('=') + 1;
  return [command.slice(0, start), command.slice(start)];
}
