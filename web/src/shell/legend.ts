import { html, type TemplateResult } from 'lit';

/** One line at the foot of the stage: what the hand can do, why something was not done or whose majorities count, and what the messages are. */
export function legend(hint: string, notice: string, news: boolean, joint: string, messages: unknown): TemplateResult {
  return html`<div class="legend">
    ${notice ? html`<p class=${news ? 'notice news' : 'notice'}>${notice}</p>` : html`<p class=${joint ? 'joint' : ''}>${joint || hint}</p>`}
    ${messages}
  </div>`;
}
