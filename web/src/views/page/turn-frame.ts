/** The one frame of a question in a series: progress, Check, the verdict and Next. */

import { html, nothing, type TemplateResult } from 'lit';
import { focusPart } from '../../controller/focus';
import { hrefOf } from '../../controller/place';
import type { Reply, Turn } from '../../controller/turn';
import type { UiController } from '../../controller/ui-controller';
import { adopt } from '../../ui/adopt-styles';
import { lineLinks } from './line-links';
import { pageFrame } from './page';
import { button, linkButton } from '../parts/button';
import styles from './styles/turn.css';
import { questionTexts } from '../parts/texts/question';

/** The button that hands in an answer. Until the answer is complete, it says what is `lacking`. */
export interface Check {
  readonly press?: () => void;
  readonly lacking?: string;
}

function trackView(turn: Turn): TemplateResult | typeof nothing {
  const track = turn.track?.();
  if (!track || track.outcomes.length === 1) return nothing;
  const dots = track.outcomes.map(
    (outcome, at) => html`<i data-state=${outcome} ?data-current=${at === track.current}></i>`,
  );
  return html`<p class="question-track">${dots}<span>${turn.texts().position}</span></p>`;
}

function controls(next: string, check: Check | undefined): TemplateResult {
  const words = questionTexts();
  return html`<a data-part="skip" href=${next}>${words.skip}</a>
    ${check && button({ part: 'check', look: 'primary', label: check.lacking ?? words.check, press: check.press })}`;
}

/** It has no sign, because the question marks each choice. */
function verdict(next: string, turn: Turn, { outcome }: Reply): TemplateResult {
  return html`<p class="turn-verdict" tabindex="-1">${questionTexts().verdicts[outcome]}</p>
    ${linkButton({ part: 'next', look: 'primary', label: turn.texts().next, href: next })}`;
}

/** The whole page. A question that one tap answers needs no `check`. */
export function turnFrame(ui: UiController, turn: Turn, question: unknown, check?: Check): TemplateResult {
  const reply = turn.reply();
  const next = hrefOf(ui, turn.next);
  const page = pageFrame(
    ui,
    { name: 'turn', title: turn.texts().name, action: trackView(turn) },
    html`<div class="turn-question">${question}${reply ? lineLinks(turn.lines()) : nothing}</div>
      <div class="turn-bar" data-outcome=${reply?.outcome ?? nothing}>
        ${reply ? verdict(next, turn, reply) : controls(next, check)}
      </div>`,
  );
  // After the page's own styles, which these refine.
  adopt(ui.renderRoot, styles);
  return page;
}

/** The focus reads the verdict to screen readers. The page stays at the question, unless a note has pushed the choice away. */
export async function showVerdict(ui: UiController): Promise<void> {
  await focusPart(ui, '.turn-verdict');
  const judged = '.choice:is([data-state="right"], [data-state="wrong"], [data-state="missed"]) > button';
  ui.renderRoot.querySelector(judged)?.scrollIntoView({ block: 'nearest' });
}
