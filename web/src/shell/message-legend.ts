import { html, nothing, svg, type TemplateResult } from 'lit';
import type { UiController } from '../controller/ui-controller';
import { WORDS } from '../i18n/format';
import styles from '../styles/message-legend.css';
import { adopt } from '../ui/adopt-styles';
import { termColour } from '../ui/theme';

const sign = (shape: unknown, word: string): TemplateResult =>
  html`<li><svg viewBox="0 0 16 16" width="15" height="15" aria-hidden="true">${shape}</svg>${word}</li>`;

/** The signs of the messages; the rarer ones once they have been seen. Votes have the newest term's colour, as on the stage. */
export function messageLegend(ui: UiController): TemplateResult {
  adopt(ui.renderRoot, styles);
  const words = WORDS.legend;
  const { snapshot, read } = ui.scene.seen;
  const held = ui.everyServer.some(({ timerHeld }) => timerHeld);
  const term = Math.max(1, ...ui.everyServer.map((server) => server.term));
  return html`<ul class=${snapshot || read || held ? 'long' : ''}>
    ${sign(svg`<circle cx="8" cy="8" r="6" class="l-accent" />`, words.append)}
    ${ui.options.pre_vote ? sign(svg`<path d="M8 2.5 13.5 8 8 13.5 2.5 8z" class="l-pre-vote" fill=${termColour(term)} />`, words.preVote) : nothing}
    ${sign(svg`<path d="M8 1 15 8 8 15 1 8z" class="l-vote" fill=${termColour(term)} />`, words.vote)}
    ${snapshot ? sign(svg`<path d="M2 4.5h12M2 8h12M2 11.5h12" class="l-stack" />`, words.snapshot) : nothing}
    ${read ? sign(svg`<rect x="0.8" y="4" width="14.4" height="8" rx="4" class="l-vote" fill=${termColour(term)} />`, words.read) : nothing}
    ${sign(svg`<circle cx="8" cy="8" r="5" class="l-hollow" />`, words.reply)}
    ${sign(svg`<path d="M3 3 13 13M13 3 3 13" class="l-warning" />`, words.blocked)}
    ${held ? sign(svg`<circle cx="8" cy="8" r="6" class="l-held" />`, words.held) : nothing}
  </ul>`;
}
