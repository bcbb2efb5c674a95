/** The answer for typed logs: their grid, one history, and the next election. */

import { html, nothing, type TemplateResult } from 'lit';
import type { ProseLine, RowCell, SolvedText, TypedRow } from '../../engine-data';
import { button } from '../../views/parts/button';
import { type AnswerActions, election, type Future, history, selection, verdict } from './answer-view';
import { grid, isSameCell, legend } from './grid';
import type { Field, Panel } from './panel';
import { unreadList } from './readings';
import { EMPTY_ROW, rowsText, withRow } from './rows';
import { stepTemplates } from './server/templates';
import { FRAME, SOLVER } from './texts/en';

/** Up to this width, the foot of the grid is often below the screen. */
const NARROW_PX = 560;
/** The entries of a log that a phone shows without scrolling. */
const PHONE_COLUMNS = 8;

export type Solved = Extract<SolvedText, { kind: 'solved' }>;

export class LogsPanel implements AnswerActions {
  private selected: RowCell | undefined;
  private shownStep: number | undefined;
  /** That of the logs in view, which an edit must keep. */

  constructor(
    private readonly field: Field,
    readonly play: (future?: Future) => void,
  ) {}

  render(solved: Solved): Panel {
    const steps = solved.answer.history ?? [];
    const below = html`${steps.length > 0 ? history(solved.rows, steps, this.shownStep, this) : nothing}
    ${solved.answer.winners ? election(solved) : nothing}`;
    return { verdict: verdict(solved), body: this.logs(solved), below };
  }

  /** Under a question, a bare "Possible." would read as its answer. */
  renderAmong(unread: readonly ProseLine[], solved: Solved): Panel {
    const words = FRAME.amongSentences;
    const above = html`<h2>${words.unread}</h2>${unreadList(unread)}<p class="solver-hint">${words.scope(solved.rows.length)}</p>`;
    return { ...this.render(solved), above, verdict: verdict(solved, words.verdict) };
  }

  edit(rows: readonly TypedRow[]): void {
    this.replaceText(rowsText(rows));
  }

  showStep(at: number): void {
    this.shownStep = at === this.shownStep ? undefined : at;
    this.field.redraw();
    this.field.ui.renderRoot.querySelector('.solver-grid')?.scrollIntoView({ block: 'nearest' });
  }

  showPresent(): void {
    this.shownStep = undefined;
  }

  private async revealReason(): Promise<void> {
    const { element, renderRoot } = this.field.ui;
    await element.updateComplete;
    for (const part of ['.solver-note', '.solver-grid [aria-pressed="true"]'])
      renderRoot.querySelector(part)?.scrollIntoView({ block: 'nearest' });
  }

  private replaceText(text: string): void {
    if (this.field.isAnswered) this.field.setText(text);
  }

  private logs(solved: Solved): TemplateResult {
    const { rows, answer, logs_by_term } = solved;
    const at = this.shownStep ?? -1;
    const [step, logs] = [answer.history?.[at], logs_by_term[at]];
    if (step && logs) {
      const past = rows.map(({ label }, server): TypedRow => {
        const leader = server + 1 === step.leader;
        return { ...EMPTY_ROW, label, log: logs[server] ?? [], leader, term: leader ? step.term : null };
      });
      const columns = Math.max(...rows.map(({ log }) => log?.length ?? 0));
      const back = (): void => this.showStep(at);
      return html`${grid({ rows: past, columns, isPressed: () => false, press: back })}
        <div class="solver-selection past">
          <p>${SOLVER.history.after(step.term)}</p>
          <div class="solver-buttons">${button({ part: 'present', label: SOLVER.history.present, press: back })}</div>
        </div>`;
    }
    const press = (cell: RowCell): void => {
      this.selected = isSameCell(this.selected, cell) ? undefined : cell;
      this.field.redraw();
      void this.revealReason();
    };
    const append = (server: number): void => {
      const log = rows[server - 1]?.log ?? [];
      this.selected = { server, index: log.length + 1 };
      this.edit(withRow(rows, server, { log: [...log, log.at(-1) ?? 1] }));
    };
    const isPressed = (cell: RowCell): boolean => isSameCell(this.selected, cell);
    const { selected } = this;
    const reason = html`${selection(solved, selected, this)}
    ${selected?.index === 0 ? stepTemplates(rows, selected.server, (text) => this.replaceText(text)) : nothing}`;
    const isInGrid = selected && selected.server <= rows.length && this.field.ui.element.clientWidth <= NARROW_PX;
    const noteBelow = (server: number): unknown => isInGrid && server === selected.server && reason;
    const view = { rows, answer, blamed: answer.cells, isPressed, press, append, noteBelow };
    const blamesStart = answer.cells.some(({ index }) => index > 0 && index <= PHONE_COLUMNS);
    return html`${grid({ ...view, showsEnds: !blamesStart })} ${legend(view)} ${isInGrid ? nothing : reason}`;
  }
}
