/** From a link to the moment that it means. */

import type { Scenario } from '../engine/types';
import { OPEN_LINK } from '../i18n/en/open-link';
import { Refusal } from '../engine/refusal';
import { isOverdue, sleep, track } from '../engine/scheduler';
import type { Session } from '../engine/session';
import { BadLink } from './parse-link';
import type { Link, Place } from './format-link';

/** Of what the door reads. */
const VERSION = 1;
/** How long a run is lived again at a stretch, and in all. In between the page can draw and be used. */
const STRETCH_MS = 24;
const WORK_MS_MAX = 20_000;
const EVENTS_A_TURN = 2_000;
/** What takes longer than this says so. */
const QUIET_MS = 300;

/** What the bytes of a link stand for; those of a later version say so. */
export function scenarioOf(live: Session, { bytes }: Link): Scenario {
  try {
    return live.guarded(() => live.ownSimulation.decode(bytes));
  } catch (error) {
    const [version = 0] = bytes;
    throw version > VERSION && error instanceof Refusal ? new BadLink(OPEN_LINK.newer(version, VERSION)) : error;
  }
}

/** Who is told on the way: that it takes long, and that there is something new to be drawn. */
export interface ProgressListener {
  tell(notice: string, news: boolean): void;
  withdraw(notice: string): void;
  invalidate(): void;
}

/** Lives up to a moment, unless somebody does something meanwhile. Returns what there is to say about it. */
export function arrive(live: Session, place: Place, listener: ProgressListener): Promise<string | null> {
  return simulateTo(live, place, listener).finally(() => listener.withdraw(OPEN_LINK.living(place.time_us)));
}

async function simulateTo(live: Session, { time_us, events }: Place, listener: ProgressListener): Promise<string | null> {
  const { cluster, generation, player } = live;
  let worked = 0;
  for (let told = false; ; ) {
    const began = performance.now();
    let there = false;
    while (!there && performance.now() - began < STRETCH_MS) there = live.live(time_us, EVENTS_A_TURN);
    worked += performance.now() - began;
    // Only a run that has played on has a moment after its violation.
    if (live.ended && (cluster.timeUs < time_us || (events ?? 0) > cluster.eventsOfNow)) live.playOn();
    else if (there) break;
    if (isOverdue(worked, WORK_MS_MAX)) return OPEN_LINK.tooFar(cluster.timeUs, time_us);
    if (worked > QUIET_MS && !told) {
      told = true;
      listener.tell(OPEN_LINK.living(time_us), true);
    }
    listener.invalidate();
    const [us, count] = [cluster.timeUs, cluster.eventCount];
    // Once it has said that it takes long, it is a job that the user can interrupt.
    await (told ? sleep() : track(sleep()));
    if (live.generation !== generation || player.playing || cluster.timeUs !== us || cluster.eventCount !== count) return '';
  }
  if (events !== undefined && events !== cluster.eventsOfNow) live.seek(time_us, events);
  return null;
}

/** Empty for the current Raft. See "Versions" in docs/scenario.md. */
export const earlierRaftNotice = ({ version = 4 }: Scenario): string => (version < 4 ? OPEN_LINK.earlierRaft : '');
