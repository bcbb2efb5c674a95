/** "Copy HTML for my notes" in the sharing dialog. */

import { html, nothing, type TemplateResult } from 'lit';
import type { UiController } from '../controller/ui-controller';
import { SHARE } from '../i18n/en/share';
import { WORDS } from '../i18n/format';
import { type NotesForm, notesHtml } from '../storage/notes-html';
import { ATTRIBUTE_CHARACTERS_MAX } from '../storage/parse-link';
import { copyText } from '../ui/clipboard';
import { lessonForNotes } from './lessons/teacher-tools';

const FORMS: readonly NotesForm[] = ['iframe', 'element'];
const LOCAL_HOST = /^https?:\/\/(localhost|127\.[\d.]+|\[::1\])[:/]/;

/** The folder of the hosted site, or empty if none is known. */
function siteFolder({ ownsPage, elsewhere }: UiController): string {
  if ('raftPlaygroundFile' in globalThis || (!ownsPage && elsewhere === null)) return '';
  // Unlike `new URL()`, a link accepts an invalid address.
  const page = ownsPage ? location : Object.assign(document.createElement('a'), { href: elsewhere });
  return /^https?:$/.test(page.protocol) ? page.origin + page.pathname.replace(/[^/]*$/, '') : '';
}

export class ShareHtml {
  private form: NotesForm = 'iframe';
  /** The HTML, shown if the browser refused to copy it. */
  private uncopied = '';

  constructor(private readonly ui: UiController) {}

  render(): TemplateResult {
    const folder = siteFolder(this.ui);
    const form = folder ? this.form : 'element';
    const choice = (value: NotesForm): TemplateResult =>
      html`<label><input type="radio" name="notes-form" .checked=${value === form} @change=${() => this.choose(value)} />${SHARE.htmlForms[value]}</label>`;
    return html`<div class="notes-html">
        <button type="button" data-part="copy-html" aria-describedby="about-html" @click=${() => this.ui.attempt(() => this.copy(form, folder))}>${SHARE.html}</button>
        ${folder ? html`<span role="radiogroup" aria-label=${SHARE.htmlForm}>${FORMS.map(choice)}</span>` : nothing}
      </div>
      <p id="about-html" class="quiet">${folder ? (lessonForNotes(this.ui)?.about ?? SHARE.htmlTells[form]) : SHARE.htmlNoSite} ${LOCAL_HOST.test(folder) ? SHARE.htmlLocal : nothing}</p>
      ${
        this.uncopied
          ? html`<p id="copy-manually" role="alert">${SHARE.htmlNotCopied}</p>
            <textarea readonly rows="4" aria-labelledby="copy-manually" .value=${this.uncopied} @focus=${(event: Event) => (event.target as HTMLTextAreaElement).select()}></textarea>`
          : nothing
      }`;
  }

  reset(): void {
    this.uncopied = '';
  }

  private choose(form: NotesForm): void {
    this.form = form;
    this.reset();
    this.ui.invalidate();
  }

  private copy(form: NotesForm, folder: string): void {
    const { ui } = this;
    const fragment = ui.linkFragment();
    const us = ui.running().cluster.timeUs;
    const finish = (notice: string, copied: boolean): void => {
      ui.renderRoot.querySelector<HTMLDialogElement>('dialog.share')?.close();
      ui.tell(notice, copied);
    };
    if (fragment.length > ATTRIBUTE_CHARACTERS_MAX)
      return finish(SHARE.tooLong(fragment.length, ATTRIBUTE_CHARACTERS_MAX), false);
    const lesson = lessonForNotes(ui);
    const text = notesHtml(
      form,
      folder,
      lesson?.attributes ?? fragment,
      ui.sceneTitle ? WORDS.scenes.title(ui.sceneTitle) : WORDS.title,
    );
    void copyText(text).then(
      () => finish(lesson?.copied ?? SHARE.htmlCopied(us), true),
      () => {
        this.uncopied = text;
        ui.invalidate();
      },
    );
  }
}
