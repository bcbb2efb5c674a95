/** Links, walls and positions. They depend only on the inputs, so the page and the worker each compute them. */

import type { WallLine, WallStops } from '../../raft-playground';
import { linkOf, type LinkSetting, sameLink } from '../fault-settings';
import { LETS, LINK } from '../frame-layout';
import type { Input } from '../types';
import { SERVER_IDS, SERVERS } from './protocol';

export const MILLION = 1_000_000;
export const DEFAULT_LINK: LinkSetting = {
  delay_us_min: 15_000,
  delay_us_max: 25_000,
  delay_tail_us: 0,
  loss_ppm: 0,
  duplicate_ppm: 0,
  in_order: false,
};

type Point = readonly [x: number, y: number];
type Wall = WallLine & { wall: number; stops: WallStops; loss_ppm: number };

export interface Link {
  readonly from: number;
  readonly to: number;
  cut: boolean;
  setting: LinkSetting;
}

export interface Network {
  readonly positions: Point[];
  readonly links: readonly Link[];
  walls: Wall[];
}

/** A random 32-bit number that depends only on its address, so removing an input leaves unrelated draws unchanged. */
export function draw(...address: number[]): number {
  let hash = 0x9e3779b9;
  for (const part of address) {
    hash = Math.imul(hash ^ part, 0x85ebca6b) + 1;
    hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
    hash ^= hash >>> 16;
  }
  return hash >>> 0;
}

export const newNetwork = (setting: LinkSetting): Network => ({
  positions: [
    [5000, 1600],
    [8230, 3945],
    [6997, 7747],
    [3003, 7747],
    [1770, 3945],
  ],
  links: SERVER_IDS.flatMap((from) => SERVER_IDS.map((to) => ({ from, to, cut: false, setting }))),
  walls: [],
});

export const linkBetween = ({ links }: Network, { from, to }: { from: number; to: number }): Link =>
  links[(from - 1) * SERVERS + to - 1] as Link;

/** Ignores inputs that do not concern the network. */
export function changeNetwork(network: Network, input: Input): void {
  const wall = network.walls.find((one) => 'wall' in input && one.wall === input.wall);
  switch (input.kind) {
    case 'cut':
    case 'uncut':
      linkBetween(network, input).cut = input.kind === 'cut';
      break;
    case 'partition': {
      const group = (server: number): number => input.groups.findIndex((members) => members.includes(server));
      for (const link of network.links) link.cut = group(link.from) !== group(link.to);
      break;
    }
    case 'heal':
      for (const link of network.links) link.cut = false;
      network.walls = [];
      break;
    case 'set_link':
      linkBetween(network, input).setting = linkOf({ ...DEFAULT_LINK, ...input });
      break;
    case 'move':
      network.positions[input.server - 1] = [input.x, input.y];
      break;
    case 'wall': {
      const line = { ax: input.ax, ay: input.ay, bx: input.bx, by: input.by };
      if (wall) Object.assign(wall, line);
      else network.walls.push({ wall: input.wall, stops: 'both', loss_ppm: MILLION, ...line });
      break;
    }
    case 'set_wall':
      if (wall) Object.assign(wall, { stops: input.stops ?? 'both', loss_ppm: input.loss_ppm ?? MILLION });
      break;
    case 'remove_wall':
      network.walls = network.walls.filter((one) => one !== wall);
  }
}

const cross = (a: Point, b: Point): number => a[0] * b[1] - a[1] * b[0];

/** The walls that block a link's direction, each with the share of the path before it, as in raft-sim's geometry.rs. */
export function crossings(
  { positions, walls }: Network,
  { from, to }: { from: number; to: number },
): { wall: Wall; share: number }[] {
  const [[x, y], [toX, toY]] = [positions[from - 1] as Point, positions[to - 1] as Point];
  const path: Point = [toX - x, toY - y];
  const along = (px: number, py: number): number =>
    ((px - x) * path[0] + (py - y) * path[1]) / (path[0] ** 2 + path[1] ** 2);
  return walls.flatMap((wall) => {
    const line: Point = [wall.bx - wall.ax, wall.by - wall.ay];
    const toWall: Point = [wall.ax - x, wall.ay - y];
    const turn = cross(path, line);
    if ((wall.stops === 'rightward' && turn >= 0) || (wall.stops === 'leftward' && turn <= 0)) return [];
    if (turn === 0) {
      const ends = [along(wall.ax, wall.ay), along(wall.bx, wall.by)];
      const share = Math.max(0, Math.min(...ends));
      return cross(toWall, path) === 0 && share <= Math.min(1, Math.max(...ends)) ? [{ wall, share }] : [];
    }
    const [share, onWall] = [cross(toWall, line) / turn, cross(toWall, path) / turn];
    return share >= 0 && share <= 1 && onWall >= 0 && onWall <= 1 ? [{ wall, share }] : [];
  });
}

export const isWalled = (network: Network, link: Link): boolean =>
  crossings(network, link).some(({ wall }) => wall.loss_ppm === MILLION);

/** Walls and links in the layout of a frame. Links that differ from `usual` are labelled. */
export function networkLanes(network: Network, usual: LinkSetting): [walls: Uint32Array, links: Uint32Array] {
  const passes = { both: 0, rightward: LETS.leftward, leftward: LETS.rightward };
  const walls = network.walls.flatMap(({ wall, ax, ay, bx, by, stops, loss_ppm }) => [
    wall,
    ax,
    ay,
    bx,
    by,
    passes[stops] | (Math.ceil((MILLION - loss_ppm) / 1000) << LETS.othersShift),
  ]);
  const links = network.links.map((link) => {
    const { cut, setting } = link;
    const label =
      LINK.own |
      (Math.ceil(setting.loss_ppm / 1000) << LINK.lossShift) |
      (Math.min(0xffff, Math.ceil(setting.delay_us_max / 1000)) << LINK.delayShift);
    return (
      (cut ? LINK.byHand : 0) | (isWalled(network, link) ? LINK.byWall : 0) | (sameLink(setting, usual) ? 0 : label)
    );
  });
  return [Uint32Array.from(walls), Uint32Array.from(links)];
}
