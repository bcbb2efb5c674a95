/** A text that can be read in several ways: no verdict, and a picture of each reading to choose from. */

import { html, nothing, type TemplateResult } from 'lit';
import type { ProseLine, SolvedText, TextReading } from '../../engine-data';
import { WORDS } from '../../i18n/format';
import { grid } from './grid';
import { bars } from './history/bars';
import type { Panel } from './panel';
import { doubtLines, doubtText, readingText } from './reading-sentences';
import { FRAME, SOLVER } from './texts/en';

type Unclear = Extract<SolvedText, { kind: 'unclear' }>;

export function unreadList(lines: readonly ProseLine[]): TemplateResult {
  const quote = ({ line, text }: ProseLine): TemplateResult => html`<li>${SOLVER.inLine(line, text)}</li>`;
  return html`<ul class="solver-unread" tabindex="0">${lines.map(quote)}</ul>`;
}

/** `results` has the result of each reading's text. */
export function readingsPanel(
  { doubt, readings }: Unclear,
  results: readonly SolvedText[],
  choose: (text: string) => void,
): Panel {
  const words = FRAME.readings;
  const unread = doubtLines(doubt);
  const choice = (reading: TextReading, at: number): TemplateResult =>
    html`<li>
      <p id="solver-reading-${at}">${readingText(reading)}</p>
      <div class="solver-preview" tabindex=${results[at]?.kind === 'solved' ? 0 : nothing}>${picture(reading, results[at])}</div>
      <button type="button" class="on" data-part="reading" aria-describedby="solver-reading-${at}" @click=${() => choose(reading.text)}>${words.choose}</button>
    </li>`;
  return {
    verdict: html`<b>${readings.length > 1 ? words.which : words.confirm}</b>${WORDS.sign.gap}${doubtText(doubt)}`,
    body: html`${unread.length > 0 ? unreadList(unread) : nothing}
      <ul class="solver-readings">${readings.map(choice)}</ul>`,
  };
}

/** It shows nothing of the answer, which must not sway the choice. */
function picture({ text }: TextReading, result: SolvedText | undefined): TemplateResult {
  if (result?.kind === 'history') return bars({ history: result.answer.history });
  if (result?.kind !== 'solved') return html`<pre>${text}</pre>`;
  return grid({ rows: result.rows, choices: [], isPressed: () => false, press: () => undefined });
}
