/** The end of a round: each question with its outcome, and what to read about those that were missed. */

import { html, nothing, type TemplateResult } from 'lit';
import { showPage } from '../../controller/navigation';
import { hrefOf } from '../../controller/place';
import type { UiController } from '../../controller/ui-controller';
import { itemLinks } from '../../views/guide/related';
import { mark, pageFrame } from '../../views/page/page';
import { addressOfStep, NEW_ROUND_ADDRESS } from './address';
import { KINDS } from './kinds';
import type { Question, Round } from '../../storage/progress/rounds';
import { ROUND } from './texts/en';

const MARKS = { right: 'done', wrong: 'wrong', skipped: 'new' } as const;

export function scoreOfRound({ questions }: Round): string {
  return ROUND.score(questions.filter(({ reply }) => reply?.outcome === 'right').length, questions.length);
}

function questionLine(ui: UiController, question: Question, address: string): TemplateResult {
  const outcome = question.reply?.outcome ?? 'skipped';
  const kind = KINDS[question.kind];
  return html`<li data-outcome=${outcome}>
    <span aria-hidden="true">${mark(MARKS[outcome])}</span>
    <a href=${hrefOf(ui, address)}>${kind.title(question)}</a>
    <span class="quiet">${ROUND.outcomes[outcome]}</span>
    ${outcome === 'right' ? nothing : html`<p class="related">${itemLinks(ui, kind.reading(question))}</p>`}
  </li>`;
}

function summary(ui: UiController, round: Round): TemplateResult {
  const hasMissed = round.questions.some(({ reply }) => reply?.outcome === 'wrong');
  const action = html`<a class="primary-link" data-part="round-new" href=${hrefOf(ui, NEW_ROUND_ADDRESS)}>${ROUND.again}</a>`;
  const lines = round.questions.map((question, step) => questionLine(ui, question, addressOfStep(round, step)));
  const head = { name: 'round', title: scoreOfRound(round), lead: hasMissed && ROUND.missedFirst, action };
  return pageFrame(ui, head, html`<ol class="round-summary links">${lines}</ol>`);
}

export function showSummary(ui: UiController, round: Round): void {
  const address = addressOfStep(round, round.questions.length);
  showPage(ui, { render: () => summary(ui, round) }, { address, section: 'practise', title: () => ROUND.summary });
}
