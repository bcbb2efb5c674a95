/** Chooses the few signs that the legend explains: those on the stage now, and those that were just there. */

import { type SignName, signOf } from '../stage/message-signs';
import type { Scene } from '../stage/scene';

export type LegendSign = SignName | 'blocked';

/** Places in the line, from the middle outwards. A sign keeps its place for as long as it is explained. */
const PLACES = [1, 2, 0, 3];
/** A sign stays for this long in real time, and at least from one heartbeat to the next. */
const STAY = { seconds: 4, virtualUsMin: 100_000 } as const;

/** The signs of a scene, the most telling first. */
function signsOf({ messages }: Scene): Set<LegendSign> {
  const signs = new Set<LegendSign>();
  for (const message of messages.items.slice(0, messages.count))
    signs.add(message.state === 2 ? 'blocked' : signOf(message));
  return signs;
}

export class RecentSigns {
  private readonly line = PLACES.map((): { sign: LegendSign; seenUs: number } | undefined => undefined);

  /** The line from left to right, with gaps. */
  follow(scene: Scene, speed: number, isPaused = false): (LegendSign | undefined)[] {
    const { line } = this;
    const now = scene.timeUs;
    const present = signsOf(scene);
    const stayUs = Math.max(STAY.virtualUsMin, STAY.seconds * 1e6 * speed);
    for (const [place, item] of line.entries()) {
      if (item && present.delete(item.sign)) item.seenUs = now;
      else if (item && (item.seenUs > now || now - item.seenUs > stayUs)) line[place] = undefined;
    }
    for (const sign of present) {
      const place = PLACES.find((at) => !line[at]) ?? this.placeToTake(sign, now, isPaused);
      if (place !== undefined) line[place] = { sign, seenUs: now };
    }
    return line.map((item) => item?.sign);
  }

  /** Routine signs come and go all the time, so during playback they wait for a gap. Others replace the sign that has been gone longest. */
  private placeToTake(sign: LegendSign, now: number, isPaused: boolean): number | undefined {
    if (!isPaused && ['heartbeat', 'yes', 'blocked'].includes(sign)) return undefined;
    const seenUs = (place: number): number => this.line[place]?.seenUs ?? now;
    return PLACES.filter((place) => seenUs(place) < now).sort((a, b) => seenUs(a) - seenUs(b))[0];
  }
}
