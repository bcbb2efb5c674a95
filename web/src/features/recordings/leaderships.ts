/** The leaderships of an ordinary log, above the stage: a summary, the strip, and the table with its reasons. */

import { html, nothing, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { ref } from 'lit/directives/ref.js';
import type { UiController } from '../../controller/ui-controller';
import type { Bound, ChangeReason, LeadershipRow as Row, LeadershipTable, Outage, Place } from '../../engine-data';
import { messageIn } from '../../engine/recording/log-message';
import type { RecordedRun } from '../../engine/recording/recorded-run';
import type { RecordingInfo, RecordingOptions } from '../../engine/recording/types';
import { RECORDING } from '../../i18n/en/recording';
import { serverNames, WORDS } from '../../i18n/format';
import { durationText } from '../../i18n/log-clock';
import { statedText } from '../../i18n/logged-event-text';
import { spokenVersion } from '../../i18n/registry';
import { termColour } from '../../ui/theme';
import { button } from '../../views/parts/button';
import { rowAt } from './leadership-rows';
import { LeadershipStrip } from './leadership-strip';
import { lengthText } from './length-text';
import { LOG_TABLE } from './texts/en';
import { UnusedLinesView } from './unused-lines';

const ROWS_A_PAGE = 50;

const lineTimeUs = ({ at_us, shift_us }: Place): number => at_us - shift_us;

const inferredMark = (about: string): TemplateResult =>
  html` <span class="inferred" title=${about}>${WORDS.inferred}</span>`;

export class LeadershipsView {
  private readonly rows: readonly Row[];
  /** Its widths are lengths, so it needs clocks that can be compared. */
  private readonly strip: LeadershipStrip | undefined;
  private readonly lacksClock: boolean;
  private readonly unused: UnusedLinesView;
  private readonly info: RecordingInfo;
  private readonly untimed: ReadonlySet<string>;
  private isOpen: boolean;
  private page = 0;
  /** The row of the viewed moment, and the row whose reasons are shown. */
  private current = -1;
  private asked: Row | undefined;
  private scroller: Element | undefined;

  constructor(
    private readonly ui: UiController,
    private readonly run: RecordedRun,
    private readonly leaderships: LeadershipTable,
    private readonly readAgain?: (changes: RecordingOptions) => void,
  ) {
    this.rows = leaderships.rows;
    this.info = run.info();
    this.untimed = new Set(leaderships.untimed.map(({ file, line }) => `${file}:${line}`));
    this.lacksClock = leaderships.has_unrelated_clocks || leaderships.unordered_by_clock.length > 0;
    if (!this.lacksClock && run.shifted.length === 0)
      this.strip = new LeadershipStrip(ui, run, this.rows, (row) => this.goTo(row.place));
    this.unused = new UnusedLinesView(ui, run, leaderships, {
      when: (place) => this.when(place),
      showInFile: (place) => this.showInFile(place),
    });
    this.isOpen = run.violations().length === 0 && !ui.isCompact;
  }

  /** Goes to an event, by default to what the headline is about: the last leader's row, or else the end. */
  start(event?: number): void {
    const elected = this.leaderships.ending === 'leader' ? this.rows.at(-1)?.place.position : undefined;
    this.seek(event ?? (elected !== undefined && this.isViewable(elected) ? elected : this.info.last_event));
    // The table opens at its first rows, and follows only later moves.
    if (event === undefined) this.current = rowAt(this.rows, this.run.eventCount);
  }

  /** What happened to the leader in the end. */
  headline(): TemplateResult {
    return html`<h2 class=${this.leaderships.ending === 'no_leader' ? 'bad' : ''}>${this.endingText()}</h2>`;
  }

  render(): TemplateResult {
    const words = LOG_TABLE.leaderships;
    const [above, below] = [this.unused.render('warnings'), this.unused.render('about_leaders', 'skipped')];
    if (this.rows.length === 0) return html`<div class="leaderships"><p>${this.summary()}</p>${above}${below}</div>`;
    this.follow();
    const toggle = (): void => this.change(() => (this.isOpen = !this.isOpen));
    const count = this.rows.filter(({ kind }) => kind === 'elected' || kind === 'elected_earlier').length;
    return html`<div class="leaderships" role="group" aria-label=${words.head}>
      ${above}
      <div class="leaderships-head">
        <button type="button" class="link fold" aria-expanded=${this.isOpen ? 'true' : 'false'} @click=${toggle}>${words.count(count)}</button>
        ${guard([this, spokenVersion()], () => this.summary())} ${this.strip?.legend()}
      </div>
      ${this.strip?.render()}
      ${this.isOpen ? guard([this, this.page, this.current, this.asked, spokenVersion()], () => this.table()) : nothing}
      ${below}
    </div>`;
  }

  private endingText(): string {
    const words = LOG_TABLE.leaderships;
    const { ending, only_witness } = this.leaderships;
    const last = this.rows.at(-1);
    const witness = last?.seen_by ?? only_witness;
    if (ending === 'no_leader' && witness) return words.endsWithout(witness);
    return words.endings[ending](last?.leader ?? 0);
  }

  private summary(): TemplateResult {
    const words = LOG_TABLE.leaderships;
    const { totals, ending, has_times, unordered, only_witness, has_unrelated_clocks } = this.leaderships;
    const { unordered_by_clock: byClock, one_clock } = this.leaderships;
    const { lacksClock } = this;
    const { shifted } = this.run;
    // A violation or a panic takes the headline.
    const hasHeadline = this.run.violations().length === 0 && this.info.failures.length === 0;
    const limits = [
      ...(has_times ? [] : [words.noTimes]),
      ...unordered.map((server) => (byClock.includes(server) ? words.unorderedByClock : words.unordered)(server)),
      ...(only_witness ? [words.onlyWitness(only_witness)] : []),
      ...(has_unrelated_clocks ? [words.unrelatedClocks] : []),
      ...(one_clock === 'assumed' || one_clock === 'ignored' ? [words.oneClock[one_clock]] : []),
      ...(one_clock === 'contradicted' && lacksClock ? [words.oneClock.contradicted] : []),
      ...(shifted.length > 0 ? [words.shifted(serverNames(shifted))] : []),
      ...(this.rows.slice(0, -1).some((row) => row.kind === 'unnamed_leader') ? [words.mayBeOne] : []),
    ];
    const onOneClock = (): void => this.readAgain?.({ one_clock: true });
    const notes = html`${ending === 'no_leader' && !hasHeadline ? html`<b class="bad">${this.endingText()}</b>` : nothing}
      ${limits.map((note) => html`<span>${note}</span>`)}
      ${lacksClock && one_clock === 'possible' ? button({ look: 'link', label: RECORDING.verdict.oneClock, press: onOneClock }) : nothing}`;
    const longest = totals && this.rows[totals.longest_row];
    if (!totals || !longest) return notes;
    const name = totals.is_longest_certain ? words.longest : words.maybeLongest;
    const show = (): void => {
      this.isOpen = true;
      this.goTo(longest.place);
    };
    const witness = longest.seen_by ? WORDS.sign.comma + words.seenBy(longest.seen_by) : '';
    return html`${notes} ${(totals.length ?? totals.length_max) ? html`<span>${words.changes(totals.changes, lengthText(totals))}</span>` : nothing}
      ${this.rows.some((row) => row.seen_by) ? html`<span class="quiet">${words.withoutViews}</span>` : nothing}
      ${totals.changes > 1 || longest.seen_by ? button({ look: 'link', label: name(lengthText(longest) + witness), press: show }) : nothing}
      ${ending === 'no_leader' ? html`<span class="quiet">${words.withoutEnd}</span>` : nothing}`;
  }

  private table(): TemplateResult {
    const words = LOG_TABLE.leaderships;
    const first = this.page * ROWS_A_PAGE;
    const shown = this.rows.slice(first, first + ROWS_A_PAGE);
    return html`<div class="leaderships-table scroll-signs" ${ref(this.keepScroller)}>
        <table aria-label=${words.head}>
          <thead><tr>
            <th>${this.leaderships.has_times ? words.time : words.line} <span class="quiet">${this.run.clock?.context}</span></th>
            <th>${words.term}</th><th>${words.leader}</th><th>${words.cause}</th><th>${words.without}</th><td></td>
          </tr></thead>
          <tbody>${shown.map((row, at) => this.row(row, first + at === this.current))}</tbody>
        </table>
      </div>
      ${this.rows.length > ROWS_A_PAGE ? this.pager(first, shown.length) : nothing}`;
  }

  private pager(first: number, count: number): TemplateResult {
    const words = LOG_TABLE.leaderships;
    const turn = (by: number) => (): void => {
      this.change(() => (this.page += by));
      this.scroller?.scrollTo(0, 0);
    };
    return html`<p class="leaderships-pager">
      ${button({ look: 'link', label: words.previous, press: first > 0 && turn(-1) })}
      <span class="quiet">${words.rows(first + 1, first + count, this.rows.length)}</span>
      ${button({ look: 'link', label: words.next, press: first + count < this.rows.length && turn(1) })}
    </p>`;
  }

  private row(row: Row, isCurrent: boolean): TemplateResult {
    const words = LOG_TABLE.leaderships;
    const { kind, place, leader, outage } = row;
    const time = this.when(place);
    const isAsked = row === this.asked;
    const ask = (event: Event): void => {
      event.stopPropagation();
      this.change(() => (this.asked = isAsked ? undefined : row));
      if (!isAsked) this.reveal('tr:has(+ .reasons)', true);
    };
    const cause = outage
      ? html`${LOG_TABLE.causes[outage.cause]}${outage.cause_inferred && outage.cause !== 'unknown' ? inferredMark(words.inferredCause) : nothing}`
      : html`<span class="quiet">${kind === 'elected_earlier' ? words.earlier : nothing}</span>`;
    return html`<tr class="leadership" aria-current=${isCurrent ? 'true' : nothing} @click=${() => this.goTo(place)}>
        <td><button type="button" class="link time" title=${words.goTo}>${kind === 'elected_earlier' ? words.before(time) : kind === 'unnamed_leader' ? words.after(time) : time}</button></td>
        <td>${kind === 'end' ? nothing : this.term(row.term)}</td>
        <td>${kind === 'resumed' ? `${words.again} ` : nothing}${leader !== null ? this.leader(leader, row.inferred) : kind === 'end' ? html`<b class="bad">${words.nobody}</b>` : words.unnamed}</td>
        <td>${cause}</td>
        <td data-label=${outage ? words.without : nothing}>${outage ? lengthText(row) : nothing}${row.seen_by ? html` <span class="inferred" title=${words.oneView(row.seen_by)}>${words.seenBy(row.seen_by)}</span>` : nothing}</td>
        <td>${outage ? html`<button type="button" class="link" aria-label=${words.whyAt(time)} aria-expanded=${isAsked ? 'true' : 'false'} @click=${ask}>${words.why}</button>` : nothing}</td>
      </tr>
      ${isAsked && outage ? html`<tr class="reasons"><td colspan="6">${this.reasons(row, outage)}</td></tr>` : nothing}`;
  }

  private term(term: number | null): TemplateResult {
    return html`<svg width="10" height="10" aria-hidden="true"><circle cx="5" cy="5" r="5" fill=${termColour(term ?? 0)} /></svg> ${term ?? '?'}`;
  }

  private leader(server: number, isInferred: boolean): TemplateResult {
    const id = this.info.names[server - 1];
    const name = this.info.member_names[server - 1] ?? (id === String(server) ? '' : id);
    const shown = name && /^\d+$/.test(name) ? LOG_TABLE.leaderships.id(name) : name;
    return html`<b>S${server}</b> <span class="name quiet" title=${id ?? nothing}>${shown}</span>${isInferred ? inferredMark(LOG_TABLE.leaderships.inferredLeader) : nothing}`;
  }

  /** The time of a line, or its number if it has none. */
  private when(place: Place): string {
    const { source } = place;
    const isUntimed = this.untimed.has(`${source.file}:${source.line}`);
    return isUntimed ? this.run.sourceLabel(source) : this.run.timeText(lineTimeUs(place));
  }

  private bound(bound: Bound | null, length: Row['length']): string | null {
    const [from, to] = [bound?.from, bound?.to].map((place) => place && this.run.sourceLabel(place.source));
    return from && to && length ? LOG_TABLE.leaderships.bound(durationText(length), from, to) : null;
  }

  private reasons(row: Row, { reasons, cause, cause_inferred, failed_elections }: Outage): TemplateResult {
    const words = LOG_TABLE.leaderships;
    const notes = [
      reasons.length === 0 && cause === 'unknown' && words.noReasons,
      cause_inferred && cause !== 'unknown' && words.inferredCause,
      row.seen_by && words.oneView(row.seen_by),
      failed_elections > 0 && words.failedElections(failed_elections),
      this.bound(row.bounds.at_least, row.length),
      this.bound(row.bounds.at_most, row.length_max),
    ].filter(Boolean);
    const byTime = [...reasons].sort(
      ({ place: a }, { place: b }) => lineTimeUs(a) - lineTimeUs(b) || a.position - b.position,
    );
    return html`<ol>${byTime.map((reason) => this.reason(reason))}</ol>
      ${notes.length > 0 ? html`<p class="quiet">${notes.join(WORDS.sign.gap)}</p>` : nothing}`;
  }

  private reason({ place, server, kind, other, count, text }: ChangeReason): TemplateResult {
    const { run } = this;
    const time = this.when(place);
    const facts = [time !== run.sourceLabel(place.source) && time, count > 1 && LOG_TABLE.leaderships.repeated(count)];
    return html`<li>
      ${statedText(kind, server, other ?? 0)} <span class="quiet">${facts.filter(Boolean).join(' · ')}</span>
      ${button({ look: 'link', label: run.sourceLabel(place.source), press: () => this.showInFile(place) })}
      <code title=${text}>${messageIn(text) || run.message(place.source)}</code>
    </li>`;
  }

  /** Turns to the row of the viewed moment when that changes. */
  private follow(): void {
    const current = rowAt(this.rows, this.run.eventCount);
    if (current === this.current) return;
    this.current = current;
    // A reason can lie in the row before or after. Its own row stays in view.
    if (this.asked && Math.abs(this.rows.indexOf(this.asked) - current) <= 1) return;
    this.page = Math.floor(Math.max(0, current) / ROWS_A_PAGE);
    this.reveal('tr[aria-current]', false);
  }

  /** Scrolls the table, and not the page, to a row once it is rendered. */
  private reveal(selector: string, toTop: boolean): void {
    requestAnimationFrame(() =>
      requestAnimationFrame(() => {
        const { scroller } = this;
        const row = scroller?.querySelector(selector)?.getBoundingClientRect();
        const head = scroller?.querySelector('th')?.getBoundingClientRect();
        if (!scroller || !row || !head) return;
        const box = scroller.getBoundingClientRect();
        const above = row.top - box.top - head.height;
        scroller.scrollTop += toTop || above < 0 ? above : Math.max(0, row.bottom - box.bottom);
      }),
    );
  }

  private readonly keepScroller = (element: Element | undefined): void => {
    this.scroller = element;
  };

  private change(apply: () => unknown): void {
    apply();
    this.ui.invalidate();
  }

  private showInFile(place: Place): void {
    this.goTo(place);
    this.ui.emit('focusTab', 'file');
  }

  private isViewable(event: number): boolean {
    return event >= this.info.first_event && event <= this.info.last_event;
  }

  private goTo({ position }: Place): void {
    if (this.isViewable(position)) this.seek(position);
    else this.readAgain?.({ around: position });
  }

  /** Goes to the last event that comes from the same line. */
  private seek(event: number): void {
    const session = this.ui.paused();
    this.run.seekEvent(this.run.endOfLine(event));
    session.arrive();
  }
}
