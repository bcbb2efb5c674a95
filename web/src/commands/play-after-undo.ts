import type { UiController } from '../controller/ui-controller';
import type { Session } from '../engine/session';
import type { Input, Scenario } from '../engine/types';

/** A longer run would block the page while it is simulated again. */
const EVENTS_MAX = 200_000;

/**
 * Undo only goes back in time, so playback would repeat the undone input. This discards the future first.
 * The run stays paused if that would also discard other work: branches, bookmarks or a comparison.
 */
export function playAfterUndo(ui: UiController): void {
  const live = ui.running();
  const { playsOn, eventCount } = live.cluster;
  const hasOtherWork = ui.branchCount > 1 || ui.bookmarked.length > 0 || ui.renderRoot.querySelector('.twin');
  if (!ui.isFree || hasOtherWork || playsOn || eventCount > EVENTS_MAX) return;
  discardFuture(live, ui.started);
  ui.play();
}

/** Simulates the run again up to this moment. Its manual inputs stay manual, so that they can be undone in turn. */
function discardFuture(live: Session, started: Scenario): void {
  const { simulation } = live;
  const { timeUs, eventCount } = simulation;
  const kept: { us: number; input: Input }[] = [];
  for (let at = 0, mark; (mark = simulation.mark(at)); at += 1) {
    const { number, input } = mark.record;
    if (mark.manual && input && number <= eventCount) kept.push({ us: mark.moment.time_us, input });
  }
  live.restart(started);
  live.guarded(() => {
    for (const { us, input } of kept) {
      simulation.pass(us - simulation.timeUs);
      simulation.apply(input);
    }
    simulation.pass(timeUs - simulation.timeUs);
    live.arrive();
  });
}
