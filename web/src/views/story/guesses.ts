/** Shows whether a guess was right: on the question's card and in the story. */

import { html, nothing, type TemplateResult } from 'lit';
import type { UiController } from '../../controller/ui-controller';
import type { Expected } from '../../programs/whatif/cases';
import { adopt } from '../../ui/adopt-styles';
import styles from './styles/guesses.css';
import { CARD } from './texts/en';

export const GUESSES: readonly Expected[] = ['unsafe', 'stalls', 'slower', 'harmless'];

export interface Answer {
  readonly expected: Expected;
  /** Undefined if the user has asked for the answer without a guess. */
  readonly guess: Expected | undefined;
}

export const guessIn = (stored: unknown): Expected | undefined => GUESSES.find((guess) => guess === stored);

const inSentence = (verdict: Answer['expected']): string => CARD.verdicts[verdict].toLowerCase();

/** Sign and colour judge the guess, so a right "unsafe" looks like a success. Without a guess, it has neither. */
export function answerView(ui: UiController, { expected, guess }: Answer): TemplateResult {
  if (!guess) return html`<span data-mark="seen">${CARD.verdicts[expected]}</span>`;
  adopt(ui.renderRoot, styles);
  return guess === expected
    ? html`<span data-mark="right"><span aria-hidden="true">✓</span> ${CARD.right(inSentence(expected))}</span>`
    : html`<span data-mark="wrong"><span aria-hidden="true">✗</span> ${CARD.wrong(inSentence(guess), inSentence(expected))}</span>`;
}

/** The line for the story of a question or of a rule, if the user has guessed. */
export function guessLine(ui: UiController, answer: Answer | undefined): TemplateResult | typeof nothing {
  return answer?.guess ? html`<p class="story-guess">${answerView(ui, answer)}</p>` : nothing;
}
