/** Lays out a bar for each leadership, and one for each time without a leader. */

import type { Leadership } from '../../engine/leaderships';
import { PAST } from '../../i18n/en/timeline';
import { type Axis, xOf } from './timeline-layout';

const NAME_INSET_PX = 6;
/** Between a bar and a name that stands before it. */
const NAME_GAP_PX = 3;
/** With more spans than this, their ends snap to a coarser grid, which limits the number of elements. */
const EXACT_SPANS_MAX = 200;
const COARSE_GRID_PX = 4;

export interface Span {
  readonly fromUs: number;
  readonly toUs: number;
  /** Missing while no server leads. */
  readonly leadership?: Leadership;
  readonly lane: number;
}

/** A part of the timeline, in pixels. */
export interface Extent {
  readonly x: number;
  readonly width: number;
}

/** There are two rows. The first lane has one, and all others share the second, as thin stripes where they meet. */
export interface Bar extends Span, Extent {
  /** The longest part that has its row to itself. */
  readonly body: Extent;
  /** Empty if no name fits. */
  readonly name: string;
  /** The name's left end. It is before the body if the name fits only there. */
  readonly nameX: number;
}

type PlacedName = Pick<Bar, 'name' | 'nameX'>;

/** Each leadership takes the first lane that is free at its start. */
export function spansOf(leaderships: readonly Leadership[], livedUs: number): Span[] {
  const spans: Span[] = [];
  const laneEndsUs: number[] = [];
  let ledUntilUs = 0;
  const addOutageUntil = (toUs: number): void => {
    if (toUs > ledUntilUs) spans.push({ fromUs: ledUntilUs, toUs, lane: 0 });
  };
  for (const leadership of leaderships) {
    const fromUs = leadership.start.time_us;
    const toUs = leadership.end?.time_us ?? livedUs;
    addOutageUntil(fromUs);
    let lane = 0;
    while ((laneEndsUs[lane] ?? 0) > fromUs) lane += 1;
    laneEndsUs[lane] = toUs;
    ledUntilUs = Math.max(ledUntilUs, toUs);
    spans.push({ fromUs, toUs, leadership, lane });
  }
  addOutageUntil(livedUs);
  return spans;
}

/** The longest part of a bar that no other bar of its row covers. The row is ordered by `x`. */
function bodyOf(bar: Extent, row: readonly Extent[]): Extent {
  const end = bar.x + bar.width;
  let body = { x: bar.x, width: 0 };
  let freeFrom = bar.x;
  for (const other of [...row.filter((it) => it !== bar && it.x < end), { x: end, width: 0 }]) {
    if (other.x - freeFrom > body.width) body = { x: freeFrom, width: other.x - freeFrom };
    freeFrom = Math.max(freeFrom, other.x + other.width);
  }
  return body;
}

/** Longest first. */
const namesOf = ({ leadership }: Span): string[] =>
  leadership ? [PAST.leads(leadership.server, leadership.term), `S${leadership.server}`] : [PAST.noLeader];

/** A name stands in its bar. In the second row, which is mostly empty, it may stand before a short one. */
function placeName(bar: Span & Extent, body: Extent, secondRow: readonly Extent[], axis: Axis): PlacedName {
  const names = namesOf(bar);
  const room = body.width - 2 * NAME_INSET_PX;
  const inside = room > 0 ? names.find((text) => axis.textWidth(text) <= room) : undefined;
  if (inside || bar.lane === 0) return { name: inside ?? '', nameX: body.x + NAME_INSET_PX };
  const earlier = secondRow.slice(0, secondRow.indexOf(bar));
  const freeFrom = Math.max(0, ...earlier.map(({ x, width }) => x + width + 2 * NAME_INSET_PX));
  const shortest = names.at(-1) ?? '';
  const nameX = bar.x - NAME_GAP_PX - axis.textWidth(shortest);
  return { name: nameX >= freeFrom ? shortest : '', nameX };
}

/** A leader that has just won has no room in its bar, and "no leader" alone would contradict the stage. */
function withWinner(bars: Bar[], axis: Axis, nowUs: number): Bar[] {
  const [outage, last] = bars.slice(-2);
  if (!outage || outage.leadership || !last?.leadership || last.name || last.fromUs > nowUs) return bars;
  const name = PAST.wins(last.leadership.server);
  const nameX = last.x - NAME_INSET_PX - axis.textWidth(name);
  if (nameX < outage.x) return bars;
  const hasRoomForBoth = outage.nameX + axis.textWidth(outage.name) + 2 * NAME_INSET_PX <= nameX;
  return [...bars.slice(0, -2), { ...outage, name: hasRoomForBoth ? outage.name : '' }, { ...last, name, nameX }];
}

export function layOutBars(leaderships: readonly Leadership[], axis: Axis, nowUs = axis.livedUs): Bar[] {
  const spans = spansOf(leaderships, axis.livedUs);
  const gridPx = spans.length > EXACT_SPANS_MAX ? COARSE_GRID_PX : 1;
  const snapped = (us: number): number => Math.round(xOf(us, axis) / gridPx) * gridPx;
  const bars = spans.flatMap((span) => {
    const x = snapped(span.fromUs);
    const width = snapped(span.toUs) - x;
    const isPresentLeader = span.leadership && !span.leadership.end;
    return width > 0 || isPresentLeader ? { ...span, x, width } : [];
  });
  const secondRow = bars.filter(({ lane }) => lane > 0);
  const named = bars.map((bar) => {
    const body = bar.lane === 0 ? bar : bodyOf(bar, secondRow);
    return { ...bar, body, ...placeName(bar, body, secondRow, axis) };
  });
  return withWinner(named, axis, nowUs);
}
