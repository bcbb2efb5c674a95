/** Keeps the free playground's run while another place has the stage, and brings it back. */

import { SPEED } from '../engine/player';
import { isAfter, repeat } from '../engine/repeat-actions';
import type { Scenario } from '../engine/types';
import type { Link } from '../storage/format-link';
import { lastVisit, OWN_ACTIONS, PLAYING } from '../storage/last-visit';
import { arrive, earlierRaftNotice, scenarioOf } from '../storage/open-link';
import { readFragment } from '../storage/parse-link';
import { isExpected } from '../ui/errors';
import type { UiController } from './ui-controller';
import { isOn } from '../ui/switch-attribute';

interface FreeRun {
  /** While this is the controller's, the simulation is still there, with its branches and its future. */
  readonly started: Scenario;
  /** As in storage/last-visit.ts. */
  readonly visit: string;
}

const freeRuns = new WeakMap<UiController, FreeRun>();

/** Call it before something may replace the run. It does nothing outside the free playground. */
export function keepFreeRun(ui: UiController): void {
  if (!ui.hasBegun || ui.arriving || ui.place || ui.lesson || ui.recording) return;
  // A reload in the other place must not lose the run either.
  ui.emit('pageHidden');
  freeRuns.set(ui, { started: ui.started, visit: visitOf(ui) });
}

/** The present run and moment, for `restoreVisit`. Of a run that has no link, only the speed is kept. */
export function visitOf(ui: UiController): string {
  const playback = ui.speed + (ui.playing ? PLAYING : '');
  try {
    return playback + ui.visitFragment();
  } catch (error) {
    if (!isExpected(error)) throw error;
    return playback;
  }
}

/** If the visit began in another place, this shows what the front page would have shown. */
export async function restoreFreeRun(ui: UiController): Promise<void> {
  const run = freeRuns.get(ui);
  if (run) return run.started === ui.started ? resume(ui, run.visit) : restoreVisit(ui, run.visit);
  if (ui.ownsPage && isOn(ui.element, 'first-screen'))
    await restoreVisit(ui, lastVisit(() => localStorage) || SPEED.live + PLAYING);
}

/** Returns to a stored visit: a speed followed by the fragment of a link. Invalid data is ignored. */
export async function restoreVisit(ui: UiController, visit: string): Promise<void> {
  try {
    const live = ui.running();
    const link = readFragment(visit.replace(/^[^#]*/, ''), Infinity);
    if (link) {
      const scenario = scenarioOf(live, link);
      // An untouched cluster has nothing to replay, so it moves to the current Raft.
      if (!scenario.inputs?.length && !scenario.initial) delete scenario.version;
      if (visit.includes(OWN_ACTIONS)) openAsActions(ui, scenario, link);
      else ui.open(scenario);
      const notice = await arrive(live, link, ui);
      ui.tell(notice ?? earlierRaftNotice(scenario));
      if (notice !== null) return;
    }
    if (link || visit.endsWith(PLAYING)) resume(ui, visit);
  } catch (error) {
    if (!isExpected(error)) ui.reportBug(error);
  }
}

/**
 * Repeats the inputs up to the link's moment as the user's actions. As part of a scenario they could not be undone,
 * and those after the moment would happen without a sign on the timeline.
 */
function openAsActions(ui: UiController, { inputs = [], ...setting }: Scenario, link: Link): void {
  const now = { time_us: link.time_us, events: link.events ?? Infinity };
  const actions = inputs
    .map(({ at_us, after_events = 0, input }) => ({ at: { time_us: at_us, events: after_events }, input }))
    .filter(({ at }) => !isAfter(at, now));
  ui.open(setting);
  const live = ui.running();
  live.guarded(() => {
    repeat(live.simulation, actions, now);
    live.arrive();
  });
}

function resume(ui: UiController, visit: string): void {
  ui.speed = parseFloat(visit);
  if (!ui.place && !ui.sceneTitle && visit.includes(PLAYING)) ui.autoplay();
}
