/** What a gesture on the stage would do if it ended now. The preview and the release share it, so they cannot differ. */

import type { Stroke } from '../../engine-data';
import { PARTITION } from '../../i18n/en/partition';
import { EDGE_MARGIN, type Layout, type Point } from '../../stage/geometry';
import { ringOf } from '../../stage/paint';
import type { Gesture } from '../../stage/pointer-input';
import { namesOf } from './label-text';
import { type Region, turn } from './regions';
import { divided, gathered, type Grouping, groupOf } from './regroup';

/** A dragged server whose ring touches this zone along the stage's edge is cut off. In radii. */
export const EDGE_ZONE = 0.35;
/** On a small stage, a server stands at the edge already. It has to be dragged this much further. */
const OUTWARDS_PX_MIN = 16;
/** Strokes are read in whole pixels. Without this margin, the wall of a line that ends on a link can miss it. */
const ROUNDING_PX = 2;

export interface Proposal {
  /** The groups afterwards. */
  readonly after: Grouping;
  /** The servers that it cuts off or moves. None for a single link. */
  readonly moved: readonly number[];
  /** The two ends of the wall that does it, if a wall does. */
  readonly wall: readonly Point[];
  readonly text: string;
  /** Set for a loop that began on a server. That server returns to its place. */
  readonly putsBack?: boolean;
}

function lengthened(ends: readonly Point[]): Point[] {
  return ends.map(({ x, y }, at) => {
    const other = ends[1 - at] as Point;
    const share = ROUNDING_PX / Math.hypot(x - other.x, y - other.y);
    return { x: x + (x - other.x) * share, y: y + (y - other.y) * share };
  });
}

/** Returns a hint if the stroke would change nothing. */
export function proposeStroke(stroke: Stroke, before: Grouping): Proposal | string {
  if (stroke.kind === 'nothing') return PARTITION.hints.nothing;
  const { servers } = stroke;
  const [first = 0, second = 0] = servers;
  if (stroke.kind === 'cuts_link')
    return { after: before, moved: [], wall: lengthened(stroke.wall), text: PARTITION.preview.link(first, second) };
  const all = before.flat().length;
  const text = servers.length === all ? PARTITION.preview.joinAll : PARTITION.preview.cutOff(servers.length, all);
  if (stroke.kind === 'divides') return { after: divided(before, servers), moved: servers, wall: stroke.wall, text };
  if (groupOf(before, first).join() !== servers.join())
    return { after: gathered(before, servers), moved: servers, wall: [], text };
  return servers.length === all ? PARTITION.hints.everyServer : PARTITION.hints.already(namesOf(servers));
}

/** Whether a path returns near its start, round a real area. Nobody moves a server that way. */
export function isLoop(path: readonly Point[], { radius }: Layout): boolean {
  const start = path[0] as Point;
  const distance = ({ x, y }: Point): number => Math.hypot(x - start.x, y - start.y);
  const reach = path.reduce((most, point) => Math.max(most, distance(point)), 0);
  const area = Math.abs(path.reduce((sum, point, at) => sum + turn(start, path[at - 1] ?? start, point), 0)) / 2;
  const wayBack = path.slice(path.findIndex((point) => distance(point) === reach));
  return (
    wayBack.some((point) => distance(point) < (reach + radius) / 2) && area > 1.5 * radius * Math.max(reach, 2 * radius)
  );
}

function reachesEdge({ home, path }: Gesture, layout: Layout): boolean {
  const { width, height, foot, radius } = layout;
  const [start, pointer] = [path[0], path.at(-1)] as [Point, Point];
  const crown = radius * (EDGE_MARGIN.top - EDGE_MARGIN.side);
  const toEdges = (x: number, y: number): number[] => [x, y - crown, width - x, height - foot - y];
  const before = toEdges(home.x, home.y);
  return toEdges(home.x + pointer.x - start.x, home.y + pointer.y - start.y).some(
    (distance, edge) =>
      distance < Math.min(ringOf(radius, layout) + EDGE_ZONE * radius, (before[edge] ?? 0) - OUTWARDS_PX_MIN),
  );
}

export interface Drop extends Gesture {
  /** The region of each server's group when the drag began. */
  readonly regions: ReadonlyMap<number, Region>;
  /** Whether the link to another server is cut. A wall does not count, because a server changes sides by crossing it. */
  isCutFrom(other: number): boolean;
}

/** Returns nothing if the server only moves. */
export function proposeDrop(drop: Drop, before: Grouping, layout: Layout): Proposal | undefined {
  const { server, regions, isCutFrom } = drop;
  const { x, y } = drop.path.at(-1) as Point;
  const own = groupOf(before, server);
  const holdsPointer = (id = 0): boolean => (regions.get(id)?.field(x, y) ?? 1) < 0;
  const moveTo = (group: readonly number[], text: string): Proposal => ({
    after: gathered(before, [...group, server]),
    moved: [server],
    wall: [],
    text,
  });
  if (reachesEdge(drop, layout)) return own.length > 1 ? moveTo([], PARTITION.preview.edge(server)) : undefined;

  const others = before.filter((group) => group !== own && group.every(isCutFrom)).sort((a, b) => b.length - a.length);
  // The open stage belongs to the largest group. A server that is alone takes its outline along.
  const leavesOwn = own.length > 1 && !holdsPointer(server);
  const target =
    others.find(([first]) => holdsPointer(first)) ?? others.find((group) => leavesOwn && group.length >= own.length);
  return target && moveTo(target, PARTITION.preview.join(server, namesOf(target)));
}
