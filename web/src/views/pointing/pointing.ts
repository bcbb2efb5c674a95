/** Marks what a lesson points at, and lets the learner pick servers, entries or indexes. */

import { html, nothing, type TemplateResult } from 'lit';
import type { UiController } from '../../controller/ui-controller';
import type { Point } from '../../engine-data';
import { POINTING } from '../../i18n/en/pointing';
import { paint } from '../../stage/paint';
import styles from '../../styles/pointing.css';
import { adopt } from '../../ui/adopt-styles';
import { localPoint } from '../../ui/local-point';
import { logRules } from './log-rules';
import { entryAt, pointingPainter } from './paint';
import { indexOf, isSamePick, type Pick, pickName, pickOf, serverOf, toggled } from './points';

/** A press counts for an entry on the stage within this distance. A longer move is a drag. */
const REACH_PX = 12;
/** The picker has buttons for the latest indexes only. The log grid has all of them. */
const BUTTONS_MAX = 24;

interface Picking {
  readonly kind: Pick['kind'];
  readonly changed: (picked: Point[]) => void;
  readonly single: boolean;
}

export class Pointing {
  /** The points and the picks together. It is a new array after each change. */
  marked: readonly Point[] = [];
  /** The cell that the log grid has yet to scroll to. */
  reveal: { row: number; index: number } | undefined;
  private points: readonly Point[] = [];
  private picked: readonly Point[] = [];
  private wrong: readonly Point[] = [];
  private picking: Picking | undefined;
  /** The server whose entries the picker lists. */
  private listed = 1;
  private pressed: PointerEvent | undefined;
  private readonly rules = new CSSStyleSheet();

  constructor(private readonly ui: UiController) {
    const root = ui.renderRoot as ShadowRoot;
    adopt(root, styles);
    root.adoptedStyleSheets = [...root.adoptedStyleSheets, this.rules];
    root.addEventListener('pointerdown', (event) => (this.pressed = event as PointerEvent));
    root.addEventListener('pointerup', (event) => this.released(event as PointerEvent));
    ui.pointing = this;
  }

  /** Replaces the points. */
  point(points: readonly Point[]): void {
    if (JSON.stringify(points) === JSON.stringify(this.points)) return;
    this.points = points;
    this.update(points.find(indexOf));
  }

  /** Starts picking, with nothing picked. With `single`, each pick replaces the previous one. */
  pick(kind: Pick['kind'], changed: Picking['changed'], single = false): void {
    this.picking = { kind, changed, single };
    this.listed = 1;
    this.ui.chooseNothing();
    this.setPicked([]);
  }

  /** Replaces the picks without reporting them. */
  setPicked(picked: readonly Point[]): void {
    this.picked = picked;
    this.update(picked.at(-1));
  }

  /** Marks these picks as wrong. */
  reject(wrong: readonly Point[]): void {
    if (JSON.stringify(wrong) === JSON.stringify(this.wrong)) return;
    this.wrong = wrong;
    this.update(undefined);
  }

  /** Ends picking, and removes the picks. */
  stopPicking(): void {
    this.picking = undefined;
    if (this.picked.length > 0) this.setPicked([]);
  }

  /** Offers a click on a server (index 0) or on a cell of its log. Returns false if it is an ordinary selection. */
  take(server: number, index: number): boolean {
    const { picking, ui } = this;
    if (!picking) return false;
    this.listed = server || this.listed;
    if (picking.kind !== 'server' && index === 0) return false;
    if (picking.kind !== 'server' && index > this.lastIndex(picking.kind)) return true;
    const pick = pickOf(picking.kind, server, index);
    const picked = (this.picked = toggled(this.picked, pick, picking.single));
    this.update(pick);
    ui.say((picked.includes(pick) ? POINTING.picked : POINTING.removed)(pickName(pick)));
    picking.changed(picked);
    return true;
  }

  /** Buttons for all that can be picked. They also reach entries for which a small stage has no room. */
  renderPicker(): TemplateResult | typeof nothing {
    if (!this.picking) return nothing;
    const { kind } = this.picking;
    const ids = this.ui.everyServer.map(({ id }) => id);
    const indexes = Array.from({ length: this.lastIndex(kind) }, (_, at) => at + 1).slice(-BUTTONS_MAX);
    const picks =
      kind === 'server'
        ? ids.map((id) => pickOf(kind, id, 0))
        : indexes.map((index) => pickOf(kind, this.listed, index));
    const button = (pick: Pick): TemplateResult =>
      html`<button type="button" aria-label=${pickName(pick)} aria-pressed=${includes(this.picked, pick)} ?data-wrong=${includes(this.wrong, pick)} @click=${() => this.take(serverOf(pick), indexOf(pick))}>${indexOf(pick) || pickName(pick)}</button>`;
    return html`<div class="picker" role="group" aria-label=${POINTING.picker}>
      ${kind === 'entry' ? html`<select aria-label=${POINTING.server} @change=${this.list}>${ids.map((id) => html`<option value=${id} .selected=${id === this.listed}>S${id}</option>`)}</select>` : nothing}
      ${kind === 'server' ? nothing : html`<span>${POINTING.index('')}</span>`} ${picks.map(button)}
      ${this.picked.length > 0 ? nothing : html`<p class="quiet">${POINTING.how}</p>`}
    </div>`;
  }

  private readonly list = (event: Event): void => {
    this.listed = Number((event.target as HTMLSelectElement).value);
    this.ui.invalidate();
  };

  private lastIndex(kind: Pick['kind']): number {
    return Math.max(
      0,
      ...this.ui.everyServer
        .filter(({ id }) => kind === 'index' || id === this.listed)
        .map(({ lastIndex }) => lastIndex),
    );
  }

  /** Handles the targets that cannot be selected otherwise: entries on the stage, and the grid's index numbers. */
  private released({ clientX, clientY, button }: PointerEvent): void {
    const { pressed, picking, ui } = this;
    if (
      !picking ||
      !pressed ||
      !ui.stage ||
      button !== 0 ||
      Math.hypot(clientX - pressed.clientX, clientY - pressed.clientY) > REACH_PX
    )
      return;
    const target = (ui.renderRoot as ShadowRoot).elementFromPoint(clientX, clientY);
    const header = target?.closest<HTMLElement>('.logs-index');
    if (header && picking.kind === 'index') this.take(0, Number(header.dataset['index']));
    const stage = target?.closest<HTMLElement>('.stage');
    if (!stage || ui.stage.withoutLogs || target?.closest('[data-control]')) return;
    const { x, y } = localPoint(stage, { clientX, clientY });
    const entry = entryAt(ui.everyServer, ui.stage.layout, x, y, REACH_PX);
    if (entry && !ui.stage.withoutLogs && ui.stage.at(x, y).kind !== 'server') this.take(entry.server, entry.index);
  }

  private update(revealed: Point | undefined): void {
    const { ui, points } = this;
    const wrong = this.picked.filter((pick) => includes(this.wrong, pick));
    const picked = this.picked.filter((pick) => !wrong.includes(pick));
    this.marked = [...points, ...this.picked];
    this.reveal = revealed ? { row: serverOf(revealed) - 1, index: indexOf(revealed) } : this.reveal;
    this.rules.replaceSync(logRules(points, 'pointer') + logRules(picked, 'ink') + logRules(wrong, 'warning'));
    // A recording has its own painter, and restores the plain one when it closes.
    if (ui.stage && !ui.recording)
      ui.stage.painter = this.marked.length > 0 ? pointingPainter(points, picked, wrong) : paint;
    ui.invalidate();
  }
}

const includes = (list: readonly Point[], pick: Point): boolean => list.some((other) => isSamePick(other, pick));

export const pointingOf = (ui: UiController): Pointing =>
  ui.pointing instanceof Pointing ? ui.pointing : new Pointing(ui);
