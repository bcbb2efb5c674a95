/** Reads Go's dump of stacks: where the goroutines wait in the user's code, and for what. */

/** In the order in which they say most about a server that does not go on. */
const REASONS = {
  send: /\[chan send/,
  lock: /^sync\.\(\*(RW)?Mutex\)\.R?Lock/m,
  group: /^sync\.\(\*WaitGroup\)\.Wait/m,
  receive: /\[chan receive(?![^]*labrpc\.\(\*ClientEnd\))/,
  select: /\[select/,
  reply: /labrpc\.\(\*ClientEnd\)/,
  condition: /\[sync\.Cond\.Wait/,
  sleep: /\[sleep/,
} as const;

export type WaitReason = keyof typeof REASONS;

/** Goroutines that wait at the same line, after the same calls. */
export interface Wait {
  readonly reason: WaitReason;
  /** `file:line`, innermost first. */
  readonly places: readonly string[];
  /** They are not counted, because a long dump is cut off. */
  readonly isAlone: boolean;
  readonly isHandler: boolean;
}

/** The lines of the user's code in a stack, innermost first. The line that started the goroutine is no caller. */
export function placesIn(stack: string): string[] {
  const [calls = ''] = stack.split(/^created by /m);
  return calls.match(/(?<=^\t\/src\/)(?!.*playground_).+\.go:\d+/gm) ?? [];
}

export function waitsIn(dump: string): Wait[] {
  const reasons = Object.keys(REASONS) as WaitReason[];
  const waits = new Map<string, Wait>();
  for (const stack of dump.split('\n\n')) {
    const places = placesIn(stack);
    const reason = reasons.find((one) => REASONS[one].test(stack));
    // The page's own call of GetState is no part of the user's program.
    if (!reason || places.length === 0 || stack.includes('labrpc.observe')) continue;
    const key = places.join();
    const first = waits.get(key);
    const isHandler = stack.includes('labrpc.serve(');
    waits.set(key, first ? { ...first, isAlone: false } : { reason, places, isAlone: true, isHandler });
  }
  return reasons.flatMap((reason) => [...waits.values()].filter((wait) => wait.reason === reason));
}
