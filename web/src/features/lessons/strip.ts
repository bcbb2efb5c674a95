import { html, nothing, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { repeat } from 'lit/directives/repeat.js';
import { hasRoomForFrame } from '../../controller/guide';
import type { UiController } from '../../controller/ui-controller';
import { WORDS } from '../../i18n/format';
import { adopt } from '../../ui/adopt-styles';
import { copyText } from '../../ui/clipboard';
import { hang } from '../../ui/popover';
import { type Frame, guideFrame, guideHead, guideSteps } from '../../views/guide/frame';
import type { ShownAnswer } from './answer-order';
import type { Actions, Button, Card } from './cards';
import type { Step } from './engine/types';
import type { Help } from './help/help';
import styles from './styles/lesson.css';
import { LESSONS } from './texts/en/lessons';

const CODE_WIDTH_PX = 380;

/** The content for which the strip reserves room, so that the stage keeps its size throughout a lesson. */
export interface Reserve {
  readonly cards: readonly Card[];
  readonly answers: readonly Step['answers'][];
}

/** In the frame, the text takes no room from the stage. */
const NO_RESERVE: Reserve = { cards: [], answers: [] };
/** The frame's Next, while it continues the step. */
const NEXT = '.guide-next:not([data-part="lesson-forward"])';
const STEP_ACTION = '[data-part="step-action"]';

export interface StripView {
  /** The lesson's position on the half-hour tour, or empty. */
  readonly route: string;
  readonly title: string;
  readonly heading: string;
  readonly phase: string;
  /** From 0; equal to `count` at the end. */
  readonly position: number;
  readonly count: number;
  /** Whether the step's own actions replace the playground's buttons and menus. */
  readonly hasOwnActions: boolean;
  readonly needsLogs: boolean;
  /** In a task that needs inputs, the kind of the next one. */
  readonly nextInput: string | undefined;
  readonly card: Card;
  readonly actions: Actions;
  readonly reserve: Reserve;
  readonly question?: { readonly answers: ShownAnswer[]; readonly choose: (answer: number) => void } | undefined;
  readonly picker?: unknown;
  readonly code?: string | undefined;
  /** The way back to Learn, and the links at the end. Only the frame has room for them. */
  readonly list: Frame['list'];
  readonly related: unknown;
  readonly back: (() => void) | false;
  readonly forward: (() => void) | false;
  readonly leave: (() => void) | undefined;
  readonly takeOver: () => void;
}

/** Draws a lesson's sentences and buttons in the frame, or else in a strip above the stage. It keeps the focus when a button disappears. */
export class Strip {
  private shown = '';
  private revealed = '';
  private copied = false;

  constructor(private readonly ui: UiController) {
    adopt(ui.renderRoot, styles);
  }

  /** Screen readers do not announce the first content of a live region, so a new lesson takes the focus. */
  focus(): void {
    this.ui.element.requestUpdate();
    void this.ui.element.updateComplete.then(() => this.find('.lesson-now')?.focus({ preventScroll: true }));
  }

  render(view: StripView): TemplateResult {
    const { position } = view;
    const isFramed = hasRoomForFrame(this.ui);
    const layout = isFramed ? ['guide', 'hands-on'] : ['lesson-strip'];
    this.followFocus(view);
    if (isFramed) this.revealNextAction(view);
    return html`<section class="lesson ${layout.join(' ')}" aria-label=${view.title} data-phase=${view.phase} data-step=${position + 1} ?data-own-actions=${view.hasOwnActions} ?data-logs=${view.needsLogs} ?data-runs=${view.actions.runs} ?data-tries=${view.actions.tries} data-next=${view.nextInput ?? nothing}>
      ${isFramed ? this.framed(view) : this.strip(view)}
      ${view.code ? this.codeSheet(view.code) : nothing}
    </section>`;
  }

  private framed(view: StripView): TemplateResult {
    const { ui } = this;
    const route = view.route ? html`<small class="lesson-route quiet">${view.route}</small>` : undefined;
    return guideFrame({
      ...this.frameOf(view),
      list: view.list,
      text: [this.text(view, NO_RESERVE, route), view.related],
      takeOver: () => ui.attempt(view.takeOver),
    });
  }

  private strip(view: StripView): TemplateResult {
    const frame = this.frameOf(view);
    return this.text(view, view.reserve, html`<div class="lesson-bar">${guideHead(frame)}${guideSteps(frame)}</div>`);
  }

  private frameOf({ title, heading, position, count, back, forward, leave, actions: { next } }: StripView): Frame {
    const attempted = (press: () => void) => (): void => void this.ui.attempt(press);
    return {
      name: 'lesson',
      title: html`<span class="lesson-title">${title} <small>${heading}</small></span>`,
      leave: leave && attempted(leave),
      text: nothing,
      position: { step: position, count },
      back: { press: back && attempted(back) },
      // An unfinished step can be passed only if it was finished before.
      next: next
        ? { part: `lesson-${next.name}`, label: next.label, press: this.onClick(next.press) }
        : { part: 'lesson-forward', press: forward && this.onClick(forward) },
    };
  }

  private text(view: StripView, reserve: Reserve, bar?: TemplateResult): TemplateResult {
    return html`<div class="lesson-top" part="lesson">
        ${bar}
        <div class="lesson-cards">
          <div class="lesson-now" tabindex="-1" aria-live="polite" aria-atomic="true">${cardContent(view.card, (text) => text)}</div>
          ${guard([reserve], () => reserve.cards.map((other) => html`<div class="lesson-reserve">${cardContent(other, placeholder)}</div>`))}
        </div>
      </div>
      <div class="lesson-actions" part="lesson-actions" role="group" tabindex="-1" aria-label=${view.question ? LESSONS.answers : LESSONS.actions}>
        ${this.answers(view)} ${this.actions(view)}
        ${guard([reserve], () => reserve.answers.map((answers) => html`<div class="lesson-reserve lesson-answers">${answers.map(({ text }) => html`<div>${placeholder(text)}</div>`)}</div>`))}
      </div>`;
  }

  private answers({ question }: StripView): unknown {
    if (!question) return nothing;
    const answer = ({ text, index }: ShownAnswer): TemplateResult =>
      html`<button type="button" data-answer=${index + 1} @click=${this.onClick(() => question.choose(index))}>${text}</button>`;
    return html`<div class="lesson-answers">${question.answers.map(answer)}</div>`;
  }

  private actions({
    actions: { primary, asksForCode, note, help, others = [] },
    picker,
    code,
  }: StripView): TemplateResult {
    // Keyed, so that a focused button never turns into another one.
    const buttons = (list: NonNullable<Actions['others']>, look: string): unknown =>
      repeat(
        list.filter((it): it is Button => Boolean(it)),
        ({ name }) => name,
        ({ name, label, press }) =>
          html`<button type="button" class=${look} data-part="lesson-${name}" @click=${this.onClick(press)}>${label}</button>`,
      );
    const codeButton = (look: string): unknown =>
      code &&
      html`<button type="button" class=${look} data-part="lesson-code" popovertarget="lesson-code">${LESSONS.code}</button>`;
    return html`<div class="lesson-row">
      ${asksForCode ? codeButton('primary') : buttons([primary], 'primary')}
      <div class="lesson-aside">${picker}<p class="lesson-note" aria-live="polite">${note ? html`<span>${note}</span> ` : nothing}${help ? helpText(help) : nothing}</p></div>
      ${buttons(others, '')} ${asksForCode ? nothing : codeButton('')}
    </div>`;
  }

  private codeSheet(code: string): TemplateResult {
    const { ui } = this;
    const setCopied = (copied: boolean): void => {
      this.copied = copied;
      ui.invalidate();
    };
    const place = (event: Event): void => {
      const button = this.find('[data-part="lesson-code"]');
      if (button) hang(event.currentTarget as HTMLElement, button, CODE_WIDTH_PX);
      setCopied(false);
    };
    return html`<div id="lesson-code" class="more" popover role="group" aria-label=${LESSONS.code} @beforetoggle=${place}>
      <p>${LESSONS.codeAbout}</p>
      <input type="text" readonly aria-label=${LESSONS.code} .value=${code} @focus=${(event: Event) => (event.target as HTMLInputElement).select()} />
      <button type="button" class="primary" @click=${() =>
        copyText(code).then(
          () => setCopied(true),
          () => ui.tell(WORDS.notCopied),
        )}>${this.copied ? LESSONS.copied : LESSONS.copy}</button>
    </div>`;
  }

  /** The second click of a double click would hit the button that has replaced the first one. */
  private onClick(press: () => void): (event: PointerEvent) => void {
    return ({ detail, pointerType }) => void ((detail === 2 && pointerType === 'mouse') || this.ui.attempt(press));
  }

  private followFocus({ title, position, phase }: StripView): void {
    const root = this.ui.renderRoot as ShadowRoot;
    const focused = root.activeElement;
    const state = [title, position, phase].join();
    const changed = state !== this.shown;
    this.shown = state;
    if (!focused || focused.closest('dialog, [popover], .guide-head, .guide-back, [data-part="lesson-forward"]'))
      return;
    const inStrip = focused.closest(`.lesson-actions, ${NEXT}, ${STEP_ACTION}`) !== null;
    // During a task or a detour, the focus stays with the tool in use.
    const needsStrip = changed && ['question', 'missed', 'done', 'end'].includes(phase);
    if (!inStrip && !needsStrip) return;
    queueMicrotask(() => {
      if (!changed && focused.isConnected) return;
      const wanted = ['.lesson-row > .primary', NEXT, `${STEP_ACTION}.next-action`, '.lesson-actions'];
      wanted
        .map((selector) => this.find(selector))
        .find(Boolean)
        ?.focus({ preventScroll: true });
      this.find('.lesson-top')?.scrollIntoView({ block: 'nearest' });
    });
  }

  /** On a short phone, a line of help can push the task's next button beneath the bar with Next. */
  private revealNextAction({ title, position, nextInput, actions: { help } }: StripView): void {
    const state = JSON.stringify([title, position, nextInput, help]);
    if (state === this.revealed) return;
    this.revealed = state;
    queueMicrotask(() => {
      const [button, steps] = [this.find(`${STEP_ACTION}.next-action`), this.find('.guide-steps')];
      if (!button || !steps) return;
      const [own, bar] = [button.getBoundingClientRect(), steps.getBoundingClientRect()];
      // A button that is further down was not on the screen, so the reader is elsewhere.
      if (own.bottom > bar.top && own.top < bar.bottom) button.scrollIntoView({ block: 'nearest' });
    });
  }

  private find(selector: string): HTMLElement | null {
    return this.ui.renderRoot.querySelector<HTMLElement>(selector);
  }
}

const helpText = ({ text, corrects, praises }: Help): TemplateResult =>
  html`<span class="lesson-help" data-tone=${praises ? 'good' : corrects ? 'corrects' : nothing}>${text}</span>`;

/** Takes the room of a text without being found, copied or read out. */
const placeholder = (text: string): TemplateResult => html`<span data-text=${text}></span>`;

function cardContent(
  { lead, tone, answer, text, prompt, after }: Card,
  show: (text: string) => unknown,
): TemplateResult {
  return html`${lead || text ? html`<p class="lesson-text">${lead ? html`<b data-tone=${tone ?? nothing}>${show(lead)}</b> ` : nothing}${answer ? html`<b data-tone="good">${show(answer)}</b>` : nothing}${show(text ?? '')}</p>` : nothing}
  ${prompt ? html`<p class="lesson-prompt">${show(prompt)}</p>` : nothing} ${after ? html`<p class="lesson-text">${show(after)}</p>` : nothing}`;
}
