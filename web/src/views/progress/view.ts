/** "Your progress", at the foot of a full page: counts, right and wrong answers, the file, and the reset. */

import { html, nothing, type TemplateResult } from 'lit';
import type { Item } from '../../catalogue/catalogue';
import { hasFeature } from '../../controller/feature';
import type { UiController } from '../../controller/ui-controller';
import { PROGRESS } from '../../i18n/en/progress';
import { browserStorage } from '../../storage/code/records';
import { progress, type Score } from '../../storage/progress/progress';
import { adopt } from '../../ui/adopt-styles';
import { pickFiles } from '../../ui/pick-files';
import { loadProgress, type LoadReport, saveProgress } from './files';
import { mistakeList } from './mistakes';
import { resetQuestion } from './reset-question';
import styles from './styles/progress.css';
import { unstoredWarning } from './unstored';

const COUNTED_KINDS = ['section', 'lesson', 'answer', 'scene', 'stage'] as const;

/** The result of the latest load or reset, for as long as the page that showed it stays open. */
const reports = new WeakMap<object, LoadReport>();
/** The pages that show the question before a reset. */
const asking = new WeakSet<object>();
const watched = new WeakSet<UiController>();

/** `items` are all those of this build. */
export function progressView(ui: UiController, items: readonly Item[]): TemplateResult {
  adopt(ui.renderRoot, styles);
  watchProgress(ui);
  const page = ui.fullPage ?? ui;
  const report = reports.get(page);
  return html`<section class="your-progress" aria-labelledby="your-progress">
    <h2 id="your-progress">${PROGRESS.title}</h2>
    <dl>${COUNTED_KINDS.map((kind) => finishedCount(kind, items))}</dl>
    <dl>${scores(ui, items)}</dl>
    ${mistakeList(ui, items, hasFeature(ui, 'solver'))}
    ${asking.has(page) ? resetQuestion((text) => void showQuestion(ui, false, text)) : fileButtons(ui)}
    <p class="progress-report" role="status" ?data-refused=${report?.isLoaded === false}>${report?.text || nothing}</p>
  </section>`;
}

function fileButtons(ui: UiController): TemplateResult {
  const warning = unstoredWarning(browserStorage);
  const load = (files: File[]): void =>
    void openProgressFiles(ui, files).catch((error: unknown) => ui.showError(error));
  return html`<div class="progress-file">
    <p class=${warning ? 'progress-wrong' : 'quiet'}>${warning ?? PROGRESS.about}</p>
    <button type="button" class="secondary-link" data-part="save-progress" @click=${saveProgress}>${PROGRESS.save}</button>
    <button type="button" class="secondary-link" data-part="load-progress" @click=${() => pickFiles(load)}>${PROGRESS.load}</button>
    <button type="button" class="secondary-link" data-part="reset-progress" @click=${() => showQuestion(ui, true)}>${PROGRESS.reset.ask}</button>
  </div>`;
}

/** The question replaces the button that has the focus. It starts on "Save", so that a second Enter deletes nothing. */
async function showQuestion(ui: UiController, isShown: boolean, report = ''): Promise<void> {
  const page = ui.fullPage ?? ui;
  if (isShown) asking.add(page);
  else asking.delete(page);
  reports.set(page, { isLoaded: true, text: report });
  ui.element.requestUpdate();
  await ui.element.updateComplete;
  ui.renderRoot.querySelector<HTMLElement>(`[data-part="${isShown ? 'save' : 'reset'}-progress"]`)?.focus();
}

/** Loads picked or dropped files. The result appears in "Your progress" if that is shown, and otherwise as a notice. */
export async function openProgressFiles(ui: UiController, files: readonly File[]): Promise<void> {
  const report = await loadProgress(files);
  const line = ui.renderRoot.querySelector('.progress-report');
  if (line) reports.set(ui.fullPage ?? ui, report);
  else ui.tell(report.text, report.isLoaded);
  ui.element.requestUpdate();
  await ui.element.updateComplete;
  line?.scrollIntoView({ block: 'nearest' });
}

/** Renders a full page again after another tab has written, and after Back has restored it from the browser's cache. */
export function watchProgress(ui: UiController): void {
  if (watched.has(ui)) return;
  watched.add(ui);
  // The window's listeners must not keep a removed element in memory.
  const weak = new WeakRef(ui);
  const update = (): void => {
    const alive = weak.deref();
    if (alive?.fullPage) alive.element.requestUpdate();
  };
  for (const type of ['storage', 'pageshow']) addEventListener(type, update);
}

function finishedCount(kind: (typeof COUNTED_KINDS)[number], items: readonly Item[]): unknown {
  const all = items.filter((item) => item.kind === kind);
  if (all.length === 0) return nothing;
  const done = all.filter((item) => progress.state(item) === 'done').length;
  return html`<div data-finished=${kind}>
    <dt>${PROGRESS.finished[kind]}</dt>
    <dd>${PROGRESS.doneOf(done, all.length)}<progress aria-hidden="true" max=${all.length} value=${done}></progress></dd>
  </div>`;
}

function scores(ui: UiController, items: readonly Item[]): unknown[] {
  return [
    hasFeature(ui, 'lessons') ? score('lesson', progress.lessonScore(items)) : nothing,
    hasFeature(ui, 'stories') ? score('change', progress.score('change')) : nothing,
    hasFeature(ui, 'solver') ? score('quiz', progress.score('quiz')) : nothing,
    hasFeature(ui, 'solver') ? score('reads', progress.score('reads')) : nothing,
    hasFeature(ui, 'solver') ? score('server', progress.score('server')) : nothing,
  ];
}

function score(kind: keyof typeof PROGRESS.answered, { right, wrong }: Score): TemplateResult {
  const counts = html`<span class=${right > 0 ? 'progress-right' : ''}>${PROGRESS.right(right)}</span> · <span class=${wrong > 0 ? 'progress-wrong' : ''}>${PROGRESS.wrong(wrong)}</span>`;
  return html`<div data-answered=${kind}><dt>${PROGRESS.answered[kind]}</dt><dd>${right + wrong > 0 ? counts : PROGRESS.noAnswers}</dd></div>`;
}
