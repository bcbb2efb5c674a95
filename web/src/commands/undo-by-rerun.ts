/**
 * The two cases in which Undo simulates the run again. Going back in time keeps an action in the future, so playback
 * would repeat it. And an action at time 0 has no earlier moment to go back to.
 */

import type { UiController } from '../controller/ui-controller';
import { FLAG } from '../engine/frame-layout';
import { refuse } from '../engine/refusal';
import type { Session } from '../engine/session';
import type { Simulation } from '../engine/simulation';
import type { Branch, Input } from '../engine/types';
import { REFUSALS } from '../i18n/en/actions';
import type { Moment } from '../raft-playground';

/** A longer run would block the page while it is simulated again. */
const EVENTS_MAX = 200_000;
/** The engine's limit, `History::BRANCHES_MAX`. */
const BRANCHES_MAX = 64;
const START: Moment = { time_us: 0, events: 0 };
/** The names that the engine gives. They follow a branch's number. */
const DEFAULT_NAME = /^(run|branch \d+)$/;

/** A manual input. */
interface Action {
  readonly at: Moment;
  readonly input: Input;
}

const isAfter = (a: Moment, b: Moment): boolean => (a.time_us - b.time_us || a.events - b.events) > 0;

const hasOtherWork = (ui: UiController): boolean =>
  ui.branchCount > 1 || ui.bookmarked.length > 0 || ui.renderRoot.querySelector('.twin') !== null;

/** Discards the future and plays on. The run stays paused if that would also discard other work. */
export function playAfterUndo(ui: UiController): void {
  const live = ui.running();
  const { playsOn, eventCount, timeUs, eventsOfNow } = live.cluster;
  if (!ui.isFree || hasOtherWork(ui) || playsOn || eventCount > EVENTS_MAX) return;
  const now = { time_us: timeUs, events: eventsOfNow };
  const kept = actionsOf(live.simulation).filter(({ at }) => !isAfter(at, now));
  rerun(live, (simulation) => repeat(simulation, kept, now));
  ui.play();
}

/** Starts the run again without its actions at time 0. Whatever has followed them is kept in other branches. */
export function undoAtStart(ui: UiController, resumes: boolean): void {
  const live = ui.running();
  const keepsFuture = hasOtherWork(ui) || (!resumes && live.cluster.livedUs > 0);
  if (keepsFuture) {
    insertEmptyBranch(live);
    ui.bookmarks.all = ui.bookmarked.map((bookmark) => ({ ...bookmark, branch: bookmark.branch + 1 }));
  } else rerun(live, () => undefined);
  if (resumes) ui.play();
  ui.invalidate();
}

/** Makes a run without actions the branch 0, and goes to its start. Each existing branch moves up by one. */
function insertEmptyBranch(live: Session): void {
  const branches = live.simulation.branches();
  if (branches.length === BRANCHES_MAX) throw refuse(RangeError, REFUSALS.noBranchLeft(BRANCHES_MAX));
  const actions = branches.map(({ branch }) => {
    live.simulation.switchBranch(branch);
    return actionsOf(live.simulation);
  });
  rerun(live, (simulation) => {
    // Only an action in the past starts a branch, so time 0 has to be the past.
    simulation.pass(1);
    for (const branch of branches) repeatBranch(simulation, branch, actions);
    simulation.switchBranch(0);
    simulation.seek(START.time_us, START.events);
  });
}

/** `actions` has those of each branch, including the ones that it shares with its parent. */
function repeatBranch(simulation: Simulation, old: Branch, actions: readonly (readonly Action[])[]): void {
  const fork = old.forked_at ?? START;
  const shared = (actions[old.parent ?? -1] ?? []).filter(({ at }) => !isAfter(at, fork));
  simulation.switchBranch(old.parent === null ? 0 : old.parent + 1);
  simulation.seek(fork.time_us, fork.events);
  repeat(simulation, actions[old.branch]?.slice(shared.length) ?? [], old.lived);
  if (!DEFAULT_NAME.test(old.name)) simulation.renameBranch(simulation.branch, old.name);
}

function rerun(live: Session, steps: (simulation: Simulation) => void): void {
  const { simulation } = live;
  const { playsOn, started } = simulation;
  live.restart(started);
  live.guarded(() => {
    if (playsOn) simulation.playOn();
    steps(simulation);
    live.arrive();
  });
}

/** The actions of the present branch, including those in its future. */
function actionsOf(simulation: Simulation): Action[] {
  const actions: Action[] = [];
  for (let index = 0, mark; (mark = simulation.mark(index)); index += 1)
    if (mark.manual && mark.record.input) actions.push({ at: mark.moment, input: mark.record.input });
  return actions;
}

/** The actions stay manual, so that they can be undone in turn. */
function repeat(simulation: Simulation, actions: readonly Action[], until: Moment): void {
  for (const { at, input } of actions) {
    advanceTo(simulation, at);
    simulation.apply(input);
  }
  advanceTo(simulation, until);
}

/** Takes the last microsecond event by event. After going too far and back, the next action would start a branch. */
function advanceTo(simulation: Simulation, moment: Moment): void {
  if (moment.time_us > simulation.timeUs) simulation.pass(moment.time_us - 1 - simulation.timeUs);
  while (isAfter(moment, { time_us: simulation.timeUs, events: simulation.eventsOfNow })) {
    const flags = simulation.advance(moment.time_us - simulation.timeUs, 1);
    if ((flags & FLAG.any) === 0) return;
  }
}
