/** The tab "Code": notes on the run, sharing, and the lines that the servers have printed. */

import { html, nothing, type TemplateResult } from 'lit';
import type { UiController } from '../../controller/ui-controller';
import type { SavedRun } from '../../engine/go/saved-run';
import type { StreamedRun } from '../../engine/hosted/streamed-run';
import { OWN } from '../../i18n/en/own-raft';
import { timeText } from '../../i18n/format';
import { fileName, saveAs } from '../../storage/file';
import { LINK_CHARACTERS_MAX } from '../../storage/parse-link';
import { copyLater, type CopyText } from '../../ui/clipboard';
import { button } from './panel';
import { writeRunLink } from './run-link';

const LINES_MAX = 100;

export class CodeTab {
  private filter = '';

  /** `controls` renders the buttons that start another run. */
  constructor(
    private readonly ui: UiController,
    private readonly run: StreamedRun,
    private readonly envelope: Pick<SavedRun, 'code' | 'ignores_saves'>,
    private readonly notes: () => readonly string[],
    private readonly controls: () => TemplateResult,
  ) {}

  get name(): string {
    return OWN.tab;
  }

  render(): TemplateResult {
    const { ui, run } = this;
    const lines = run.output(LINES_MAX, (server, text) =>
      `s${server} ${text.toLowerCase()}`.includes(this.filter.toLowerCase()),
    );
    const setFilter = (event: Event): void => {
      this.filter = (event.target as HTMLInputElement).value;
      ui.invalidate();
    };
    const save = (text: string, ending: string): void =>
      saveAs(new Blob([text]), fileName(undefined, run.schedule.seed, ending));
    return html`<div class="recording-file own-code">
      ${this.notes().map((note) => html`<p>${note}</p>`)}
      <div class="recording-row">
        ${ui.ownsPage ? button('own-link', OWN.copyLink, () => copyLater((copy) => this.copyLink(copy))) : nothing} ${button('own-save', OWN.saveRun, () => save(JSON.stringify(this.saved()), 'go-run.json'))}
        ${button('own-trace', OWN.saveTrace, () => save(run.trace(), 'jsonl'))} ${this.controls()}
      </div>
      <input type="text" aria-label=${OWN.filter} placeholder=${OWN.filter} .value=${this.filter} @input=${setFilter} />
      <ul>
        ${lines.map(({ us, server, output }) => html`<li><button type="button" class="to-line" @click=${() => ui.goToTime(us)}>${timeText(us)}</button><code><b>S${server}</b> ${output}</code></li>`)}
      </ul>
      <p class="quiet">${lines.length > 0 ? OWN.output(LINES_MAX) : OWN.noOutput}</p>
    </div>`;
  }

  private saved(): SavedRun {
    return { raft_go_run: 2, ...this.envelope, ...this.run.schedule };
  }

  private async copyLink(copy: CopyText): Promise<void> {
    const { ui } = this;
    const fragment = await writeRunLink(this.saved());
    if (fragment.length > LINK_CHARACTERS_MAX) return ui.tell(OWN.linkTooLong);
    history.replaceState(history.state, '', fragment);
    await copy(location.href).then(
      () => ui.tell(OWN.linkCopied, true),
      () => ui.tell(OWN.linkInAddress, true),
    );
  }
}
