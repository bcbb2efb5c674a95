/** Draws the outline of each group of a partition, below the servers. */

import type { Group } from '../../engine-data';
import type { Run } from '../../engine/run';
import type { Layout, Line, Point } from '../../stage/geometry';
import { rimGap } from '../../stage/message-way';
import type { Marks } from '../../stage/paint';
import type { Gesture } from '../../stage/pointer-input';
import { type Scene, type ServerItem, Way } from '../../stage/scene';
import { type Colours, mixed } from '../../ui/theme';
import { partitionOf, toneOf } from './groups';
import { type Footprint, type Region, regionsOf } from './regions';

const STYLES = {
  warning: { colour: 'warning', width: 1.5, line: 1, fill: 0.06 },
  good: { colour: 'good', width: 1.5, line: 1, fill: 0.06 },
  soft: { colour: 'soft', width: 1.5, line: 0.7, fill: 0.04 },
  proposed: { colour: 'warning', width: 1, line: 0.4, fill: 0.18 },
} as const;

/** A server's disc with its timer and its crown, in radii. */
const FOOTPRINT_RADIUS = 1.4;
/** The engine stops a message at this share of a cut link. */
const CUT_AT = 0.5;

/** Among more messages, nobody sees where one ends. */
const MESSAGES_MAX = 500;

export interface Outline {
  readonly servers: readonly number[];
  /** Without a style, the group only takes its room. */
  readonly style: keyof typeof STYLES | undefined;
}

/** Each has the colour of its part in the table of logs. */
export const outlinesOf = (groups: readonly Group[], isJudged: boolean): Outline[] =>
  groups.map((group) => ({ servers: group.servers, style: toneOf(group, groups, isJudged) }));

export function tracePath(ctx: CanvasRenderingContext2D, points: readonly Point[]): void {
  for (const [at, { x, y }] of points.entries()) ctx[at === 0 ? 'moveTo' : 'lineTo'](x, y);
}

/** Keeps the regions for as long as the groups and their places stay the same. */
export class Outlines {
  /** As last painted, by server number. */
  regions = new Map<number, Region>();
  private footprints: readonly Footprint[] = [];
  /** A server whose room stays where it was, so that it can be dragged out of its outline. */
  held: Pick<Gesture, 'server' | 'home'> | null = null;
  private key = '';
  /** The results of `stopOn`. */
  private readonly stops = new Map<number, number>();

  /** The painter for a picture without gestures, such as an export. */
  of(run: Run, scene: Scene, layout: Layout, colours: Colours, isJudged = false): Marks['paintGroups'] {
    const outlines = outlinesOf(partitionOf(run, scene), isJudged);
    if (outlines.length === 0) return undefined;
    return (ctx) => this.paint(ctx, outlines, scene, layout, colours);
  }

  paint(
    ctx: CanvasRenderingContext2D,
    outlines: readonly Outline[],
    scene: Scene,
    layout: Layout,
    colours: Colours,
  ): void {
    const footprintOf = (item: ServerItem): Footprint => {
      const { x, y } = item.id === this.held?.server ? this.held.home : item;
      return { x, y, radius: layout.radius * FOOTPRINT_RADIUS };
    };
    this.arrange(
      outlines,
      scene.servers.items.slice(0, scene.servers.count).map(footprintOf),
      scene.walls.items.slice(0, scene.walls.count),
      layout,
    );
    for (const { servers, style } of outlines) {
      if (!style) continue;
      const { colour, width, line, fill } = STYLES[style];
      ctx.beginPath();
      for (const border of this.regionOf(servers)?.borders ?? []) {
        tracePath(ctx, border);
        ctx.closePath();
      }
      if (fill > 0 && !colours.forced) {
        ctx.fillStyle = mixed(colours[colour], fill);
        ctx.fill();
      }
      ctx.lineWidth = width * layout.unit;
      ctx.strokeStyle = colours.forced ? colours.ink : mixed(colours[colour], line);
      ctx.stroke();
    }
    if (scene.walls.count === 0 && scene.messages.count <= MESSAGES_MAX) this.stopMessages(scene, layout);
  }

  private regionOf([first = 0]: readonly number[]): Region | undefined {
    return this.regions.get(first);
  }

  private arrange(
    outlines: readonly Outline[],
    footprints: readonly Footprint[],
    walls: readonly Line[],
    layout: Layout,
  ): void {
    // Small groups come first and stay in one piece, because they are the ones that people circle.
    const groups = outlines.map(({ servers }) => servers).sort((a, b) => a.length - b.length);
    // Whole numbers are much faster to print than fractions.
    let key = `${groups.join(' ')} ${layout.width} ${layout.height} ${JSON.stringify(walls)}`;
    for (const { x, y } of footprints) key += ` ${Math.round(x)} ${Math.round(y)}`;
    if (key === this.key) return;
    this.key = key;
    this.footprints = footprints;
    this.stops.clear();
    const regions = regionsOf(
      groups.map((servers) => servers.flatMap((id) => footprints[id - 1] ?? [])),
      layout,
      walls,
    );
    this.regions = new Map(groups.flatMap((servers, at) => servers.map((id) => [id, regions[at] as Region])));
  }

  /** Stretches the way of each message on a cut link, so that it ends at the outline instead of halfway. */
  private stopMessages(scene: Scene, layout: Layout): void {
    for (let at = 0; at < scene.messages.count; at += 1) {
      const message = scene.messages.at(at);
      const from = scene.server(message.from);
      const to = scene.server(message.to);
      // A message beyond the cut had passed it in time, and arrives.
      if (!from || !to || message.share > CUT_AT + 0.01 || scene.way(from.id, to.id) !== Way.cut) continue;
      const stop = this.stopOn(from, to);
      const start = Math.min(stop, rimGap(layout));
      const travelled = start + (message.share / CUT_AT) * (stop - start);
      message.x += message.dx * (travelled - message.travelled);
      message.y += message.dy * (travelled - message.travelled);
      message.travelled = travelled;
    }
  }

  /** The distance from the sender at which a link meets the outline of the smaller group. */
  private stopOn(from: ServerItem, to: ServerItem): number {
    const key = from.id * this.footprints.length + to.id;
    const known = this.stops.get(key);
    if (known !== undefined) return known;
    const ends = [this.regions.get(from.id), this.regions.get(to.id)];
    const smaller = [...this.regions.values()].find((region) => ends.includes(region));
    let share = CUT_AT;
    for (let step = 0.25; smaller && ends[0] !== ends[1] && step > 0.002; step /= 2) {
      const isInside = smaller.field(from.x + (to.x - from.x) * share, from.y + (to.y - from.y) * share) < 0;
      share += isInside === (smaller === ends[0]) ? step : -step;
    }
    const distance = share * Math.hypot(to.x - from.x, to.y - from.y);
    this.stops.set(key, distance);
    return distance;
  }
}
