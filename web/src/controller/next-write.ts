import type { RunController } from './run-controller';

/**
 * The value that is written without typing: the one that a lesson asks for, or else `x=4` if `x=3` is the highest so far.
 * It is derived from the run up to this moment, so it is also right after an undo, a reload or a link.
 */
export function nextWrite({ live, lesson }: Pick<RunController, 'live' | 'lesson'>): string {
  const asked = lesson?.nextInput;
  if (asked?.kind === 'propose') return asked.value;
  const { timeUs = 0, eventsOfNow = 0 } = live?.cluster ?? {};
  let highest = 0;
  for (const { input, us, events } of live?.marks.all ?? []) {
    const isPast = us < timeUs || (us === timeUs && events <= eventsOfNow);
    if (isPast && input?.kind === 'propose')
      highest = Math.max(highest, Number(/^x=(\d{1,9})$/.exec(input.value)?.[1] ?? 0));
  }
  return `x=${highest + 1}`;
}
