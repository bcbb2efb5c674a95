/** The view `logs`: one row of entries per server, as in Figures 6 to 8 of the paper. */

import { STROKES } from '../../ui/look';
import { TEXT_PX_MIN } from '../../ui/theme';
import type { Cell, Picture, Server } from '../data';
import { factsOf, isCut, joinedForms } from '../standing';
import {
  type Saying,
  candidateForms,
  cellText,
  downForms,
  isConfiguration,
  membersText,
  partsText,
  progressForms,
  snapshotForms,
} from '../words';
import { type Box, NAME_SIZE, type Pane, SMALL_SIZE, type Spot, clamp, rowNames, strokeOf, tagWidth } from './sheet';

const HEADER_HEIGHT = 19;
/** For a snapshot's term and the word before its state. */
const SNAPSHOT_ROOM = 88;
const VOTERS_ROOM = 64;
const PITCH = { min: 20, tight: 24, usual: 48, sharedMax: 56 };
/** The room after the longest log, for a server's status. */
const STATUS_ROOM = { min: 56, usual: 100, progress: 190 };

/** The least height of a row with two lines of text. */
const TWO_LINES = 26;

/** Ever narrower configurations: with commas, without, in tight columns, without braces, on two lines. */
const [COMMAS, PLAIN, TIGHT, BARE, WRAPPED] = [0, 1, 2, 3, 4];

interface Grid {
  readonly density: number;
  /** The x of the servers' names, and of the first entry. The voters stand between them. */
  readonly start: number;
  readonly left: number;
  /** Of a column of short values. */
  readonly pitch: number;
  /** Whether every column is as wide as it needs. */
  readonly isRoomy: boolean;
  /** The first index that is drawn. */
  readonly first: number;
  readonly last: number;
  readonly xOf: (index: number) => number;
}

const lastIndex = ({ log, snapshot }: Server): number => log.at(-1)?.index ?? snapshot;
const lastPlace = (server: Server): number => Math.max(lastIndex(server), server.next_index ?? 0);

function denseText({ state }: Pane, members: string, density: number): string {
  const text = density === WRAPPED ? members.replace(/[+(]/, '\n$&') : members;
  const written = membersText(state.outline, text, density === COMMAS ? ',' : '');
  return density < BARE ? written : written.replace(/[{}]/g, '');
}

function gridOf(pane: Pane, nameRoom: number, density: number): Grid {
  const { sheet, box, state } = pane;
  const { outline } = state;
  // Both runs of a comparison get the same grid.
  const present = state.moment.pictures.flatMap((picture) => picture.servers);
  const servers = [...present, ...state.ahead.flatMap((picture) => picture.servers)];
  const last = Math.max(0, ...present.map(lastPlace));
  const cells = servers.flatMap(({ log }) => log);
  const isTight = density >= TIGHT;
  const pitchOf = (cell: Cell): number => {
    const hasMembers = isConfiguration(cell.text);
    const text = hasMembers ? denseText(pane, cell.text, density) : cellText(outline, cell, outline.shows_terms);
    // In a tight column, only the colour tells the term of a configuration.
    return isTight ? sheet.measure(text, SMALL_SIZE) + (hasMembers ? 8 : 15) : sheet.measure(text, NAME_SIZE) + 22;
  };
  const wanted = isTight
    ? PITCH.tight
    : Math.max(PITCH.usual, ...cells.map(pitchOf).filter((pitch) => pitch <= PITCH.sharedMax));
  const voterWidths = servers.map(({ voters }) => sheet.measure(denseText(pane, voters, density), SMALL_SIZE) + 8);
  const before = nameRoom + (outline.shows_voters ? Math.max(isTight ? 0 : VOTERS_ROOM, ...voterWidths) : 0);
  const room = box.width - before - (outline.shows_voters && !isTight ? STATUS_ROOM.usual : STATUS_ROOM.min);
  const most = Math.max(last, state.outline.columns + Number(state.outline.shows_next_index));
  // The last column may take a little of the status' room.
  const columns = clamp(most, 1, Math.min(24, Math.round(room / PITCH.min)));
  const first = Math.max(1, last - columns + 1);

  // Only its own column widens for a long entry. A snapshot's state widens the columns that it covers.
  const needs = Array.from({ length: columns }, (_, at) => {
    const own = cells.filter(({ index }) => index === first + at);
    const covering = servers.filter(({ snapshot }) => snapshot >= first + at);
    const shareOf = ({ snapshot, snapshot_state }: Server): number =>
      (sheet.measure(snapshot_state.join(' '), SMALL_SIZE) + (isTight ? PITCH.min : SNAPSHOT_ROOM)) / snapshot;
    return Math.max(wanted, ...own.map(pitchOf), ...covering.map(shareOf));
  });
  const needOf = (count: number): number => needs.slice(0, count).reduce((sum, need) => sum + need, 0);
  // Where room is short, every column gives up the same part of what it needs beyond the least.
  const part = clamp((room - columns * PITCH.min) / (needOf(columns) - columns * PITCH.min), 0, 1);
  const granted = (need: number, count: number): number => part * need + (1 - part) * count * PITCH.min;
  const statusRoom = state.outline.shows_next_index ? STATUS_ROOM.progress : STATUS_ROOM.usual;
  const spare = box.width - before - granted(needOf(columns), columns) - statusRoom;
  const start = box.x + Math.max(0, spare / 2);
  const left = start + before;
  const xOf = (index: number): number => left + granted(needOf(index - first), index - first);
  return { density, start, left, pitch: granted(wanted, 1), isRoomy: part === 1, first, last, xOf };
}

/** The most legible grid that has room. */
function bestGrid(pane: Pane, nameRoom: number, mayWrap: boolean): Grid {
  const densest = pane.state.outline.shows_voters ? BARE + Number(mayWrap) : PLAIN;
  let grid = gridOf(pane, nameRoom, COMMAS);
  while (!grid.isRoomy && grid.density < densest) grid = gridOf(pane, nameRoom, grid.density + 1);
  return grid;
}

/** The servers after whose row a line can be drawn that no message crosses. */
function wallsOf(picture: Picture): number[] {
  const ids = picture.servers.map(({ id }) => id);
  const isWall = (last: number): boolean =>
    ids.slice(0, last).every((one) => ids.slice(last).every((other) => isCut(picture, one, other)));
  return picture.one_way.length > 0 ? [] : ids.slice(0, -1).filter(isWall);
}

/** The cut links of a server that neither a wall nor another row tells. */
function cutForms({ texts, state, picture }: Pane, { id, role, cut_off }: Server, walls?: number[]): readonly string[] {
  const { servers } = picture;
  // Where every link is cut, the followers' rows say so.
  if (role === 'leader' && servers.every((one) => one.cut_off && one.role && !one.next_index)) return [];
  if (cut_off) return texts.cutOff;
  // A link is named at the end that has more cuts, which in a partition is the smaller side.
  const rank = (server: number): number => picture.cuts.filter((cut) => cut.includes(server)).length - server / 10;
  const isBeside = (other: number): boolean | undefined =>
    walls?.every((wall) => wall < Math.min(id, other) || wall >= Math.max(id, other));
  const others = servers
    .filter((one) => !one.cut_off && isCut(picture, id, one.id) && isBeside(one.id))
    .map((one) => [one.id]);
  return others.flat().some((other) => rank(other) < rank(id))
    ? texts.cutFrom(partsText(state.outline, others, texts), membersText(state.outline, others.join('')))
    : [];
}

/** A log that ends before the first column would look empty. */
function endForms({ texts, state }: Pane, server: Server, first: number): readonly string[] {
  const end = lastIndex(server);
  return end > 0 && end < first && !state.outline.hidden.logs ? [texts.sentence.ends(end)] : [];
}

function statusOf(
  pane: Pane,
  server: Server,
  end: readonly string[],
  cuts: readonly string[],
  mayWrap: boolean,
): Saying {
  const { texts, state, picture } = pane;
  const { outline } = state;
  const { id, role, term, next_index } = server;
  const say = (forms: readonly string[]): Saying => ({
    forms: joinedForms([end, forms, ...factsOf(outline, picture, server, texts), role ? cuts : []], texts, mayWrap),
    tone: server.could_overwrite ? 'bad' : 'soft',
  });
  if (server.could_overwrite) return say([...texts.couldWin(!role), ...(role ? [] : texts.crashed)]);
  if (!role) return say(downForms(outline, id, texts));
  if (role === 'leader') return say(outline.hidden.leader ? [] : texts.leads(term).slice(Number(outline.hidden.terms)));
  if (next_index) return { forms: joinedForms([end, progressForms(server)], texts, false), tone: 'soft' };
  return say(role === 'follower' ? [] : candidateForms(outline, server, texts));
}

/** A grey block with the state. Its small term is that of the last entry which it covers. */
function drawSnapshot({ sheet, state, texts }: Pane, server: Server, box: Box): void {
  const tag = state.outline.hidden.terms ? '' : String(server.snapshot_term);
  sheet.add('rect', { ...box, rx: 4, opacity: 0.14 });
  if (tag) sheet.text(tag, [box.x + 1.4, box.y + 7, 0], TEXT_PX_MIN);
  const middle: Spot = [box.x + (box.width + tagWidth(tag)) / 2, box.y + box.height / 2];
  sheet.label({ forms: snapshotForms(state.outline, server, texts), tone: 'ink' }, [middle], box, SMALL_SIZE);
  sheet.taken.push(box);
}

export function drawLogs(pane: Pane): void {
  const { sheet, box, picture, state, texts } = pane;
  const { names, room: nameRoom } = rowNames(pane);
  const rowPitch = Math.min(28, (box.height - HEADER_HEIGHT) / picture.servers.length);
  const mayWrap = rowPitch >= TWO_LINES;
  const grid = bestGrid(pane, nameRoom, mayWrap);
  const { density, start, left, pitch, first, last, xOf } = grid;
  const isRoomy = grid.isRoomy && density < TIGHT;
  const [gap, height] = [pitch > 30 ? 5 : 3.5, rowPitch - (rowPitch > 22 && density < WRAPPED ? 5 : 3)];
  const size = height < 20 || !isRoomy ? SMALL_SIZE : NAME_SIZE;
  const widthOf = (index: number): number => xOf(index + 1) - xOf(index) - gap;
  const { hidden, shows_terms, shows_voters } = state.outline;
  const fits = (text: string, tag: string, width: number): boolean =>
    sheet.measure(text, size) + tagWidth(tag) <= width - 1;
  const tagOf = ({ term }: Cell): string => (hidden.terms ? '' : String(term));
  // A value without room gives way to its term, in all cells alike.
  const cells = state.moment.pictures.flatMap(({ servers }) => servers.flatMap(({ log }) => log));
  const values = cells.filter(({ index, text }) => index >= first && !isConfiguration(text));
  const showsTerms =
    shows_terms || values.some((cell) => !fits(cellText(state.outline, cell), tagOf(cell), widthOf(cell.index)));
  const formsOf = (cell: Cell): string[] => {
    if (isConfiguration(cell.text)) return [denseText(pane, cell.text, density), '{…}'];
    return hidden.terms ? [cell.text] : [cellText(state.outline, cell, showsTerms), String(cell.term)];
  };
  // The paper's figures of terms cut links only to decide who gets which entry. So does a design without a leader.
  const walls = hidden.leader || (shows_terms && !shows_voters) ? undefined : wallsOf(picture);

  if (showsTerms && !shows_terms) sheet.omissions += 1;
  if (first > 1) sheet.ellipsis([left - 6, box.y + 8, 1], first - 1);
  if (shows_voters)
    sheet.label(
      { forms: [texts.voters], tone: 'soft' },
      [[start + (isRoomy ? nameRoom : 1), box.y + 8, 0]],
      box,
      SMALL_SIZE,
    );
  for (let index = first; index <= last && !hidden.logs; index++)
    sheet.label(
      { forms: [String(index)], tone: 'soft' },
      [[xOf(index) + widthOf(index) / 2, box.y + 8]],
      box,
      SMALL_SIZE,
    );
  for (const [row, server] of picture.servers.entries()) {
    const y = box.y + HEADER_HEIGHT + row * rowPitch;
    const middle = y + height / 2;
    sheet.text(names[row] ?? '', [start + 1, middle, 0], size, server.role ? 'ink' : 'soft');
    if (shows_voters)
      sheet.text(denseText(pane, server.voters, density), [start + nameRoom, middle, 0], SMALL_SIZE, 'accent');
    sheet.servers.set(server.id, { x: start, y, width: nameRoom + pitch, height });
    if (server.snapshot >= first)
      drawSnapshot(pane, server, { x: left, y, width: xOf(server.snapshot + 1) - gap - left, height });
    for (const cell of server.log.filter(({ index }) => index >= first)) {
      const width = widthOf(cell.index);
      const tag = (isConfiguration(cell.text) ? isRoomy : !showsTerms) ? tagOf(cell) : '';
      const text = formsOf(cell).find((form) => fits(form, tag, width)) ?? '';
      sheet.cell({ x: xOf(cell.index), y, width, height }, cell, text, size, tag);
    }
    if (server.next_index && server.next_index >= first)
      sheet.frame({ x: xOf(server.next_index), y, width: widthOf(server.next_index), height });
    const status = statusOf(pane, server, endForms(pane, server, first), cutForms(pane, server, walls), mayWrap);
    const end = xOf(Math.max(first, lastPlace(server) + 1)) + 3;
    if (status.forms[0] && !sheet.label(status, [[end, middle, 0]], box, SMALL_SIZE)) sheet.omissions += 1;
  }
  for (const wall of walls ?? []) {
    const y = box.y + HEADER_HEIGHT + wall * rowPitch - (rowPitch - height) / 2;
    const end = 2 * box.x + box.width - start - 1;
    sheet.track([start, y], [end, y], strokeOf(STROKES.cutLink), 'bad');
    if (!picture.servers[wall]?.cut_off && !picture.servers[wall - 1]?.cut_off)
      sheet.label({ forms: texts.cut.slice(1), tone: 'bad' }, [[end, y, 1]], box, SMALL_SIZE);
  }
}
