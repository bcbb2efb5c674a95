/** The user's source in the tab "Code", with marked lines. It can be edited, and the edits outlast the runs. */

import { html, nothing, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { live } from 'lit/directives/live.js';
import { ref } from 'lit/directives/ref.js';
import type { UiController } from '../../controller/ui-controller';
import type { Sources } from '../../engine/go/sources';
import { OWN } from '../../i18n/en/own-raft';
import { saveAs } from '../../storage/file';
import { type Place, textOfFile } from './code-lines';
import type { Compiled } from './compiled';
import { button } from './panel';

/** As in own-raft.css. */
const LINE_PX = 18;
const TAB_COLUMNS = 4;

export class SourceView {
  /** The edited texts by dropped path. They stay until other code is dropped. */
  readonly edits = new Map<string, string>();
  private file = 'raft.go';
  private chosen: Place | undefined;

  constructor(
    private readonly ui: UiController,
    private readonly rerun: (sources: Sources) => void,
  ) {}

  /** Shows a line, as soon as the tab has been drawn. */
  goTo(place: Place): void {
    [this.file, this.chosen] = [place.file, place];
    this.ui.emit('focusTab', 'file');
    this.ui.invalidate();
    let framesLeft = 30;
    const scroll = (): void => {
      const box = this.ui.renderRoot.querySelector('.own-source:has([aria-current])');
      if (box) box.scrollTo(0, (place.line - 0.5) * LINE_PX - box.clientHeight / 2);
      else if ((framesLeft -= 1) > 0) requestAnimationFrame(scroll);
    };
    requestAnimationFrame(() => requestAnimationFrame(scroll));
  }

  render(compiled: Compiled, marked: readonly Place[]): TemplateResult {
    const files = Object.keys(compiled.paths).sort();
    const file = files.includes(this.file) ? this.file : (files[0] ?? '');
    const [path, built] = [compiled.paths[file] ?? '', textOfFile(compiled, file)];
    const text = this.edits.get(path) ?? built;
    const edit = (event: Event): void => {
      this.edits.set(path, (event.target as HTMLTextAreaElement).value);
      this.ui.invalidate();
    };
    const choose = (event: Event): void => {
      this.file = (event.target as HTMLSelectElement).value;
      this.ui.invalidate();
    };
    // After an edit, the numbers of the marked lines no longer fit.
    const marks = marked.filter((place) => place.file === file && text === built);
    const isChosen = ({ line }: Place): boolean => this.chosen?.file === file && this.chosen.line === line;
    const editor = (): TemplateResult => {
      const lines = text.split('\n');
      const columns = lines.reduce(
        (most, line) => Math.max(most, line.replaceAll('\t', ' '.repeat(TAB_COLUMNS)).length),
        0,
      );
      return html`<pre aria-hidden="true">${lines.map((_, i) => i + 1).join('\n')}</pre>
        <textarea wrap="off" spellcheck="false" autocapitalize="off" aria-label=${file} rows=${lines.length} cols=${columns + 2} .value=${live(text)} @input=${edit}></textarea>`;
    };
    const top = (line: number) => (element: Element | undefined) =>
      (element as HTMLElement | undefined)?.style.setProperty('top', `${(line - 1) * LINE_PX}px`);
    return html`<div class="recording-row">
        <select aria-label=${OWN.source.file} @change=${choose}>${files.map((name) => html`<option .selected=${name === file}>${name}</option>`)}</select>
        ${this.edits.size > 0 ? button('own-rerun', OWN.source.rerun, () => this.rerun({ ...compiled.sources, ...Object.fromEntries(this.edits) })) : nothing}
        ${this.edits.has(path) ? button('own-download', OWN.source.download, () => saveAs(new Blob([text]), file.replace(/.*\//, ''))) : nothing}
      </div>
      ${this.edits.size > 0 ? html`<p class="quiet">${OWN.source.edited}</p>` : nothing}
      <div class="own-source"><div>
        ${marks.map((place) => html`<i ${ref(top(place.line))} data-line=${place.line} aria-current=${isChosen(place) ? 'true' : nothing}></i>`)}
        ${guard([text, file], editor)}
      </div></div>`;
  }
}
