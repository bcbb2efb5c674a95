import { html, nothing, type TemplateResult } from 'lit';
import type { Run } from '../../engine/run';
import type { EventRecord } from '../../engine/types';
import { type Sentence, type Subject, SUBJECTS } from '../../i18n/event-category';
import { EVENT_LIST } from '../../i18n/en/event-list';
import { serverNames } from '../../i18n/format';
import { foldEchoes, type Weight, weightOf } from './echoes';
import { hasMessage } from './has-message';

/** Events that are kept to be listed. */
const KEPT_MAX = 3_000;
/** Events that are fetched at a time while time runs: more than that between two looks leaves a gap, which is said. */
const FETCH_MAX = 100;
/** When time stops, a gap is filled with as many. */
const FETCH_PAUSED_MAX = 600;
const SHOWN_FIRST = 50;
/** While events arrive faster than they are fetched, lines pass too quickly to read, and fewer are made. */
const SHOWN_RUSHING = 12;
/** When time stops and so few that are kept would be listed, earlier ones are fetched as well: what led here may be long ago. */
const LISTED_MIN = 20;

/** Puts an event into words. */
export type Tell = (record: EventRecord) => Sentence;

/** A sentence with its place in the run. */
export interface Placed extends Sentence, Weight {
  readonly number: number;
  readonly timeUs: number;
  /** Whether something that is recorded brought it about. */
  readonly caused: boolean;
  readonly hasMessage: boolean;
}

export interface Told extends Placed {
  /** Its line in the list, made when it is first shown and never changed. */
  line?: HTMLLIElement;
}

/** A listed event. With `count` above 1 it heads a group of echoes, which `toggle` opens and closes. */
export interface Row {
  readonly told: Told;
  readonly count: number;
  readonly open: boolean;
  readonly toggle: () => void;
}

/** The story of the run, newest first, in whole sentences. */
export class EventsPanel {
  /** Rises whenever the list may look different. */
  version = 0;
  private told: Told[] = [];
  /** The number of the latest event that was fetched. */
  upTo = 0;
  /** The number of the event before the oldest that was fetched. */
  private from = 0;
  /** Whether events between `from` and `upTo` were passed over. */
  private hole = false;
  /** Whether messages and heartbeats were fetched too. They are only while they are listed. */
  private hasAll = false;
  private skipped = false;
  private rushing = false;
  private shown = SHOWN_FIRST;
  private readonly unfolded = new Set<number>();
  private all = false;
  private onlyChosen = false;
  private subject: Subject | '' = '';

  constructor(
    private readonly changed: () => void,
    private readonly heard: (record: EventRecord) => void,
  ) {}

  /** Forgets everything: a new run has begun. */
  clear(): void {
    this.version += 1;
    this.told.length = 0;
    this.from = this.upTo = 0;
    this.hole = false;
    this.skipped = false;
    this.shown = SHOWN_FIRST;
    this.unfolded.clear();
  }

  /** Fetches what has happened since, the newest if there is too much of it. */
  catchUp(run: Pick<Run, 'eventCount' | 'events' | 'notableEvents'>, paused: boolean, tell: Tell): void {
    const count = run.eventCount;
    const fetch = (after: number, upTo: number): EventRecord[] => (this.all ? run.events(after, upTo - after) : run.notableEvents(after, upTo - after));
    const place = (record: EventRecord): Told => placed(record, tell);
    if (count < this.upTo) this.goBack(count);
    const heardUpTo = this.upTo;
    // The end of a burst counts as a pause, because a real cluster never stops.
    const isCalm = paused || (this.skipped && count > this.upTo && count - this.upTo <= FETCH_MAX / 4);
    const max = isCalm ? FETCH_PAUSED_MAX : FETCH_MAX;
    // After a long jump the list starts anew, because only its beginning can be extended.
    if (isCalm && (this.skipped || count - this.upTo > max)) {
      this.told = [];
      this.from = this.upTo = Math.max(0, count - max);
      this.skipped = this.hole = false;
      this.version += 1;
    }
    if (this.all && !this.hasAll) {
      this.from = Math.max(this.from, this.upTo - KEPT_MAX);
      this.told = fetch(this.from, this.upTo).map(place);
      this.version += 1;
    }
    this.hasAll = this.all;
    if (count === this.upTo && !(isCalm && this.lacks())) return;
    this.rushing = !isCalm && count - this.upTo > (this.rushing && this.skipped ? max / 4 : max);
    if (count - this.upTo > max) {
      this.skipped = true;
      this.upTo = count - max;
      if (this.told.length === 0) this.from = this.upTo;
      else this.hole = true;
    }
    const records = fetch(this.upTo, count);
    if (isCalm || records.length > 0) this.version += 1;
    this.upTo = count;
    this.told.push(...records.map(place));
    for (const record of records) if (record.number > heardUpTo) this.heard(record);
    this.from = this.told.splice(0, this.told.length - KEPT_MAX).pop()?.number ?? this.from;
    while (isCalm && this.lacks()) {
      const before = this.from;
      this.from = Math.max(0, before - max);
      this.told.unshift(...fetch(this.from, before).map(place));
    }
  }

  /** Whether more should be listed, and more can be. */
  private lacks(): boolean {
    return this.from > 0 && this.upTo - this.from < KEPT_MAX && this.told.filter((told) => this.wanted(told)).length < LISTED_MIN;
  }

  /** Whether something before the oldest event listed, or between two, is missing. */
  private get gap(): boolean {
    return this.from > 0 || this.hole;
  }

  private wanted({ quiet, decisive, subject }: Told): boolean {
    return (this.all || !quiet || decisive === true) && (this.subject === '' || this.subject === subject);
  }

  /** An earlier moment of the same branch: what comes after it has not happened yet. */
  private goBack(count: number): void {
    if (this.hole || (this.from > 0 && count <= this.from + SHOWN_FIRST)) return this.clear();
    while ((this.told[this.told.length - 1]?.number ?? 0) > count) this.told.pop();
    this.upTo = count;
    this.version += 1;
  }

  render(chosen: ReadonlySet<number>, renderLines: (rows: readonly Row[]) => unknown): TemplateResult {
    const list: Told[] = [];
    const onlyChosen = this.onlyChosen && chosen.size > 0;
    const shown = this.rushing && this.shown === SHOWN_FIRST ? SHOWN_RUSHING : this.shown;
    for (let i = this.told.length - 1; i >= 0 && list.length <= shown; i -= 1) {
      const told = this.told[i] as Told;
      if (!this.wanted(told)) continue;
      if (onlyChosen && !told.servers.some((server) => chosen.has(server))) continue;
      if (!this.all && told.dragged && told.dragged === list.at(-1)?.dragged) continue;
      list.push(told);
    }
    const more = list.length > shown;
    if (more) list.pop();
    return html`
      <div class="filters">
        <label><input type="checkbox" .checked=${this.all} @change=${(event: Event) => this.filter(() => (this.all = isChecked(event)))} />${EVENT_LIST.all}</label>
        <select aria-label=${EVENT_LIST.subject} @change=${(event: Event) => this.filter(() => (this.subject = (event.target as HTMLSelectElement).value as Subject | ''))}>
          <option value="">${EVENT_LIST.anySubject}</option>
          ${SUBJECTS.map((subject) => html`<option value=${subject} ?selected=${subject === this.subject}>${EVENT_LIST.subjects[subject]}</option>`)}
        </select>
        ${chosen.size > 0
          ? html`<label><input type="checkbox" .checked=${this.onlyChosen} @change=${(event: Event) => this.filter(() => (this.onlyChosen = isChecked(event)))} />${EVENT_LIST.only(serverNames(chosen))}</label>`
          : nothing}
      </div>
      ${list.length === 0 ? html`<p class="quiet">${onlyChosen || this.subject ? EVENT_LIST.noneSuch : EVENT_LIST.onlyRoutine}</p>` : nothing}
      <ol class="events" reversed>
        ${renderLines(this.rows(list))}
      </ol>
      ${more
        ? html`<button type="button" class="quiet-button" @click=${() => this.filter(() => (this.shown += 100))}>${EVENT_LIST.more}</button>`
        : this.gap
          ? html`<p class="quiet">${EVENT_LIST.gap}</p>`
          : nothing}
    `;
  }

  private rows(list: readonly Told[]): Row[] {
    const { unfolded } = this;
    const groups = this.all ? list.map((told) => [told] as const) : foldEchoes(list);
    return groups.flatMap((group) => {
      const [first] = group;
      const open = unfolded.has(first.number);
      const toggle = (): void => this.filter(() => unfolded.delete(first.number) || unfolded.add(first.number));
      return (open ? group : [first]).map((told) => ({ told, count: told === first ? group.length : 1, open, toggle }));
    });
  }

  private filter(change: () => unknown): void {
    change();
    this.version += 1;
    this.changed();
  }
}

const isChecked = (event: Event): boolean => (event.target as HTMLInputElement).checked;

/** A record as it is listed. */
export const placed = (record: EventRecord, tell: Tell): Placed => ({
  ...tell(record),
  ...weightOf(record),
  number: record.number,
  timeUs: record.time_us,
  caused: typeof record.cause === 'number',
  hasMessage: hasMessage(record),
});

/** Up and down go from line to line of a list, left and right within one. */
export function rove(event: KeyboardEvent): void {
  const here = event.target;
  const item = here instanceof HTMLButtonElement ? here.closest('li') : null;
  if (!item || !(here instanceof HTMLButtonElement)) return;
  const buttons = [...item.querySelectorAll('button')];
  const to: Readonly<Record<string, () => HTMLElement | null | undefined>> = {
    ArrowDown: () => neighbour(item, 'nextElementSibling', here.className),
    ArrowUp: () => neighbour(item, 'previousElementSibling', here.className),
    ArrowRight: () => buttons[buttons.indexOf(here) + 1],
    ArrowLeft: () => buttons[buttons.indexOf(here) - 1],
  };
  const found = to[event.key];
  if (!found) return;
  event.preventDefault();
  found()?.focus();
}

/** The next line that has such a button. */
function neighbour(item: Element, way: 'nextElementSibling' | 'previousElementSibling', look: string): HTMLElement | null {
  for (let next = item[way]; next; next = next[way]) {
    const found = next.querySelector<HTMLElement>(`button.${look}`);
    if (found) return found;
  }
  return null;
}
