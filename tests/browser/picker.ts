export type Pick = <T>(choices: readonly T[]) => T;

/** The generator of Park and Miller. */
export function picker(seed: number): Pick {
  let state = seed * 7_919;
  return <T>(choices: readonly T[]) => choices[(state = (state * 48_271) % 0x7fff_ffff) % choices.length] as T;
}
