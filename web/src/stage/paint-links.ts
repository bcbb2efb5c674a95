/** Draws the links between servers. At rest, only those that carry messages or have a fault are shown. */

import { STROKES } from '../ui/look';
import type { Colours } from '../ui/theme';
import type { Layout } from './geometry';
import type { Marks } from './paint';
import { strokePath } from './paint-signs';
import { type Scene, type ServerItem, Way } from './scene';

/** With more servers, single links cannot be told apart. Open ones are then drawn only for a chosen server. */
const SERVERS_MAX = 16;
/** Five servers have 10 links, and seven have 21. */
const LESSON_SERVERS_MAX = 5;
/** A link with a delay or loss of its own. */
const IMPAIRED = { ...STROKES.link, dash: [8, 4] };
const ARROW_SIZE = 8;

/** `pair` is the link's place in `scene.ways`. */
function eachLink({ servers }: Scene, visit: (a: ServerItem, b: ServerItem, pair: number) => void): void {
  let pair = 0;
  for (let low = 0; low < servers.count; low += 1)
    for (let high = low + 1; high < servers.count; high += 1) visit(servers.at(low), servers.at(high), pair++);
}

/** Two servers get the same number if a path of links joins them, in whichever direction each link is open. */
function groupNumbers(scene: Scene): number[] {
  let groups = scene.servers.items.map(({ id }) => id);
  eachLink(scene, (a, b, pair) => {
    const kept = groups[a.id - 1] as number;
    const merged = groups[b.id - 1];
    if (kept !== merged && scene.ways[pair] !== Way.cut) groups = groups.map((it) => (it === merged ? kept : it));
  });
  return groups;
}

export function paintLinks(
  ctx: CanvasRenderingContext2D,
  scene: Scene,
  layout: Layout,
  colours: Colours,
  marks: Marks,
): void {
  const isSmall = scene.servers.count <= SERVERS_MAX;
  // Lessons speak of the links between followers too. In a larger cluster, those matter only once a link is cut.
  const isOfInterest = scene.servers.count <= LESSON_SERVERS_MAX || scene.ways.some((way) => way !== Way.open);
  const showsAll = marks.draft || (scene.guided && isOfInterest);
  const showsLinks = scene.servers.items.map(
    ({ id, up, role }) =>
      marks.selected.has(id) ||
      marks.hovered === id ||
      marks.litRow?.includes(id) ||
      (isSmall && (showsAll || (up && role !== 'follower'))),
  );
  // A labelled message has its link, which shows its sender and its receiver.
  const labelled = isSmall
    ? scene.messages.items
        .slice(0, scene.messages.count)
        .filter(({ id, state }) => state === 0 && marks.isLabelled?.(id))
    : [];
  const isShown = (a: number, b: number): boolean =>
    showsLinks[a - 1] ||
    showsLinks[b - 1] ||
    labelled.some(({ from, to }) => (from === a ? to === b : from === b && to === a));
  const groups = marks.paintGroups && groupNumbers(scene);
  eachLink(scene, (a, b, pair) => {
    const way = scene.ways[pair] as Way;
    const isImpaired = scene.own[pair] === 1;
    // The groups' outlines already show this cut.
    if (groups && groups[a.id - 1] !== groups[b.id - 1]) return;
    if (way === Way.open && !(isShown(a.id, b.id) || (isSmall && isImpaired))) return;
    // Separate lines are much faster to rasterise than one path that crosses itself.
    ctx.beginPath();
    ctx.moveTo(a.x, a.y);
    ctx.lineTo(b.x, b.y);
    if (way === Way.open) strokePath(ctx, isImpaired ? IMPAIRED : STROKES.link, colours.ink, layout);
    else strokePath(ctx, STROKES.cutLink, colours.warning, layout);
    if (way === Way.upOnly) paintPassing(ctx, a, b, layout, colours);
    if (way === Way.downOnly) paintPassing(ctx, b, a, layout, colours);
  });
}

/** The arrowhead of the direction that still passes. */
function paintPassing(
  ctx: CanvasRenderingContext2D,
  from: ServerItem,
  to: ServerItem,
  layout: Layout,
  colours: Colours,
): void {
  const angle = Math.atan2(to.y - from.y, to.x - from.x);
  const x = from.x + (to.x - from.x) * 0.56;
  const y = from.y + (to.y - from.y) * 0.56;
  ctx.beginPath();
  for (const side of [-1, 0, 1]) {
    const length = Math.abs(side) * ARROW_SIZE * layout.unit;
    ctx.lineTo(x - Math.cos(angle + side * 0.6) * length, y - Math.sin(angle + side * 0.6) * length);
  }
  strokePath(ctx, STROKES.timer, colours.ink, layout);
}
