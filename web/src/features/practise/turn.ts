/** One step of a round, and the frame that every kind of question has: progress, Check, the verdict and Next. */

import { html, nothing, type TemplateResult } from 'lit';
import { summaryAddress, summaryHref } from '../../catalogue/line-address';
import { hrefOf } from '../../controller/place';
import type { Check, Turn, TurnTexts } from '../../controller/turn';
import type { UiController } from '../../controller/ui-controller';
import { spokenLanguage } from '../../i18n/languages';
import { type Question, type Reply, type Round, rounds } from '../../storage/progress/rounds';
import { focusPart } from '../../controller/focus';
import { lineLinks } from '../../views/page/line-links';
import { pageFrame } from '../../views/page/page';
import { questionTrack } from '../../views/page/track';
import { CARD } from '../../views/story/texts/en';
import { addressOfStep } from './address';
import { linesOf } from './kinds';
import { planOf } from './plan';
import { shuffledChoices } from './shuffle';
import { ROUND } from './texts/en';

export class RoundTurn implements Turn {
  readonly address: string;
  /** It stands in if another tab deletes the round. */
  private ownReply: Reply | undefined;

  constructor(
    private readonly ui: UiController,
    private readonly round: Round,
    private readonly step: number,
    readonly question: Question,
  ) {
    this.address = addressOfStep(round, step);
  }

  get next(): string {
    return this.lineAddress() ?? addressOfStep(this.round, this.step + 1);
  }

  texts(): TurnTexts {
    const count = this.round.questions.length;
    const last = this.lineAddress() ? ROUND.toLine : ROUND.finish;
    return { position: ROUND.position(this.step + 1, count), next: this.step + 1 < count ? CARD.next : last };
  }

  reply(): Reply | undefined {
    return rounds.get(this.round.seed)?.questions[this.step]?.reply ?? this.ownReply;
  }

  record(reply: Reply): void {
    const { ui } = this;
    this.ownReply = reply;
    rounds.record(this.round.seed, this.step, reply);
    void focusPart(ui, '.turn-verdict').then(() =>
      ui.renderRoot.querySelector('.turn-question [data-reason]')?.scrollIntoView({ block: 'nearest' }),
    );
  }

  shuffle<Choice>(choices: readonly Choice[]): Choice[] {
    return shuffledChoices(choices, this.round.seed, this.step);
  }

  frame(question: unknown, check?: Check): TemplateResult {
    const { questions } = rounds.get(this.round.seed) ?? this.round;
    const outcomes = questions.map((asked) => asked.reply?.outcome ?? 'new');
    const action = questions.length > 1 ? questionTrack(outcomes, this.step, this.texts().position) : nothing;
    const reply = this.reply();
    return pageFrame(
      this.ui,
      { name: 'turn', title: ROUND.name, action },
      html`<div class="turn-question">${question}</div>
        <div class="turn-bar" data-outcome=${reply?.outcome ?? nothing}>${reply ? this.verdict(reply) : this.controls(check)}</div>`,
    );
  }

  /** A question on one line leads back to it. */
  private lineAddress(): string | undefined {
    const plan = planOf(this.round);
    return plan.kind === 'line' && summaryHref() ? summaryAddress(spokenLanguage().tag, plan.line) : undefined;
  }

  private controls(check: Check | undefined): TemplateResult {
    return html`<a data-part="skip" href=${hrefOf(this.ui, this.next)}>${ROUND.skip}</a>
      ${check && html`<button type="button" class="primary" data-part="check" aria-disabled=${!check.press} @click=${check.press}>${check.lacking ?? ROUND.check}</button>`}`;
  }

  private verdict(reply: Reply): TemplateResult {
    return html`<p class="turn-verdict" tabindex="-1">${ROUND.verdicts[reply.outcome]}</p>
      <a class="primary-link" data-part="next" href=${hrefOf(this.ui, this.next)}>${this.texts().next}</a>
      ${lineLinks(linesOf({ ...this.question, reply }))}`;
  }
}
