/** A question of the quiz, with its grid and, after the check, the proofs. */

import { html, nothing, type TemplateResult } from 'lit';
import { button } from './answer-view';
import { grid, legend } from './grid';
import type { Quiz } from './quiz';
import { sentences, stepText } from './sentences';
import { SOLVER } from './texts/en';

export interface QuizActions {
  changed(): void;
  checked(): void;
  /** The links that replace the buttons after the check. */
  readonly onward: unknown;
}

/** How to read the grid, and how to answer. */
export const helpText = ({ ask }: Quiz): string =>
  sentences(SOLVER.quiz.how[ask], (ask === 'certain' || ask === 'doomed') && SOLVER.fate.assumption);

export function quizView(quiz: Quiz, actions: QuizActions, help: string): TemplateResult {
  const { rows, answer } = quiz.solution;
  const words = SOLVER.quiz;
  const isChecked = quiz.isRight !== undefined;
  const check = (possible?: boolean) => (): void => {
    quiz.check(possible);
    actions.checked();
  };
  const showsFates = isChecked && quiz.ask !== 'possible';
  const table = grid({
    rows,
    ...(showsFates ? { answer } : {}),
    blamed: isChecked ? [...quiz.mistakes(), ...answer.cells] : [],
    choices: isChecked ? [] : quiz.choices,
    isPressed: (cell) => !isChecked && quiz.isPicked(cell),
    press: (cell) => {
      quiz.toggle(cell);
      actions.changed();
    },
  });
  const answers =
    quiz.ask === 'possible'
      ? [button('yes', words.yes, check(true), 'primary'), button('no', words.no, check(false), 'primary')]
      : button('check', words.check, check(), 'primary');
  return html`<div class="solver-quiz">
    <h2 class="solver-verdict">${words.ask[quiz.ask]}</h2>
    ${help ? html`<p class="quiet">${help}</p>` : nothing}
    ${table} ${showsFates ? legend() : nothing}
    <div role="status">${isChecked ? result(quiz) : nothing}</div>
    <div class="solver-buttons">${isChecked ? actions.onward : answers}</div>
  </div>`;
}

function result(quiz: Quiz): TemplateResult {
  const words = SOLVER.quiz;
  const steps = (quiz.ask === 'possible' && quiz.solution.answer.history) || [];
  const lines = [...quiz.proofs(), ...steps.map((step) => SOLVER.inTerm(step.term, stepText(step)))];
  return html`<p class="solver-verdict">
      <b class=${quiz.isRight ? 'possible' : 'impossible'}>${quiz.isRight ? words.right : words.wrong}</b>
      ${steps.length > 0 ? words.history : quiz.mistakes().length > 0 ? words.mistakes : nothing}
    </p>
    <ul class="solver-proofs">${lines.map((line) => html`<li>${line}</li>`)}</ul>`;
}
