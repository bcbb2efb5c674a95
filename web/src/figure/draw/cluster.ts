/** The view `cluster`: servers in a ring, or in a row if there is a wall. */

import { rimOf, STROKES } from '../../ui/look';
import { TEXT_PX_MIN, termColour } from '../../ui/theme';
import type { Cell, Server } from '../data';
import { roleName, toneOf } from '../hand/words';
import { nameOf } from '../names';
import { hasLogsBelow } from '../size';
import { countsItself, factsOf, isCut, joinedForms } from '../standing';
import { candidateForms, cellTag, cellText, downForms, messageForms, sideSaying } from '../words';
import { numberedMarks } from './footnotes';
import { drawLogsWithNotes } from './logs';
import {
  HAIRLINE,
  NAME_SIZE,
  SMALL_SIZE,
  around,
  between,
  clamp,
  fillOf,
  inkOn,
  namesWithin,
  panesAhead,
  round,
  strokeOf,
  tagWidth,
} from './sheet';
import type { Box, Pane, Point, Spot } from './sheet';

const RADIUS = 21;
/** From a server's edge to its timer. */
const TIMER_GAP = 4.5;
const CROWN_ROOM = 17;
const LABEL_ROOM = 24;
/** From a server's middle to the far end of a short entry beside it. */
const ENTRY_ROOM = 74;
/** From a server's middle to the words beside it, with the gap after them. */
const WORDS_MARGIN = RADIUS + 14;
/** From the ring's middle to its outer servers. */
const REACH = { min: 58, panel: 72, max: 120 };
const PANEL_WIDTH = { small: 220, usual: 300 };
const ARROW_SHIFT = 4.5;
const HANDLE_RADIUS = 14;
const WORKING_LINK = { width: 2.5, dash: [], opacity: 0.6 };
const SILENCE_US = 100_000;
const LINK_BUTTON = { radius: 12, target: 44 };
const SCISSORS = 'M-3 3L4-7M3 3L-4-7M-3 3a2 2 0 1 0 .1 .1M3 3a2 2 0 1 1-.1 .1';

interface Layout {
  readonly radius: number;
  readonly at: (server: number) => Point;
}

/** What stands beside a server for the end of its log. */
interface LastEntry {
  readonly id: number;
  readonly cell: Cell;
  readonly text: string;
  readonly tag: string;
}

function lastEntries({ state: { outline }, picture }: Pane): LastEntry[] {
  return picture.servers.flatMap(({ id, log }) => {
    const cell = log.at(-1);
    if (!cell || hasLogsBelow(outline) || (outline.shows_terms && !cell.text)) return [];
    return { id, cell, text: cellText(outline, cell), tag: cellTag(outline, cell) };
  });
}

const entryWidth = ({ sheet }: Pane, { text, tag }: LastEntry): number =>
  sheet.measure(text, SMALL_SIZE) + tagWidth(tag) + 8;

/** From the middle of an outer server to the end of its name and its entry. It is the same at every moment. */
function roomBeside(pane: Pane): number {
  const { sheet, state, picture } = pane;
  const { outline } = state;
  const panes = outline.moves || outline.controls.time ? panesAhead(pane) : [pane, ...panesAhead(pane)];
  const entries = panes.flatMap(lastEntries).map((entry) => entryWidth(pane, entry));
  const names = picture.servers.map(({ id }) => sheet.measure(nameOf(outline, id), SMALL_SIZE));
  const widths = [...entries, ...names.filter((width) => width > 2 * RADIUS)];
  return Math.max(outline.columns > 0 ? ENTRY_ROOM : 0, ...widths.map((width) => WORDS_MARGIN + width));
}

/** The width in which a panel has room for all that stands beside its servers. */
export function ringWidth(pane: Pane): number {
  const { outline } = pane.state;
  const hasEntriesBeside = outline.columns > 0 && !hasLogsBelow(outline);
  if (outline.is_by_hand && outline.servers < 4 && !hasEntriesBeside) return PANEL_WIDTH.small;
  return Math.max(PANEL_WIDTH.usual, 2 * (REACH.panel + roomBeside(pane)));
}

/** Clockwise from the top, as on the stage. Two servers stand side by side. */
function ring(pane: Pane): Layout {
  const { box, picture } = pane;
  const count = picture.servers.length;
  const radius = clamp(Math.min(box.width / 11, count > 3 ? box.height / (count + 3.5) : box.height / 6), 13, RADIUS);
  const angle = (at: number): number => (count === 2 ? -Math.PI / 2 : 0) + (2 * Math.PI * at) / count;
  const angleOf = (server: number): number => angle(picture.servers.findIndex(({ id }) => id === server));
  const lowest = Math.max(...picture.servers.map((_, at) => -Math.cos(angle(at))));
  const widest = Math.max(0.1, ...picture.servers.map((_, at) => Math.sin(angle(at))));
  const [top, bottom] = [box.y + radius + CROWN_ROOM, box.y + box.height - radius - LABEL_ROOM];
  const wanted = Math.min(box.width * 0.29, box.width / 2 - roomBeside(pane));
  const reach = Math.min(REACH.max, Math.max(wanted, REACH.min), box.width / 2 - radius - 7);
  return {
    radius,
    at: (server) => [
      box.x + box.width / 2 + (Math.sin(angleOf(server)) / widest) * reach,
      count < 3 ? (top + bottom) / 2 : top + ((1 - Math.cos(angleOf(server))) / (1 + lowest)) * (bottom - top),
    ],
  };
}

function row({ box, picture }: Pane): Layout {
  const count = picture.servers.length;
  const pitch = Math.min(96, (box.width - 2 * HANDLE_RADIUS - 4) / count);
  return {
    radius: Math.min(RADIUS, pitch / 2 - 7),
    at: (server) => [box.x + box.width / 2 + (server - (count + 1) / 2) * pitch, box.y + RADIUS + CROWN_ROOM + 8],
  };
}

/** The part of the way between two servers that lies outside both. */
function way({ radius, at }: Layout, from: number, to: number): [Point, Point] {
  const [a, b] = [at(from), at(to)];
  const part = Math.min(0.5, (radius + TIMER_GAP + 2) / Math.hypot(b[0] - a[0], b[1] - a[1]));
  return [between(a, b, part), between(a, b, 1 - part)];
}

/** Scissors on a link that works, and a cross on a cut one. */
function drawLinkButton({ sheet, picture }: Pane, { at }: Layout, one: number, other: number): void {
  // The two diagonals of four servers have the same middle.
  const isDiagonal = picture.servers.length === 4 && other - one === 2;
  const middle = between(at(one), at(other), isDiagonal && one === 2 ? 0.27 : 0.5);
  const isBroken = isCut(picture, one, other);
  const stroke = { fill: 'none', stroke: 'currentColor', 'stroke-width': 1.5 };
  const face = around(middle, 2 * LINK_BUTTON.radius);
  sheet.interruptTracks(face);
  sheet.dot(middle, LINK_BUTTON.radius, stroke, isBroken ? 'bad' : 'accent');
  if (isBroken) sheet.cross(middle);
  else sheet.add('path', { d: SCISSORS, transform: `translate(${middle.map(round).join(' ')})`, ...stroke }, 'accent');
  sheet.taken.push(face);
  sheet.links.set(`${one}-${other}`, picture.servers.length < 4 ? around(middle, LINK_BUTTON.target) : face);
}

function drawLinks(pane: Pane, layout: Layout): void {
  const { sheet, picture, state } = pane;
  const running = picture.servers.filter(({ role }) => role).map(({ id }) => id);
  // Where a server still joins the ends of a cut link, the links that work are the point.
  const isPartial = picture.cuts.some((ends) => running.some((id) => ends.every((end) => !isCut(picture, id, end))));
  const working = isPartial ? strokeOf(WORKING_LINK) : HAIRLINE;
  const links = running.flatMap((one) => running.filter((id) => id > one).map((other) => [one, other] as const));
  for (const [one, other] of links) {
    const [a, b] = way(layout, one, other);
    // A link that is cut in one direction is broken only before the server that hears nothing.
    const deaf = picture.one_way.find((cut) => cut.includes(one) && cut.includes(other))?.[1];
    if (isCut(picture, one, other) && !deaf) sheet.track(a, b, strokeOf(STROKES.cutLink), 'bad');
    else sheet.track(a, b, working);
    if (deaf) sheet.cross(between(a, b, deaf === one ? 0.15 : 0.85), 3);
  }
  if (state.outline.controls.cut) for (const [one, other] of links) drawLinkButton(pane, layout, one, other);
}

function drawServer({ sheet, state }: Pane, server: Server, name: string, { radius, at }: Layout): void {
  const { id, role, term, timer, votes } = server;
  const [x, y] = at(id);
  const size = radius < 17 || name.length > 2 ? SMALL_SIZE : NAME_SIZE;
  const { hidden } = state.outline;
  const leads = role === 'leader' && !hidden.leader;
  const rim = rimOf(role, !votes);
  sheet.dot([x, y], radius, {
    ...(role ? fillOf(term, leads) : { fill: 'none' }),
    ...(rim && strokeOf(rim, role ? termColour(term) : undefined)),
  });
  if (role) sheet.stripes(term, around([x, y], 2 * radius), leads, true);
  const showsTerm = role && !hidden.terms;
  sheet.text(name, [x, showsTerm ? y - 5 : y], size, role ? 'ink' : 'soft', inkOn(leads));
  if (showsTerm) sheet.text(String(term), [x, y + size - 5], TEXT_PX_MIN, 'ink', inkOn(leads));
  // Beside a wall, only a timer that heartbeats no longer reset is of interest.
  if (
    timer &&
    countsItself(server) &&
    (state.moment.wall === null || state.moment.at_us - timer.started_us > SILENCE_US)
  ) {
    const left = clamp((timer.deadline_us - state.moment.at_us) / (timer.deadline_us - timer.started_us || 1), 0, 1);
    const length = 2 * Math.PI * (radius + TIMER_GAP);
    sheet.dot([x, y], radius + TIMER_GAP, {
      fill: 'none',
      ...strokeOf(STROKES.timer),
      'stroke-dasharray': `${round(left * length)} ${round(length)}`,
      transform: `rotate(-90 ${round(x)} ${round(y)})`,
    });
  }
  if (leads) sheet.crown([x, y - radius - 3], radius < 17 ? 0.8 : 1);
  sheet.taken.push(around([x, y], 2 * radius + (timer ? 2 * TIMER_GAP : 0)));
  sheet.servers.set(id, around([x, y], 2 * radius + 8));
}

/** Places that are clearly this server's: on its outer sides, and below it. A row has no outer side. */
function spotsAround({ box, state }: Pane, { radius, at }: Layout, server: number): Spot[] {
  const [x, y] = at(server);
  const below: Spot = [x, y + radius + 15];
  const offCentre = x - box.x - box.width / 2;
  const right: Spot[] = offCentre > -1 ? [[x + radius + 10, y, 0]] : [];
  const left: Spot[] = offCentre < 1 ? [[x - radius - 10, y, 1]] : [];
  return state.moment.wall === null ? [...right, ...left, below] : [below];
}

/** A name that is too long for its server stands beside it, above its last entry. */
function drawLongNames(pane: Pane, written: readonly string[], layout: Layout): void {
  for (const [at, { id }] of pane.picture.servers.entries()) {
    const name = nameOf(pane.state.outline, id);
    const beside = spotsAround(pane, layout, id);
    const above = beside.slice(0, -1).map(([x, y, anchor = 0]): Spot => [x, y - 17, anchor]);
    const [x, y] = layout.at(id);
    // If the name is too wide for the side, it reaches over its server, and so still stays outside the ring.
    const width = pane.sheet.measure(name, SMALL_SIZE);
    const overhanging = above.map(([side, , anchor = 0]): Spot => {
      const left = clamp(side - anchor * width, pane.box.x + 1, pane.box.x + pane.box.width - width - 1);
      return [left, y - layout.radius - 9, 0];
    });
    const spots: Spot[] = [...above, ...overhanging, [x, y - layout.radius - 13], ...beside.reverse()];
    if (name !== written[at]) pane.sheet.label({ forms: [name], tone: 'ink' }, spots, pane.box, SMALL_SIZE);
  }
}

/** Draws all of these entries or none: a server without room for its entry would seem to lack it. */
function drawAllOrNone(pane: Pane, layout: Layout, entries: readonly LastEntry[]): boolean {
  const { sheet, box } = pane;
  const undo = sheet.mark();
  for (const entry of entries) {
    const width = entryWidth(pane, entry);
    const boxAt = ([x, y, anchor = 0.5]: Spot): Box => around([x + width * (0.5 - anchor), y], width, 17);
    const places = spotsAround(pane, layout, entry.id).map(boxAt);
    const free = places.find((place) => sheet.isFree(place, box));
    if (!free) {
      undo();
      return false;
    }
    sheet.cell(free, entry.cell, { ...entry, size: SMALL_SIZE, gap: 0 });
  }
  return true;
}

/** As in the view `logs`, entries show their terms if their values do not fit. */
function drawLastEntries(pane: Pane, layout: Layout): void {
  const entries = lastEntries(pane);
  if (drawAllOrNone(pane, layout, entries)) return;
  pane.sheet.omissions += 1;
  const terms = entries.map((entry) => ({ ...entry, text: String(entry.cell.term), tag: '' }));
  if (!pane.state.outline.hidden.terms) drawAllOrNone(pane, layout, terms);
}

function drawStatus(pane: Pane, server: Server, layout: Layout): void {
  const { id, role, term, voted_for } = server;
  const { sheet, box, texts, state, picture } = pane;
  const [x, y] = layout.at(id);
  const isRing = state.moment.wall === null;
  const isLeft = x < box.x + box.width / 2;
  const belowOutside: Spot = [x + (isLeft ? 14 : -14), y + layout.radius + 15, Number(isLeft)];
  const last: Spot = id === 1 ? [x - layout.radius - 10, y, 1] : belowOutside;
  const spots = [...spotsAround(pane, layout, id), ...(isRing ? [last] : [])];
  const facts = factsOf(state.outline, picture, server, texts);
  // Two lines need more distance.
  if (facts[0]) spots.push([x, y + layout.radius + 20]);
  // Below a server of the upper half, "crashed" could be the next one's.
  if (!role && isRing && y < box.y + box.height / 2) spots.splice(1, 0, [x, y - layout.radius - 10]);
  const say = (own: readonly string[]): void => {
    const forms = joinedForms([own, ...facts], texts, true);
    if (isRing && forms.length > 0 && !sheet.aside({ forms, tone: 'soft' }, spots, box)) sheet.omissions += 1;
  };
  const candidates = picture.servers.filter((other) => other.role === 'candidate' && other.term === term);
  const hasVotes = picture.turns.some(({ content }) => content?.kind === 'granted');
  // Hidden terms are all equal, so a vote for anybody else may belong to an earlier election.
  const isContested = candidates.some((other) => !state.outline.hidden.terms || other.id === voted_for);
  if (!role)
    sheet.label(
      { forms: joinedForms([downForms(state.outline, id, texts), ...facts], texts, isRing), tone: 'soft' },
      spots,
      box,
    );
  // By hand, an election takes several panels, and each server shows its term in all of them.
  else if (role !== 'follower' && state.outline.is_by_hand)
    say([roleName(state.outline, id, role, texts)].filter(Boolean));
  else if (role === 'leader') say(state.outline.hidden.terms || facts[0] ? [] : [texts.term(term)]);
  else if (role !== 'follower') say(candidateForms(state.outline, server, texts));
  else if ((isContested || hasVotes) && voted_for) say(texts.votedFor(nameOf(state.outline, voted_for)));
  else say([]);
}

function drawMessages(pane: Pane, layout: Layout): void {
  const { sheet, box, picture, state, texts } = pane;
  const named = new Set<string>();
  for (const arrow of picture.arrows.filter(({ from, to }) => from > 0 && picture.servers[to - 1]?.role)) {
    const { at_us } = state.moment;
    // A held message rests where it is.
    const sentUs = arrow.sent_us + (arrow.held_us ? (arrow.released_us ?? at_us) - arrow.held_us : 0);
    const part = clamp((at_us - sentUs) / (arrow.arrives_us - sentUs || 1), 0, 1);
    const [from, to] = way(layout, arrow.from, arrow.to);
    const radius = arrow.kind.startsWith('heartbeat')
      ? 3
      : ['vote', 'pre_vote', 'ack', 'refusal'].includes(arrow.kind)
        ? 5
        : 7;
    if (arrow.kind === 'refusal') sheet.dot(between(from, to, part), radius, {}, 'bad');
    else sheet.dot(between(from, to, part), radius, { fill: termColour(arrow.term) });
    // Heartbeats and empty entries are too frequent to be named.
    const isQuiet = /heartbeat|check|append/.test(arrow.kind);
    const text = arrow.text ? cellText(state.outline, arrow) : !isQuiet && messageForms(state.outline, arrow, texts)[0];
    if (!text || named.has(text)) continue;
    // At the middle of the link or at the sender, since a moving label is hard to read.
    const [x, y] = between(from, to, 0.5);
    const spots: Spot[] = [
      [x, y + 19],
      [x - 16, y - 8, 1],
      [x + 16, y - 8, 0],
      ...spotsAround(pane, layout, arrow.from),
    ];
    if (sheet.aside({ forms: [text], tone: 'soft' }, spots, box)) named.add(text);
  }
}

/** Draws the client of a figure by hand in a corner, and returns the point from which its arrows leave. */
function drawClient({ sheet, box, texts }: Pane, { at }: Layout, server: number): Point {
  const [middle, width] = [box.x + box.width / 2, sheet.measure(texts.client, SMALL_SIZE) + 10];
  const side = at(server)[0] > middle + 1 ? 1 : -1;
  const centre: Point = [middle + side * Math.min(box.width / 2 - width / 2 - 2, 170), box.y + 12];
  sheet.add('rect', { ...around(centre, width, 20), rx: 4, fill: 'none', stroke: 'currentColor' }, 'soft');
  sheet.text(texts.client, centre, SMALL_SIZE);
  return centre;
}

/** The arrows of a step by hand, each on the right of its link. */
function drawTurns(pane: Pane, layout: Layout): void {
  const { sheet, picture } = pane;
  const withClient = picture.turns.map(({ from, to }) => [from, ...to]).find((ends) => ends.includes(0));
  const client = withClient && drawClient(pane, layout, Math.max(...withClient));
  const at = (id: number): Point => (client && id === 0 ? client : layout.at(id));
  for (const [order, { from, to, lost, content }] of picture.turns.entries()) {
    if (!content) continue;
    for (const id of to) {
      const [tail, head] = way({ ...layout, at }, from, id);
      const earlier = picture.turns.slice(0, order).filter((turn) => turn.from === from && turn.to.includes(id)).length;
      const scale =
        (ARROW_SHIFT * (1 + 2 * Math.min(earlier, 2))) / (Math.hypot(head[0] - tail[0], head[1] - tail[1]) || 1);
      const shifted = ([x, y]: Point): Point => [x - (head[1] - tail[1]) * scale, y + (head[0] - tail[0]) * scale];
      const isLost = lost.includes(id);
      sheet.arrow(shifted(tail), shifted(between(tail, head, isLost ? 0.7 : 1)), toneOf(content), isLost);
    }
  }
}

/** Each marked server gets the numbers of its marks, whose words stand under the drawing. */
function drawMarkNumbers(pane: Pane, layout: Layout): void {
  const { sheet, box, state, picture } = pane;
  for (const { id } of picture.servers) {
    const numbers = numberedMarks(state).flatMap(([number, { servers }]) => (servers.includes(id) ? number : []));
    const [[x, y], reach] = [layout.at(id), layout.radius + 9];
    const corners = [-1, 1].flatMap((down): Spot[] => [
      [x - reach, y + 18 * down, 1],
      [x + reach, y + 18 * down, 0],
    ]);
    if (numbers[0])
      sheet.label({ forms: [numbers.join('')], tone: 'ink' }, [...spotsAround(pane, layout, id), ...corners], box);
  }
}

function drawWall({ sheet, box, picture, texts }: Pane, { at }: Layout, wall: number): void {
  const count = picture.servers.length;
  const [x, y] = [at(wall + 0.5)[0], box.y + box.height - HANDLE_RADIUS - 2];
  const stroke = { fill: 'none', stroke: 'currentColor', 'stroke-width': 2 };
  sheet.line([x, box.y + 4], [x, y - HANDLE_RADIUS - 1], { 'stroke-width': 4 }, 'bad');
  sheet.dot([x, y], HANDLE_RADIUS, stroke, 'bad');
  const arrows = `M${round(x - 7)} ${round(y)}h14m-3-3l3 3l-3 3m-8-6l-3 3l3 3`;
  sheet.add('path', { d: arrows, ...stroke, 'stroke-width': 1.5, 'stroke-linecap': 'round' }, 'bad');
  sheet.taken.push(around([x, y], 2 * HANDLE_RADIUS), { ...box, x: x - 1, width: 2 });
  sheet.wall = { handle: [x, y], from: at(0.5)[0], to: at(count + 0.5)[0] };
  for (const [isRight, side] of picture.sides.entries()) {
    if (wall === (isRight ? count : 0)) continue;
    const middle = at(isRight ? (wall + 1 + count) / 2 : (wall + 1) / 2)[0];
    const beside: Spot = isRight ? [x + HANDLE_RADIUS + 7, y, 0] : [x - HANDLE_RADIUS - 7, y, 1];
    sheet.label(sideSaying(side, count, texts), [[middle, y], beside], box, NAME_SIZE);
  }
}

/** Returns its height. */
export function drawCluster(pane: Pane): number {
  const { box, state } = pane;
  const { wall } = pane.state.moment;
  const { servers } = pane.picture;
  const layout = wall === null ? ring(pane) : row(pane);
  if (wall === null) drawLinks(pane, layout);
  const names = namesWithin(pane, 2 * layout.radius + 2, SMALL_SIZE);
  for (const [at, server] of servers.entries()) drawServer(pane, server, names[at] ?? '', layout);
  if (wall !== null) drawWall(pane, layout, wall);
  drawTurns(pane, layout);
  drawLongNames(pane, names, layout);
  drawLastEntries(pane, layout);
  for (const server of servers) drawStatus(pane, server, layout);
  if (!hasLogsBelow(state.outline)) drawMarkNumbers(pane, layout);
  if (wall === null) drawMessages(pane, layout);
  return (
    box.height +
    (hasLogsBelow(state.outline) ? drawLogsWithNotes({ ...pane, box: { ...box, y: box.y + box.height } }) : 0)
  );
}
