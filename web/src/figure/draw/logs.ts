/** The view `logs`: one row of entries per server, as in Figures 6 to 8 of the paper. */

import type { Cell, Server } from '../data';
import { type Saying, cellText, downForms, nameOf } from '../words';
import { NAME_SIZE, type Pane, SMALL_SIZE, clamp, tagWidth } from './sheet';

const NAME_ROOM = 28;
const HEADER_HEIGHT = 19;
const PITCH = { min: 20, usual: 48 };
/** The room after the longest log, for a server's status. */
const STATUS_ROOM = { min: 56, usual: 100 };

interface Grid {
  readonly left: number;
  readonly pitch: number;
  /** The first index that is drawn. */
  readonly first: number;
  readonly last: number;
}

const lastIndex = ({ log, snapshot }: Server): number => log.at(-1)?.index ?? snapshot;
const lastPlace = (server: Server): number => Math.max(lastIndex(server), server.next_index ?? 0);

function gridOf({ sheet, box, state }: Pane): Grid {
  // Both runs of a comparison get the same grid.
  const servers = state.moment.pictures.flatMap((picture) => picture.servers);
  const last = Math.max(0, ...servers.map(lastPlace));
  const texts = servers.flatMap(({ log }) => log.map((cell) => cellText(cell, state.outline.shows_terms)));
  const wanted = Math.max(PITCH.usual, ...texts.map((text) => sheet.measure(text, NAME_SIZE, false) + 22));
  const room = box.width - NAME_ROOM - STATUS_ROOM.min;
  const most = Math.max(last, state.outline.columns + Number(state.outline.shows_next_index));
  const columns = clamp(most, 1, Math.min(24, Math.floor(room / PITCH.min)));
  const pitch = Math.min(wanted, room / columns);
  const spare = box.width - NAME_ROOM - columns * pitch - STATUS_ROOM.usual;
  return { left: box.x + NAME_ROOM + Math.max(0, spare / 2), pitch, first: Math.max(1, last - columns + 1), last };
}

function statusOf({ texts, picture, state }: Pane, server: Server): Saying | undefined {
  const { id, role, term, votes, next_index } = server;
  if (server.could_overwrite) return { forms: [...texts.couldWin(!role), ...(role ? [] : texts.crashed)], tone: 'bad' };
  const cuts = picture.cuts.filter((cut) => cut.includes(id)).length;
  const isAlone = cuts > 0 && cuts === picture.servers.length - 1;
  const { hidden } = state.outline;
  if (!role) return { forms: downForms(state.outline, id, texts), tone: 'soft' };
  if (role === 'leader' && hidden.leader) return undefined;
  if (role === 'leader') {
    const leads = texts.leads(term).slice(Number(hidden.terms));
    const alone = isAlone ? leads.map((form) => form + texts.sentence.list + texts.cutOff.join()) : [];
    return { forms: [...alone, ...leads], tone: 'soft' };
  }
  if (next_index) return { forms: [`nextIndex ${next_index}`, `→ ${next_index}`], tone: 'soft' };
  const forms = role !== 'follower' ? texts.candidate : !votes ? texts.noVoter : isAlone ? texts.cutOff : undefined;
  return forms && { forms, tone: 'soft' };
}

export function drawLogs(pane: Pane): void {
  const { sheet, box, picture, state, texts } = pane;
  const { left, pitch, first, last } = gridOf(pane);
  const rowPitch = Math.min(28, (box.height - HEADER_HEIGHT) / picture.servers.length);
  const [width, height] = [pitch - (pitch > 30 ? 5 : 3.5), rowPitch - (rowPitch > 22 ? 5 : 3)];
  const size = height < 20 || width < 42 ? SMALL_SIZE : NAME_SIZE;
  const xOf = (index: number): number => left + (index - first) * pitch;
  const { hidden, shows_terms } = state.outline;
  const fits = (text: string, tag: string): boolean => sheet.measure(text, size, false) + tagWidth(tag) <= width - 1;
  const tagOf = ({ term }: Cell): string => (hidden.terms ? '' : String(term));
  // A value without room gives way to its term, in all cells alike.
  const cells = state.moment.pictures.flatMap(({ servers }) => servers.flatMap(({ log }) => log));
  const showsTerms =
    shows_terms || cells.some((cell) => !cell.text.startsWith('{') && !fits(cellText(cell, false), tagOf(cell)));
  const formsOf = (cell: Cell): string[] =>
    hidden.terms ? [cell.text] : [cellText(cell, showsTerms), cell.text.startsWith('{') ? '{…}' : String(cell.term)];

  for (let index = first; index <= last && !hidden.logs; index++)
    sheet.label({ forms: [String(index)], tone: 'soft' }, [[xOf(index) + width / 2, box.y + 8]], box, SMALL_SIZE);
  for (const [row, server] of picture.servers.entries()) {
    const y = box.y + HEADER_HEIGHT + row * rowPitch;
    const middle = y + height / 2;
    sheet.text(nameOf(server.id), [left - NAME_ROOM + 1, middle, 0], size, server.role ? 'ink' : 'soft');
    sheet.servers.set(server.id, { x: left - NAME_ROOM, y, width: NAME_ROOM + pitch, height });
    if (server.snapshot >= first) {
      const covered = { x: left, y, width: xOf(server.snapshot) + width - left, height };
      sheet.add('rect', { ...covered, rx: 4, opacity: 0.14 });
      sheet.label({ forms: [texts.snapshot], tone: 'ink' }, [[left + covered.width / 2, middle]], covered, SMALL_SIZE);
      sheet.taken.push(covered);
    }
    const shown = server.log.filter(({ index }) => index >= first);
    for (const [at, cell] of shown.entries()) {
      const tag = showsTerms || cell.term === shown[at - 1]?.term ? '' : tagOf(cell);
      const text = formsOf(cell).find((form) => fits(form, tag)) ?? '';
      sheet.cell({ x: xOf(cell.index), y, width, height }, cell, text, size, tag);
    }
    if (server.next_index && server.next_index >= first) sheet.frame({ x: xOf(server.next_index), y, width, height });
    const status = statusOf(pane, server);
    const end = xOf(Math.max(first, lastPlace(server) + 1)) + 3;
    if (status) sheet.label(status, [[end, middle, 0]], box, size - 1 < SMALL_SIZE ? SMALL_SIZE : size - 1);
  }
}
