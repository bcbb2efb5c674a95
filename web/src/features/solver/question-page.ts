/** A page that loads its question from the worker, and offers another try if that fails. */

import { html, type TemplateResult } from 'lit';
import { button } from './answer-view';
import { SolverPage } from './page';
import { SOLVER } from './texts/en';

export abstract class QuestionPage extends SolverPage {
  private isLoading = false;

  protected abstract load(): Promise<void>;

  protected startLoading(): void {
    this.attempt(async () => {
      this.isLoading = true;
      this.redraw();
      try {
        await this.load();
      } finally {
        this.isLoading = false;
        this.redraw();
      }
    });
  }

  /** It stands in for a question that is not loaded. */
  protected waiting(): TemplateResult {
    if (this.isLoading) return html`<p class="quiet">${SOLVER.loading}</p>`;
    return button('retry', SOLVER.quiz.retry, () => {
      this.ui.clearNotice();
      this.startLoading();
    });
  }
}
