/** A question of the log quiz in a round. It has the frame of the round's other questions. */

import { html, type TemplateResult } from 'lit';
import type { Guide } from '../../controller/guide';
import { navigate } from '../../controller/place';
import type { Turn } from '../../controller/turn';
import { adopt } from '../../ui/adopt-styles';
import linkStyles from '../../views/page/styles/page.css';
import { Screen, type Sidebar } from '../../views/story/screen';
import type { QuizPage } from './quiz-page';
import { SOLVER } from './texts/en';

export class QuizCard extends Screen {
  readonly link: Guide['link'] = (page) => this.quiz.linkOn(page);

  constructor(
    private readonly quiz: QuizPage,
    protected override readonly turn: Turn,
  ) {
    super(quiz.ui, turn);
  }

  show(): void {
    adopt(this.ui.renderRoot, linkStyles);
    this.enter();
  }

  override close(): void {
    super.close();
    this.quiz.close();
  }

  protected title(): string {
    return SOLVER.quiz.head;
  }

  protected address(): string {
    return this.turn.address;
  }

  protected keep(): object {
    return { work: this.quiz.work };
  }

  protected override sidebar(): Sidebar {
    const { ui } = this;
    const { step, count, back, next } = this.turn;
    const texts = this.turn.texts();
    return {
      text: html`<p class="solver-quiz-help">${this.quiz.help}</p>`,
      position: { step, count, label: texts.position },
      back: { part: 'change-back', press: back !== undefined && (() => navigate(ui, back)) },
      next: { part: 'change-next', label: texts.next, press: () => navigate(ui, next) },
    };
  }

  protected body(): TemplateResult {
    const { name, position } = this.turn.texts();
    return html`<div class="change-question">
      <div>
        <p class="change-round quiet">${name} · ${position}</p>
        <div class="solver">${this.quiz.content()}</div>
      </div>
    </div>`;
  }
}
