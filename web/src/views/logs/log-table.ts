/** The table of logs on the page. It is painted in the same frame as the ring, whenever something in it has changed. */

import { render } from 'lit';
import type { EntryChosen, UiController } from '../../controller/ui-controller';
import type { Session } from '../../engine/session';
import { LOGS } from '../../i18n/en/logs';
import { spokenVersion } from '../../i18n/registry';
import { measure } from '../../stage/text-width';
import styles from '../../styles/logs.css';
import { adopt } from '../../ui/adopt-styles';
import type { Colours } from '../../ui/theme';
import { arrangeTable, leastStepHeight } from './arrange';
import { carried } from './cursor';
import { Logs } from './logs';
import { gridRows, gridSurroundings } from './overlay';
import { pageOptions } from './page-options';
import { paintTable } from './paint-table';
import { IndexScroller } from './scroller';
import { Slide } from './slide';
import { type Drawn, TableInput } from './table-input';
import { linesOf, type Table, type TableOptions } from './types';

/** A mouse's scroll bars take room. It is always kept free, because the form of the table decides whether they appear. */
const SCROLL_BAR_PX = 11;

function child<Name extends keyof HTMLElementTagNameMap>(
  parent: Element,
  name: Name,
  className = '',
): HTMLElementTagNameMap[Name] {
  return parent.appendChild(Object.assign(document.createElement(name), { className }));
}

export class LogTable {
  described: Drawn | undefined;
  private readonly root = Object.assign(document.createElement('section'), { className: 'logs' });
  private readonly scrolled = child(this.root, 'div', 'logs-scroll');
  private readonly plane = child(this.scrolled, 'div');
  private readonly sheet = child(this.plane, 'div', 'logs-sheet');
  private readonly canvas = child(this.sheet, 'canvas');
  private readonly grid = child(this.sheet, 'div', 'logs-grid');
  private readonly surroundings = child(this.sheet, 'div', 'logs-parts');
  private readonly latest = child(this.root, 'button', 'logs-latest');
  private readonly scroller = new IndexScroller(this.scrolled, this.plane, () => this.ui.invalidate());
  private readonly slide = new Slide();
  private readonly sizes = new ResizeObserver(() => this.resize());
  private readonly input: TableInput;
  private room = { width: 0, height: 0 };
  private drawn: (Drawn & { readonly options: TableOptions }) | undefined;
  /** What the table was last arranged for, and what the canvas and the elements show. */
  private readonly versions = { arranged: '', table: '', painted: '', described: '' };
  private wasResized = false;
  private asked: { readonly step: object | undefined; readonly height: number } | undefined;
  private revealedEntry: EntryChosen | null = null;
  private wanted: { server: number; index: number } | undefined;

  constructor(private readonly ui: UiController) {
    const { grid, latest, scroller } = this;
    adopt(ui.renderRoot, styles);
    this.input = new TableInput(ui, grid, this);
    this.canvas.ariaHidden = 'true';
    grid.setAttribute('role', 'grid');
    grid.tabIndex = 0;
    latest.hidden = true;
    latest.addEventListener('click', () => {
      scroller.first = undefined;
      grid.focus({ preventScroll: true });
      ui.invalidate();
    });
    this.sizes.observe(this.root);
    ui.subscribe({
      runReplaced: () => (scroller.first = this.input.cursor = this.drawn = undefined),
      disposed: () => this.sizes.disconnect(),
    });
  }

  mount(place: Element | null): void {
    if (place && this.root.parentElement !== place) place.replaceChildren(this.root);
  }

  /** Scrolls to a server's row and to an index, with the next frame. Either may be 0. */
  reveal(server: number, index: number): void {
    this.wanted = { server, index };
    this.ui.invalidate();
  }

  frame(session: Session, timestamp: number, colours: Colours): void {
    const { ui, slide, versions } = this;
    if (this.room.width <= 0) return;
    const before = this.drawn?.table;
    this.scrollToWanted(session);
    const { table } = this.arrange(session);
    const wasMoving = slide.isMoving;
    slide.follow(before, table, timestamp);
    const version = [versions.table, this.room.height, colours.stage, colours.ink, devicePixelRatio].join();
    if (wasMoving || version !== versions.painted) this.paint(table, colours);
    versions.painted = version;
    if (this.wasResized) this.scrollToViolation(table);
    this.wasResized = false;
    if (slide.isMoving) queueMicrotask(() => ui.repaint());
    // During playback the elements wait for their turn, unless a visible button would be out of place.
    const buttonsOf = (one?: Table): string => JSON.stringify(one?.parts.map(({ button }) => button));
    if (!ui.playing || (table !== before && buttonsOf(table) !== buttonsOf(before))) this.describe();
  }

  /** Renews the elements over the canvas. Call it only after `frame`, while the run stands at the same moment. */
  describe(): void {
    const { ui, drawn, grid, latest, versions, input } = this;
    if (!drawn || this.room.width <= 0) return;
    const { logs, table, options } = drawn;
    if (input.cursor && this.described)
      input.cursor = carried(input.cursor, linesOf(this.described.table), linesOf(table));
    const lit = ui.stage?.litServers ?? [];
    const version = JSON.stringify([versions.arranged, input.cursor, lit]);
    if (version === versions.described) return;
    versions.described = version;
    this.described = drawn;
    render(gridRows({ logs, table, cursor: input.cursor, selected: ui.chosen, lit }), grid);
    render(gridSurroundings(table, options.write ?? '', input), this.surroundings);
    render(LOGS.latest, latest);
    this.root.ariaLabel = grid.ariaLabel = LOGS.name;
    grid.ariaColCount = String(logs.last + 1);
    if (grid.querySelector('#log-place')) grid.setAttribute('aria-activedescendant', 'log-place');
    else grid.removeAttribute('aria-activedescendant');
    latest.title = LOGS.latestAbout;
    latest.hidden = options.first === undefined;
    this.scroller.fit(logs, table);
  }

  private arrange({ cluster, generation }: Session): Drawn {
    const { ui, versions, scroller } = this;
    const asked = { ...pageOptions(ui), ...this.room };
    const moment = [generation, cluster.branch, cluster.eventCount, ui.scene.ways.join('')];
    // Lost entries go with time alone.
    const hasLost = this.drawn && linesOf(this.drawn.table).some(({ kind }) => kind === 'lost');
    const time = hasLost || !ui.playing ? ui.scene.timeUs : 0;
    const version = JSON.stringify([moment, time, asked, [...ui.chosen], scroller.first, spokenVersion()]);
    if (this.drawn?.logs.run === cluster && version === versions.arranged) return this.drawn;
    const logs = new Logs(cluster, ui.scene);
    const options = { ...asked, measure, first: scroller.firstIn(logs) };
    this.drawn = { logs, options, table: arrangeTable(logs, options) };
    if (options.isStep) this.askForRoom(leastStepHeight(logs, options));
    Object.assign(versions, { arranged: version, table: JSON.stringify(this.drawn.table), described: '' });
    return this.drawn;
  }

  /** On a phone, the lessons' picture.css lets the table grow. Within a step it never shrinks, so that the text below it does not jitter. */
  private askForRoom(height: number): void {
    const step = this.ui.scene.picture;
    this.asked = { step, height: Math.max(height, step === this.asked?.step ? (this.asked?.height ?? 0) : 0) };
    const margin = this.root.clientHeight - this.room.height;
    this.root.closest<HTMLElement>('.picture')?.style.setProperty('--table-needs', `${this.asked.height + margin}px`);
  }

  /** A violation's line takes its room from the table. The row of the server that it names stays in view, until the user selects something. */
  private scrollToViolation(table: Table): void {
    const { violation, entry, chosen } = this.ui;
    if (!violation || entry || chosen.size > 0) return;
    const [server = 0] = violation.servers;
    const line = linesOf(table).find(({ servers }) => servers.includes(server));
    if (line) this.scrolled.scrollTop = line.top + line.height - this.room.height;
  }

  /** An entry that was selected or pointed at elsewhere comes into view. */
  private scrollToWanted(session: Session): void {
    const { entry, pointing } = this.ui;
    const wanted = this.wanted ?? pointing?.reveal ?? (entry === this.revealedEntry ? undefined : entry);
    this.revealedEntry = entry;
    this.wanted = undefined;
    if (pointing) pointing.reveal = undefined;
    if (!wanted) return;
    const { logs, table } = this.arrange(session);
    this.scroller.reveal(wanted.index, logs, table);
    const line = linesOf(table).find(({ servers }) => servers.includes(wanted.server));
    if (line && table.height > this.room.height) this.scrolled.scrollTop = line.top - this.room.height / 2;
  }

  private paint(table: Table, colours: Colours): void {
    const { canvas, sheet } = this;
    const { width } = table;
    const height = Math.max(table.height, this.room.height);
    const density = devicePixelRatio || 1;
    if (canvas.width !== Math.round(width * density) || canvas.height !== Math.round(height * density)) {
      Object.assign(canvas, { width: Math.round(width * density), height: Math.round(height * density) });
    }
    Object.assign(sheet.style, { width: `${width}px`, height: `${height}px` });
    const ctx = canvas.getContext('2d', { alpha: false });
    if (!ctx) return;
    ctx.setTransform(density, 0, 0, density, 0, 0);
    ctx.fillStyle = colours.stage;
    ctx.fillRect(0, 0, width + 1, height + 1);
    paintTable(ctx, table, colours, this.slide.topOf);
  }

  private resize(): void {
    const bar = matchMedia('(pointer: coarse)').matches ? 0 : SCROLL_BAR_PX;
    this.room = { width: this.root.clientWidth - bar, height: this.root.clientHeight - Math.max(1, bar) };
    this.wasResized = true;
    this.ui.invalidate();
  }
}
