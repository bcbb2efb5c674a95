/** A question: the rule, the change, a guess, and then the answer with its reason. */

import { html, nothing, type TemplateResult } from 'lit';
import { openFeature } from '../../controller/open-feature';
import { navigate } from '../../controller/place';
import type { Rule } from '../../engine/rules';
import type { Expected } from '../../programs/whatif/cases';
import { linesOfChange } from '../../storage/progress/asked-lines';
import { marks } from '../../storage/progress/marks';
import { focusPart } from '../../controller/focus';
import { relatedLinks } from '../guide/related';
import { lineLinks } from '../page/line-links';
import { addressOf, keptFields } from './address';
import { answerView, GUESSES, guessIn } from './guesses';
import { nextButton, playableChanges, type QuestionTexts } from './listed';
import { button } from './panel';
import { rowNamed } from './rows';
import { Screen, type Sidebar } from './screen';
import { CARD } from './texts/en';

/** What differs between the card of changed code and that of a disabled rule. */
export interface CardParts {
  /** Controls that change the question. */
  readonly controls?: unknown;
  /** It stands in place of the verdict until a run has shown that. */
  readonly pending?: TemplateResult | undefined;
  readonly buttons: TemplateResult;
  /** It comes with the answer: no disabled rule is harmless, so a card without code would be a hint. */
  readonly code?: unknown;
}

export abstract class QuestionCard extends Screen {
  protected guess: Expected | undefined;
  protected showsAnswer = false;

  protected abstract readonly question: { readonly id: string; readonly expected: Expected };
  protected abstract texts(): QuestionTexts;
  protected abstract parts(): CardParts;

  readonly link = (page: URL): URL => new URL(addressOf(this.question.id), page);

  show(): void {
    this.enter();
  }

  /** Only this round, or this history entry, brings an answer back. A question that is asked again starts without it. */
  restore(): this {
    const reply = this.turn?.reply();
    const { guess, showsAnswer } = this.turn ? { guess: reply?.choice, showsAnswer: !!reply } : keptFields(this.ui);
    this.guess = guessIn(guess);
    this.showsAnswer = showsAnswer === true;
    return this;
  }

  protected address(): string {
    return this.turn?.address ?? addressOf(this.question.id);
  }

  protected keep(): object {
    return { guess: this.guess, showsAnswer: this.showsAnswer };
  }

  protected title(): string {
    return this.texts().title;
  }

  /** The change of the catalogue from which the links lead on. */
  protected listedName(): string {
    return this.question.id;
  }

  protected async playRuleStory(rule: Rule): Promise<void> {
    const { ui, turn, guess } = this;
    const opening = openFeature(ui, { kind: 'button', name: 'stories', value: rule, turn, guess });
    await opening.catch((error: unknown) => ui.showError(error));
  }

  override render(): TemplateResult {
    if (!this.turn) return super.render();
    return this.turn.frame(
      html`<div class="change-turn"><h2>${this.title()}</h2>${this.ruleAndChange()}${this.body()}</div>`,
    );
  }

  private ruleAndChange(): TemplateResult {
    const { rule, change } = this.texts();
    return html`<dl class="change-rule">
      <div><dt>${CARD.rule}</dt><dd>${rule}</dd></div>
      <div class="change-new"><dt>${CARD.change}</dt><dd>${change}</dd></div>
    </dl>`;
  }

  protected override sidebar(): Sidebar {
    const { ui } = this;
    const changes = playableChanges(ui);
    const step = changes.findIndex(({ name }) => name === this.question.id);
    const [count, back] = [changes.length, changes[step - 1]?.address];
    return {
      text: this.ruleAndChange(),
      position: step < 0 ? undefined : { step, count, label: CARD.place(step + 1, count) },
      back: { part: 'change-back', press: back !== undefined && (() => navigate(ui, back)) },
      next: { part: 'change-next', ...nextButton(ui, this.listedName(), undefined) },
    };
  }

  protected body(): TemplateResult {
    const parts = this.parts();
    // A page that names a change in the attribute may refer to its lines, so they are there from the start.
    const isEmbedded = this.ui.element.getAttribute('change') === this.question.id;
    return html`<div class="change-question">
      <div>
        ${parts.controls}
        ${this.showsAnswer ? this.answer(parts) : [this.guesses(), isEmbedded ? parts.code : nothing]}
      </div>
    </div>`;
  }

  protected reveal(guess: Expected | undefined): void {
    this.guess = guess;
    this.showsAnswer = true;
    this.store(guess);
    if (!this.turn) void focusPart(this.ui, '.change-answer').then(() => this.scrollToAnswer());
  }

  private store(guess: Expected | undefined): void {
    const { id: name, expected } = this.question;
    const verdict = guess === expected ? 'right' : 'wrong';
    this.turn?.record({ outcome: guess ? verdict : 'skipped', choice: guess ?? '' });
    // Numbers of a quorum that are not listed have no mark.
    if (!rowNamed(name)) return;
    if (guess) marks.answered({ kind: 'change', name }, guess === expected);
    else marks.opened({ kind: 'change', name });
  }

  /** Scrolls only the card, until the answer's buttons are in view or the answer is at the top. */
  private scrollToAnswer(): void {
    const card = this.ui.renderRoot.querySelector('.change-question');
    const answer = card?.querySelector<HTMLElement>('.change-answer');
    const buttons = card?.querySelector<HTMLElement>('.change-buttons');
    if (!card || !answer || !buttons) return;
    card.scrollTop = Math.min(answer.offsetTop, buttons.offsetTop + buttons.offsetHeight - card.clientHeight);
  }

  private guesses(): TemplateResult {
    const choice = (guess: Expected): TemplateResult =>
      html`<button type="button" data-guess=${guess} @click=${() => this.reveal(guess)}>
        <b>${CARD.verdicts[guess]}</b> <span>${CARD.meanings[guess]}</span>
      </button>`;
    const skip = button('change-skip', 'plain', CARD.skip, () => this.reveal(undefined));
    return html`<h3>${CARD.ask}</h3>
      <div class="change-guesses">${(this.turn?.shuffle(GUESSES) ?? GUESSES).map(choice)}</div>
      <div class="change-buttons">${this.turn ? nothing : skip}</div>`;
  }

  private answer({ pending, buttons, code }: CardParts): TemplateResult {
    const { ui, guess, turn } = this;
    const { id, expected } = this.question;
    return html`<div class="change-answer" data-verdict=${pending ? nothing : expected} data-reason tabindex="-1">
        ${pending ?? html`<h3>${answerView(ui, { expected, guess })}</h3>`}
        <p>${this.texts().why}</p>
        ${expected === 'harmless' ? html`<p class="quiet">${CARD.alone}</p>` : nothing}
        ${turn ? nothing : lineLinks(linesOfChange(id))}
      </div>
      <div class="change-buttons">${buttons}</div>
      ${code} ${turn ? nothing : relatedLinks(ui, 'change', this.listedName())}`;
  }
}
