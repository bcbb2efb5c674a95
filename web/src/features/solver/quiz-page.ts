/** The page of one question of the log quiz, by itself or in a round. */

import type { TemplateResult } from 'lit';
import { keptState, showPage } from '../../controller/navigation';
import type { Turn } from '../../controller/turn';
import type { UiController } from '../../controller/ui-controller';
import { marks } from '../../storage/progress/marks';
import { keptFields } from '../../views/story/address';
import { writeLink } from './link';
import { SolverPage } from './page';
import { Quiz } from './quiz';
import { QuizCard } from './quiz-card';
import { helpText, quizView } from './quiz-view';
import { rowsText } from './rows';
import { SOLVER } from './texts/en';

export class QuizPage extends SolverPage {
  private quiz: Quiz | undefined;
  /** In a round, it stands in place of the page. */
  private readonly card: QuizCard | undefined;
  /** The work of this round or history entry. A question that is asked again has none. */
  private readonly earlier: string;

  constructor(
    ui: UiController,
    private readonly seed: number,
    private readonly turn?: Turn,
  ) {
    super(ui);
    this.card = turn && new QuizCard(this, turn);
    const kept = turn ? (turn.reply()?.choice ?? keptFields(ui)['work']) : keptState(ui);
    this.earlier = typeof kept === 'string' ? kept : '';
  }

  override get isOpen(): boolean {
    return this.card?.isOpen ?? super.isOpen;
  }

  /** The picks and the answer so far. */
  get work(): string {
    return this.quiz?.choice ?? this.earlier;
  }

  get help(): string {
    return this.quiz ? helpText(this.quiz) : '';
  }

  show(): void {
    if (this.card) this.card.show();
    else
      showPage(this.ui, this, {
        address: this.link(),
        section: 'practise',
        title: () => SOLVER.quiz.head,
        link: (page) => this.linkOn(page),
        keep: () => this.work,
      });
    this.attempt(() => this.load());
  }

  render(): TemplateResult {
    return this.frame({ name: 'quiz', title: SOLVER.quiz.head }, this.content());
  }

  content(): TemplateResult {
    return this.quiz ? this.question(this.quiz) : this.waiting();
  }

  protected link(): string {
    return writeLink({ seed: this.seed });
  }

  private async load(): Promise<void> {
    const { ask, rows } = await this.client.call('question', this.seed);
    // Another call would start the worker of a closed page again.
    if (!this.isOpen) return;
    const solution = await this.client.call('solve', rowsText(rows));
    if (solution.kind === 'solved') this.quiz = new Quiz(ask, solution);
    this.quiz?.restore(this.earlier);
  }

  private question(quiz: Quiz): TemplateResult {
    const { turn, seed } = this;
    const next = turn?.next ?? writeLink({ seed: seed + 1 });
    const onward = [
      this.linkTo('next', next, turn?.texts().next ?? SOLVER.quiz.next, 'primary-link'),
      this.linkTo('explore', writeLink({ text: rowsText(quiz.solution.rows) }), SOLVER.quiz.explore),
    ];
    const actions = { changed: () => this.redraw(), checked: () => this.store(quiz), onward };
    return quizView(quiz, actions, this.card ? '' : this.help);
  }

  private store({ isRight = false, choice, ask }: Quiz): void {
    marks.answered({ kind: 'quiz', name: String(this.seed) }, isRight);
    this.turn?.record({ outcome: isRight ? 'right' : 'wrong', choice, topic: ask });
    this.redraw();
  }
}
