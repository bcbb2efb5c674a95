/** "Copy HTML", "Copy as a figure" and "Copy as a block" in the sharing dialog. */

import { html, nothing, type TemplateResult } from 'lit';
import type { LessonForNotes } from '../controller/course';
import type { UiController } from '../controller/ui-controller';
import { SHARE } from '../i18n/en/share';
import { WORDS } from '../i18n/format';
import { spokenLanguage } from '../i18n/languages';
import { BLOCK_BYTES_MAX, blockText, fenced, figureOfRun } from '../storage/figure-block';
import { type NotesForm, figureHtml, notesHtml, speedAttribute } from '../storage/notes-html';
import { FRAGMENT_CHARACTERS_MAX } from '../storage/parse-link';
import { copyText } from '../ui/clipboard';

const FORMS: readonly NotesForm[] = ['iframe', 'element'];
/** As in docs/figures.md. */
const FIGURE_MAX = { servers: 7, us: 60_000_000 };
const LOCAL_HOST = /^https?:\/\/(localhost|127\.[\d.]+|\[::1\])[:/]/;

/** The folder of the hosted site, or empty if none is known. */
function siteFolder({ ownsPage, elsewhere }: UiController): string {
  if ('raftPlaygroundFile' in globalThis || (!ownsPage && elsewhere === null)) return '';
  // Unlike `new URL()`, a link accepts an invalid address.
  const page = ownsPage ? location : Object.assign(document.createElement('a'), { href: elsewhere });
  return /^https?:$/.test(page.protocol) ? page.origin + page.pathname.replace(/[^/]*$/, '') : '';
}

const isLocal = (ui: UiController): boolean => LOCAL_HOST.test(siteFolder(ui));

/** A further line for the description of a link, if other readers cannot reach this site. */
export const localWarning = (ui: UiController): TemplateResult | undefined =>
  isLocal(ui) ? html`<br />${SHARE.onlyLocal}` : undefined;

export const notesTitle = ({ sceneTitle }: UiController): string =>
  sceneTitle ? WORDS.scenes.title(sceneTitle) : WORDS.title;

export const closeDialog = ({ renderRoot }: UiController): void =>
  renderRoot.querySelector<HTMLDialogElement>('dialog.share')?.close();

export const selectAll = ({ target }: Event): void => (target as HTMLTextAreaElement).select();

export class ShareHtml {
  private form: NotesForm = 'iframe';
  /** The HTML, shown if the browser refused to copy it. */
  private uncopied = '';

  constructor(
    private readonly ui: UiController,
    private readonly lesson: () => LessonForNotes | undefined,
    /** The link's fragment when the dialog opened, or empty. */
    private readonly hash: () => string,
  ) {}

  render(): TemplateResult {
    const folder = siteFolder(this.ui);
    const lesson = this.lesson();
    const hasChoice = folder !== '' && !lesson?.needsElement;
    const form = hasChoice ? this.form : 'element';
    const aboutRun = folder ? SHARE.htmlTells[form] : SHARE.htmlNoSite;
    const choice = (value: NotesForm): TemplateResult =>
      html`<label><input type="radio" name="notes-form" .checked=${value === form} @change=${() => this.choose(value)} />${SHARE.htmlForms[value]}</label>`;
    return html`${lesson ? nothing : html`<h3 class="head other-ways">${SHARE.otherWays}</h3>`}
      ${isLocal(this.ui) ? html`<p class="too-long">${SHARE.onlyLocal} ${lesson ? SHARE.lessonAsFile : nothing}</p>` : nothing}
      <div class="notes-html">
        <button type="button" data-part="copy-html" aria-describedby="about-html" @click=${() => this.ui.attempt(() => this.copy(form, folder))}>${SHARE.html}</button>
        ${hasChoice ? html`<span role="radiogroup" aria-label=${SHARE.htmlForm}>${FORMS.map(choice)}</span>` : nothing}
      </div>
      <p id="about-html" class="quiet">${lesson?.about(folder !== '') ?? aboutRun}</p>
      ${lesson ? nothing : this.figure(folder)}
      ${
        this.uncopied
          ? html`<p id="copy-manually" role="alert">${SHARE.htmlNotCopied}</p>
            <textarea readonly rows="4" aria-labelledby="copy-manually" .value=${this.uncopied} @focus=${selectAll}></textarea>`
          : nothing
      }`;
  }

  reset(): void {
    this.uncopied = '';
  }

  private figure(folder: string): TemplateResult {
    const { ui } = this;
    const servers = ui.serverCount;
    const fits = servers <= FIGURE_MAX.servers && (ui.live?.cluster.timeUs ?? Infinity) <= FIGURE_MAX.us;
    const copy = (): void =>
      this.withFragment((fragment) => this.write(figureHtml(folder, fragment, servers), SHARE.figureCopied));
    const gallery = `${folder}figures.html?lang=${spokenLanguage().tag}&servers=${servers}${this.hash()}`;
    const button = (label: string, act: () => void): TemplateResult =>
      html`<button type="button" aria-describedby="about-figure" ?disabled=${!fits} @click=${() => ui.attempt(act)}>${label}</button>`;
    return html`<div class="notes-html">${button(SHARE.figure, copy)}${button(SHARE.block, () => this.copyBlock())}</div>
      <p id="about-figure" class="quiet">
        ${fits ? SHARE.figureTells : SHARE.figureLimit}
        ${fits && folder && this.hash() ? html`<a href=${gallery} target="_blank">${SHARE.figureEdit}</a>` : nothing}
      </p>`;
  }

  private copyBlock(): void {
    const block = fenced(blockText(figureOfRun(this.ui.linkFragment(), this.ui.serverCount)));
    if (block.length <= BLOCK_BYTES_MAX) this.write(block, SHARE.blockCopied);
    else this.finish(SHARE.tooLongForNotes(block.length, BLOCK_BYTES_MAX), false);
  }

  private choose(form: NotesForm): void {
    this.form = form;
    this.reset();
    this.ui.invalidate();
  }

  private copy(form: NotesForm, folder: string): void {
    const { ui } = this;
    const lesson = this.lesson();
    if (!lesson) return this.copyRun(form, folder);
    lesson.attributes().then(
      (attributes) => this.write(notesHtml(form, folder, attributes, lesson.title), lesson.copied),
      (error: unknown) => ui.showError(error),
    );
  }

  private copyRun(form: NotesForm, folder: string): void {
    const { ui } = this;
    const hasCaption = ui.renderRoot.querySelector('[part="caption"]') !== null;
    const look = { ...(hasCaption && { captions: 'small' }), speed: speedAttribute(ui.speed) };
    this.withFragment((scenario) =>
      this.write(
        notesHtml(form, folder, { scenario, ...look }, notesTitle(ui)),
        SHARE.htmlCopied(ui.running().cluster.timeUs),
      ),
    );
  }

  /** Refuses a run that is too long for an attribute. */
  private withFragment(use: (fragment: string) => void): void {
    const fragment = this.ui.linkFragment();
    if (fragment.length <= FRAGMENT_CHARACTERS_MAX) use(fragment);
    else this.finish(SHARE.tooLongForNotes(fragment.length, FRAGMENT_CHARACTERS_MAX), false);
  }

  private write(text: string, notice: string): void {
    copyText(text).then(
      () => this.finish(notice, true),
      () => {
        this.uncopied = text;
        this.ui.invalidate();
      },
    );
  }

  private finish(notice: string, copied: boolean): void {
    closeDialog(this.ui);
    this.ui.tell(notice, copied);
  }
}
