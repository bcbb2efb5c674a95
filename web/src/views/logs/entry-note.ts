/** The note on the selected entry, with the questions that can be asked about it. */

import { html, nothing, type TemplateResult } from 'lit';
import type { EntryChosen, UiController } from '../../controller/ui-controller';
import { EVENT_LIST } from '../../i18n/en/event-list';
import { LOGS } from '../../i18n/en/logs';
import { Logs } from './logs';
import { entryReport } from './spoken';

export function entryNote(ui: UiController, entry: EntryChosen): TemplateResult | undefined {
  const { server, index } = entry;
  const { text, isCommitted } = ui.withEngine((run) => entryReport(new Logs(run, ui.scene), entry));
  if (!text) return undefined;
  const isHeld = (ui.scene.server(server)?.lastIndex ?? 0) >= index;
  // The answers appear in Details.
  const canAsk = ui.hasControls;
  const question = (label: string, ask: () => void): unknown =>
    canAsk ? html`<button type="button" class="link" @click=${ask}>${label}</button>` : nothing;
  return html`<p class="logs-told">${text}
    ${isHeld ? question(EVENT_LIST.ask.entry(server), () => ui.emit('explain', { about: 'entry', server, index })) : nothing}
    ${isCommitted && !ui.lesson?.isAsking ? question(LOGS.whyCommitted, () => ui.emit('explainCommit', index)) : nothing}
  </p>`;
}
