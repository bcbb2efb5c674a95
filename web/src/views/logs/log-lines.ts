/** The lines with the servers' logs, and with the entries that they have just lost. */

import type { Point } from '../../engine-data';
import { LOGS } from '../../i18n/en/logs';
import { PARTITION } from '../../i18n/en/partition';
import { WORDS } from '../../i18n/format';
import type { ServerItem } from '../../stage/scene';
import { isSame } from './entry';
import { leads, type Logs, type Progress } from './logs';
import { joined, NOTHING, pointedTone, type Sheet, words } from './sheet';
import { font, type Sizes } from './sizes';
import type { Cell, CellMark, Column, Content, Line, TableOptions } from './types';

/** Servers with equal logs. The first stands for all. */
type Equals = [ServerItem, ...ServerItem[]];

const membershipWord = (membership: ServerItem['membership']): string =>
  membership === 'learner' ? WORDS.marks.learner : membership === 'none' ? WORDS.outside : '';

function roleOf({ up, paused, role, membership }: Pick<ServerItem, 'up' | 'paused' | 'role' | 'membership'>): string {
  if (!up) return LOGS.row.crashed;
  if (paused) return LOGS.row.paused;
  if (role === 'leader') return LOGS.row.roles.leader;
  // A removed server that asks for votes is still outside.
  return membershipWord(membership) || (role === 'follower' ? '' : LOGS.row.roles[role]);
}

/** Such as "S1–3, 5", and more briefly "S1–3,5". */
function rangeTexts(ids: readonly number[]): string[] {
  const starts = ids.filter((id) => !ids.includes(id - 1));
  const ends = ids.filter((id) => !ids.includes(id + 1));
  const ranges = starts.map((start, at) => (start === ends[at] ? start : `${start}–${ends[at]}`));
  return [', ', ','].map((comma) => `S${ranges.join(comma)}`);
}

/** Nothing else in the table says that a server does not vote or has crashed, so the names get the room for that word. */
export function namesWidth({ servers }: Logs, { names, text, small }: Sizes, options: TableOptions): number {
  const { measure, isStep } = options;
  const widths = servers.map(({ id, up, membership }) => {
    // A step keeps the room for a crash, so that no column moves.
    const word = membershipWord(membership) || (isStep || !up ? LOGS.row.crashed : '');
    return word ? measure(`S${id}`, font(text, 700)) + measure(word, font(small)) + text * (isStep ? 1 : 2 / 3) : 0;
  });
  return Math.ceil(Math.max(names, ...widths));
}

const namesServer = (point: Point, id: number): boolean => 'server' in point && (point.server ?? id) === id;

export const selectedLeader = ({ logs, options }: Sheet): ServerItem | undefined =>
  logs.servers.find((server) => leads(server) && options.selected?.has(server.id));

/** What the selected leader knows of all these servers alike, or else the newest leader of their part. */
function sharedProgress(sheet: Sheet, equals: Equals): Progress | undefined {
  const { logs } = sheet;
  const neighbours = logs.parts.find(({ servers }) => servers.includes(equals[0]))?.servers ?? [];
  const [newest] = neighbours.filter(leads).sort((a, b) => b.term - a.term);
  const leader = selectedLeader(sheet) ?? newest ?? logs.scene.leader();
  const [first, ...others] = equals.map((server) => logs.progressOf(server, leader));
  return others.every((other) => other?.match === first?.match && other?.next === first?.next) ? first : undefined;
}

/** Servers share a row if everything in it would be the same. One that is singled out keeps its own. */
function likeness(sheet: Sheet, server: ServerItem): string {
  const { logs, options, columns } = sheet;
  const { id, lastIndex, snapshotIndex, entryTerms, tailCount } = server;
  const isPointed = options.pointed?.some(({ point }) => 'server' in point && point.server === id);
  const isSingledOut =
    leads(server) || isPointed || options.selected?.has(id) || options.evidence?.servers.includes(id);
  if (isSingledOut || !sheet.sizes.mergesRows) return String(id);
  const entries = columns.flatMap(({ index }) => [logs.entryAt(server, index), logs.lostAt(server, index)]);
  const looks = entries.map(
    (entry) => entry && [entry.state.term, entry.state.command, entry.isKnown, entry.isCommitted, entry.isUnsaved],
  );
  // A narrow table has no space for the word "candidate".
  const role = roleOf(sheet.sizes.isWide ? server : { ...server, role: 'follower' });
  return JSON.stringify([role, lastIndex, entryTerms[tailCount - 1], snapshotIndex, looks]);
}

function marksAt({ logs, options }: Sheet, server: ServerItem, index: number, progress?: Progress): CellMark[] {
  const { entry: chosen, evidence } = options;
  const term = logs.entryAt(server, index)?.state.term;
  const marks: CellMark[] = [];
  if (index === server.commitIndex) marks.push('at-commit');
  if (index === server.lastApplied) marks.push('at-applied');
  if (index === progress?.match) marks.push('at-match');
  if (index === progress?.next) marks.push('at-next');
  if (term ? isSame(chosen, index, term) : chosen?.index === index && index <= server.snapshotIndex)
    marks.push('chosen');
  if (evidence?.indexes.includes(index) && evidence.servers.includes(server.id)) marks.push('broken');
  return marks;
}

function cellsOf(sheet: Sheet, equals: Equals, progress: Progress | undefined): Cell[] {
  const { logs, options, columns } = sheet;
  const [server] = equals;
  const { id, lastIndex, snapshotIndex: upTo } = server;
  const arriving = lastIndex < logs.last ? equals.map((one) => logs.arrivingAt(one)) : [[]];
  const isArriving = (index: number): boolean =>
    arriving.every((ranges) => ranges.some(({ first, last }) => first <= index && index <= last));
  const contentAt = ({ index, width }: Column): Content => {
    const entry = logs.entryAt(server, index);
    if (!entry) return isArriving(index) ? words(sheet, [LOGS.inFlight, '→'], width) : NOTHING;
    const isCommitted = entry.isCommitted && !options.hidesVerdicts;
    // A step can end in the millisecond that a healthy disk needs, and is not about that.
    const isUnsaved = entry.isUnsaved && (!options.isStep || server.ails !== 0);
    return { kind: 'entry', entry: { ...entry, isCommitted, isUnsaved } };
  };
  const isMeant = (point: Point, index: number): boolean => {
    if (point.kind === 'commit') return namesServer(point, id) && index === server.commitIndex;
    return 'index' in point && point.index === index && (point.kind === 'index' || namesServer(point, id));
  };
  const cells = columns.map((column): Cell => {
    const { index } = column;
    const pointed = pointedTone(sheet, (point) => index <= lastIndex && isMeant(point, index));
    return { ...column, content: contentAt(column), marks: marksAt(sheet, server, index, progress), pointed };
  });
  const snapshot = (width: number): Content => {
    const text = [LOGS.snapshotUpTo(upTo), LOGS.snapshot].find(
      (it) => options.measure(it, font(sheet.sizes.small)) + 4 < width,
    );
    return { kind: 'snapshot', text: text ?? '…', upTo };
  };
  const withSnapshot = joined(cells, ({ index }) => index <= upTo, snapshot);
  if (lastIndex === 0 || columns.some(({ index }) => index === lastIndex)) return withSnapshot;
  const ending = (width: number): Content => words(sheet, [LOGS.endsAt(lastIndex), `‹ ${lastIndex}`], width);
  return joined(withSnapshot, ({ index }) => index > lastIndex, ending);
}

function linesOfEquals(sheet: Sheet, equals: Equals): Line[] {
  const { logs, sizes, options, columns } = sheet;
  const [server] = equals;
  const servers = equals.map(({ id }) => id);
  const progress = sharedProgress(sheet, equals);
  const fits = (text: string): boolean => options.measure(text, font(sizes.text, 700)) < sizes.names - sizes.text / 3;
  const log: Line = {
    kind: 'log',
    servers,
    name: rangeTexts(servers).find(fits) ?? PARTITION.servers(servers.length),
    role: equals.every((other) => roleOf(other) === roleOf(server)) ? roleOf(server) : '',
    term: options.namesLeaderTerm && leads(server) ? server.term : undefined,
    leads: leads(server),
    progress,
    pointed: pointedTone(sheet, (point) => point.kind === 'server' && namesServer(point, server.id)),
    cells: cellsOf(sheet, equals, progress),
  };
  const lost = columns.map((column): Cell => {
    const entry = logs.lostAt(server, column.index);
    const hasNext = logs.lostAt(server, column.index + 1) !== undefined;
    return { ...column, content: entry ? { kind: 'lost', entry, hasNext } : NOTHING };
  });
  const hasLost = !options.hidesLost && lost.some(({ content }) => content !== NOTHING);
  return hasLost ? [log, { kind: 'lost', servers, name: LOGS.lost, cells: lost }] : [log];
}

export function logLines(sheet: Sheet, servers: readonly ServerItem[]): Line[] {
  const rows = new Map<string, Equals>();
  for (const server of servers) {
    const key = likeness(sheet, server);
    const equals = rows.get(key);
    if (equals) equals.push(server);
    else rows.set(key, [server]);
  }
  return [...rows.values()].flatMap((equals) => linesOfEquals(sheet, equals));
}
