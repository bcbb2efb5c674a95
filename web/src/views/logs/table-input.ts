/** What pointers and keys do in the table. */

import { nextWrite } from '../../controller/next-write';
import type { UiController } from '../../controller/ui-controller';
import type { Group, UserRequest } from '../../engine-data';
import { PARTITION } from '../../i18n/en/partition';
import { messageOf } from '../../stage/message-under';
import { isStuck } from '../partition/groups';
import { type Cursor, moved } from './cursor';
import type { Logs } from './logs';
import type { PartActions } from './overlay';
import { covers, linesOf, type Table } from './types';

export interface Drawn {
  readonly logs: Logs;
  readonly table: Table;
}

interface View {
  /** The table as its elements last showed it. */
  readonly described: Drawn | undefined;
  reveal(server: number, index: number): void;
}

export class TableInput implements PartActions {
  cursor: Cursor | undefined;

  constructor(
    private readonly ui: UiController,
    grid: HTMLElement,
    private readonly view: View,
  ) {
    grid.addEventListener('click', this.click);
    grid.addEventListener('keydown', this.press);
    grid.addEventListener('focus', this.enter);
    grid.addEventListener('pointerover', (event) =>
      this.light(event.pointerType === 'mouse' ? placeOf(event) : undefined),
    );
    grid.addEventListener('pointerleave', () => this.light(undefined));
  }

  write(group: Group): void {
    const { ui } = this;
    const { leader } = group;
    if (leader !== null) ui.attempt(() => ui.propose(nextWrite(ui), leader));
    else ui.tell(isStuck(group) ? PARTITION.hints.noLeader : PARTITION.hints.noLeaderYet, true);
  }

  read(request: UserRequest): void {
    this.ui.emit('readMessage', messageOf(request));
  }

  private get lines(): ReturnType<typeof linesOf> {
    return this.view.described ? linesOf(this.view.described.table) : [];
  }

  private readonly click = (event: MouseEvent): void => {
    const place = placeOf(event);
    if (!place) return;
    if (place.line < 0) return this.ui.pointing?.takeIndex(place.index);
    this.cursor = place;
    this.choose(place, event.shiftKey || event.ctrlKey || event.metaKey);
  };

  private readonly press = (event: KeyboardEvent): void => {
    const { cursor, view, lines } = this;
    if (!cursor || !view.described || event.altKey || event.metaKey) return;
    const { logs, table } = view.described;
    const extent = { lines: lines.length, first: logs.first, last: logs.last, page: table.head.cells.length };
    const next = moved(cursor, event.key, event.ctrlKey, extent);
    if (next) {
      this.cursor = next;
      view.reveal(lines[next.line]?.servers[0] ?? 0, next.index);
    } else if (event.key === 'Enter') this.choose(cursor, event.shiftKey);
    else return;
    event.preventDefault();
  };

  /** Keys begin at the end of the selected server's log. */
  private readonly enter = (): void => {
    const { lines, ui, cursor } = this;
    if (cursor && lines[cursor.line]?.cells.some((cell) => covers(cell, cursor.index))) return;
    const line = lines.findIndex(({ servers }) => servers.some((id) => ui.chosen.has(id)));
    this.cursor = { line: Math.max(0, line), index: lines[0]?.cells.at(-1)?.index ?? 0 };
    ui.invalidate();
  };

  private choose({ line, index }: Cursor, adds: boolean): void {
    const { ui } = this;
    const { kind, servers = [], cells = [] } = this.lines[line] ?? {};
    const { content, request } = cells.find((cell) => covers(cell, index)) ?? {};
    if (request) return this.read(request);
    const [server] = servers;
    if (!server || (kind === 'log' && ui.pointing?.take(server, index))) return;
    ui.choose(server, adds);
    if (content?.kind === 'entry') ui.chooseEntry({ index, term: content.entry.state.term, server });
    else ui.chooseEntry(content?.kind === 'snapshot' ? { index, term: 0, server } : null);
  }

  private light(place: Cursor | undefined): void {
    const { stage } = this.ui;
    const servers = (place && this.lines[place.line]?.servers) ?? [];
    if (!stage || stage.litRow.join() === servers.join()) return;
    stage.litRow = servers;
    this.ui.repaint();
  }
}

function placeOf({ target }: Event): Cursor | undefined {
  const numberOf = (name: string): number =>
    Number((target as Element).closest(`[data-${name}]`)?.getAttribute(`data-${name}`) ?? NaN);
  const line = numberOf('line');
  return Number.isNaN(line) ? undefined : { line, index: numberOf('index') || 0 };
}
