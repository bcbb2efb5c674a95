/** The page of one question of the read quiz. */

import type { TemplateResult } from 'lit';
import { keptState, showPage } from '../../../controller/navigation';
import type { UiController } from '../../../controller/ui-controller';
import { marks } from '../../../storage/progress/marks';
import { writeLink } from '../link';
import { SolverPage } from '../page';
import { READS, SOLVER } from '../texts/en';
import { ReadQuiz } from './read-quiz';
import { readQuizView } from './view';

export class ReadQuizPage extends SolverPage {
  private quiz: ReadQuiz | undefined;
  /** The work of this history entry. */
  private readonly earlier: string;

  constructor(
    ui: UiController,
    private readonly seed: number,
  ) {
    super(ui);
    this.earlier = keptState(ui) ?? '';
  }

  show(): void {
    showPage(this.ui, this, {
      address: this.link(),
      section: 'practise',
      title: () => READS.head,
      link: (page) => this.linkOn(page),
      keep: () => this.quiz?.work ?? this.earlier,
    });
    this.attempt(() => this.load());
  }

  render(): TemplateResult {
    return this.frame({ name: 'quiz', title: READS.head }, this.quiz ? this.question(this.quiz) : this.waiting());
  }

  protected link(): string {
    return writeLink({ reads: this.seed });
  }

  private async load(): Promise<void> {
    this.quiz = new ReadQuiz(await this.client.call('read_question', this.seed), this.earlier);
  }

  private question(quiz: ReadQuiz): TemplateResult {
    const onward = [
      this.linkTo('next', writeLink({ reads: this.seed + 1 }), SOLVER.quiz.next, 'primary-link'),
      this.linkTo('explore', writeLink({ text: quiz.question.text }), READS.explore),
    ];
    const checked = (): void => {
      marks.answered({ kind: 'reads', name: String(this.seed) }, quiz.mistakes.length === 0);
      this.redraw();
    };
    return readQuizView(quiz, { changed: () => this.redraw(), checked, onward });
  }
}
