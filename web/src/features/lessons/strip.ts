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
import { button } from '../../views/parts/button';
import { cardView, reservedCard } from './card-view';
import type { Actions, Button, Card } from './cards';
import type { Help } from './help/help';
import { offerSpareHeight } from './spare-height';
import styles from './styles/lesson.css';
import { LESSONS } from './texts/en/lessons';

const CODE_WIDTH_PX = 380;

/** In the frame, the text takes no room from the stage. */
const NO_RESERVE: readonly Card[] = [];
/** The frame's Next, while it continues the step. */
const NEXT = '.guide-next:not([data-part="lesson-forward"])';
const STEP_ACTION = '[data-part="step-action"]';

/** The second click of a double click would hit the button that has replaced the first one. */
const isSecondClick = ({ detail, pointerType }: PointerEvent): boolean => detail === 2 && pointerType === 'mouse';

/** A listener that keeps second clicks from the buttons within its element. */
const SINGLE_CLICKS = {
  capture: true,
  handleEvent(event: PointerEvent): void {
    if (isSecondClick(event)) event.stopPropagation();
  },
};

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
  readonly hasPlayBar: boolean;
  /** In a task that needs inputs, the kind of the next one. */
  readonly nextInput: string | undefined;
  readonly card: Card;
  readonly actions: Actions;
  /** The cards for which the strip reserves room, so that the stage keeps its size throughout a lesson. */
  readonly reserve: readonly Card[];
  /** Set while the card's question is open. */
  readonly choose: ((answer: number) => void) | undefined;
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

  showCode(): void {
    this.find('#lesson-code')?.showPopover();
  }

  render(view: StripView): TemplateResult {
    const { position } = view;
    const isFramed = hasRoomForFrame(this.ui);
    const layout = isFramed ? ['guide', 'hands-on'] : ['lesson-strip'];
    this.followPhase(view);
    if (isFramed) this.revealNextAction(view);
    return html`<section class="lesson ${layout.join(' ')}" aria-label=${view.title} data-phase=${view.phase} data-step=${position + 1} ?data-own-actions=${view.hasOwnActions} ?data-play-bar=${view.hasPlayBar} ?data-runs=${view.actions.runs} ?data-tries=${view.actions.tries} data-next=${view.nextInput ?? nothing}>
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

  private text(view: StripView, reserve: readonly Card[], bar?: TemplateResult): TemplateResult {
    const { ui } = this;
    const { card, choose } = view;
    const attempted = choose && ((answer: number): void => void ui.attempt(() => choose(answer)));
    return html`<div class="lesson-top" part="lesson">
        ${bar}
        <div class="lesson-cards" @click=${SINGLE_CLICKS}>
          <div class="lesson-now" tabindex="-1" aria-live="polite">${cardView(ui.renderRoot, card, attempted)}</div>
          ${guard([reserve], () => reserve.map((other) => html`<div class="lesson-reserve">${reservedCard(ui.renderRoot, other)}</div>`))}
        </div>
      </div>
      <div class="lesson-actions" part="lesson-actions" role="group" tabindex="-1" aria-label=${LESSONS.actions} @click=${SINGLE_CLICKS}>
        ${this.actions(view)}
      </div>`;
  }

  private actions({ actions: { primary, note, help, others = [] }, picker }: StripView): TemplateResult {
    // Keyed, so that a focused button never turns into another one.
    const buttons = (list: NonNullable<Actions['others']>, look?: 'primary'): unknown =>
      repeat(
        list.filter((it): it is Button => Boolean(it)),
        ({ name }) => name,
        ({ name, label, press }) =>
          button({ part: `lesson-${name}`, label, look, press: () => this.ui.attempt(press) }),
      );
    return html`<div class="lesson-row">
      ${buttons([primary], 'primary')}
      <div class="lesson-aside">${picker}<p class="lesson-note" aria-live="polite">${note ? html`<span>${note}</span> ` : nothing}${help ? helpText(help) : nothing}</p></div>
      ${buttons(others)}
    </div>`;
  }

  private codeSheet(code: string): TemplateResult {
    const { ui } = this;
    const setCopied = (copied: boolean): void => {
      this.copied = copied;
      ui.invalidate();
    };
    const place = (event: Event): void => {
      const opener = this.find('[data-part="lesson-code"]');
      if (opener) hang(event.currentTarget as HTMLElement, opener, CODE_WIDTH_PX);
      setCopied(false);
    };
    const copy = (): Promise<void> =>
      copyText(code).then(
        () => setCopied(true),
        () => ui.tell(WORDS.notCopied),
      );
    return html`<div id="lesson-code" class="more" popover role="group" aria-label=${LESSONS.code} @beforetoggle=${place}>
      <p>${LESSONS.codeAbout}</p>
      <input type="text" readonly autofocus aria-label=${LESSONS.code} .value=${code} @focus=${(event: Event) => (event.target as HTMLInputElement).select()} />
      ${button({ part: 'lesson-copy', label: this.copied ? LESSONS.copied : LESSONS.copy, look: 'primary', press: copy })}
    </div>`;
  }

  private onClick(press: () => void): (event: PointerEvent) => void {
    return (event) => void (isSecondClick(event) || this.ui.attempt(press));
  }

  private followPhase({ title, position, phase }: StripView): void {
    const root = this.ui.renderRoot as ShadowRoot;
    const focused = root.activeElement;
    const state = [title, position, phase].join();
    const changed = state !== this.shown;
    const isNewStep = !this.shown.startsWith([title, position, ''].join());
    this.shown = state;
    if (changed) queueMicrotask(() => offerSpareHeight(root));
    if (!focused || focused.closest('dialog, [popover], .guide-head, .guide-back, [data-part="lesson-forward"]'))
      return;
    const inStrip = focused.closest(`.lesson-answers, .lesson-actions, ${NEXT}, ${STEP_ACTION}`) !== null;
    // During a task or a detour, the focus stays with the tool in use.
    const needsStrip = changed && ['question', 'missed', 'done', 'end'].includes(phase);
    if (!inStrip && !needsStrip) return;
    queueMicrotask(() => {
      if (!changed && focused.isConnected) return;
      const rest = phase === 'question' ? '.lesson-now .lesson-answers' : '.lesson-actions';
      const wanted = ['.lesson-row > .primary', NEXT, `${STEP_ACTION}.next-action`, rest];
      wanted
        .map((selector) => this.find(selector))
        .find(Boolean)
        ?.focus({ preventScroll: true });
      // A long result may scroll the title away, and the next step brings it back.
      const parts = [isNewStep && '.guide .guide-head', '.lesson-top', phase === 'done' && '.lesson-now > :last-child'];
      for (const part of parts) if (part) this.find(part)?.scrollIntoView({ block: 'nearest' });
    });
  }

  /** On a short phone, a line of help can push the task's next button beneath the bar with Next. */
  private revealNextAction({ title, position, nextInput, actions: { help } }: StripView): void {
    const state = JSON.stringify([title, position, nextInput, help]);
    if (state === this.revealed) return;
    this.revealed = state;
    queueMicrotask(() => {
      const [action, steps] = [this.find(`${STEP_ACTION}.next-action`), this.find('.guide-steps')];
      if (!action || !steps) return;
      const [own, bar] = [action.getBoundingClientRect(), steps.getBoundingClientRect()];
      // A button that is further down was not on the screen, so the reader is elsewhere.
      if (own.bottom > bar.top && own.top < bar.bottom) action.scrollIntoView({ block: 'nearest' });
    });
  }

  private find(selector: string): HTMLElement | null {
    return this.ui.renderRoot.querySelector<HTMLElement>(selector);
  }
}

const helpText = ({ text, corrects, praises }: Help): TemplateResult =>
  html`<span class="lesson-help" data-tone=${praises ? 'good' : corrects ? 'corrects' : nothing}>${text}</span>`;
