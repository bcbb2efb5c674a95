/** The teachers' buttons in the sharing dialog. */

import { html, type TemplateResult } from 'lit';
import type { UiController } from '../../controller/ui-controller';
import { lessonInstance } from '../../engine/lessons/instance';
import type { LessonGlue } from '../../engine/lessons/types';
import { SHARE } from '../../i18n/en/share';
import { TEACHING } from '../../i18n/en/teaching';
import { fileName, saveAs } from '../../storage/file';
import { handout } from '../../storage/lessons/handout';
import type { Lessons } from './lessons';
import type { OpenLesson } from './open-lesson';

const openLesson = (ui: UiController): OpenLesson | undefined => (ui.lesson as Lessons | undefined)?.current;

export function teacherTools(ui: UiController): TemplateResult {
  const texts = TEACHING.share;
  const lesson = openLesson(ui);
  const tool = (name: 'draft' | 'handout', about: string, save?: () => Promise<void>): TemplateResult => {
    const press = ({ currentTarget }: Event): void => {
      if (!save) return;
      (currentTarget as Element).closest('dialog')?.close();
      save().catch((error: unknown) => ui.showError(error));
    };
    return html`<button type="button" data-part="lesson-${name}" aria-disabled=${!save} aria-describedby="about-${name}" @click=${press}>${texts[name]}</button>
      <p id="about-${name}" class="quiet">${about}</p>`;
  };
  if (lesson) return tool('handout', texts.handoutAbout, () => saveHandout(ui, lesson));
  return ui.bookmarked.length > 0
    ? tool('draft', texts.draftAbout, () => saveDraft(ui))
    : tool('draft', texts.needsBookmarks);
}

/** The description of the print button while it prints a worksheet. */
export const printAbout = (ui: UiController): string | undefined => openLesson(ui) && TEACHING.share.printAbout;

/** What "Copy HTML for my notes" embeds while a shipped lesson is open. A user's file has no known URL. */
export function lessonForNotes(
  ui: UiController,
): { attributes: Record<string, string>; about: string; copied: string } | undefined {
  const { source, selection } = openLesson(ui) ?? {};
  if (!source || source.kind === 'file') return undefined;
  return {
    attributes: { [source.kind]: source.name, ...(selection && { steps: selection }) },
    about: TEACHING.share.htmlAbout,
    copied: TEACHING.share.htmlCopied,
  };
}

async function saveDraft(ui: UiController): Promise<void> {
  const [scenario, endUs, name] = [
    ui.scenario(),
    ui.running().cluster.livedUs,
    fileName(ui.sceneTitle, ui.seed, 'lesson.md'),
  ];
  const { glue } = await lessonInstance<LessonGlue>();
  saveAs(new Blob([glue.Lesson.draft(scenario, endUs)], { type: 'text/markdown' }), name);
  ui.tell(TEACHING.share.drafted(name), true);
}

async function saveHandout(ui: UiController, { source, selection }: OpenLesson): Promise<void> {
  const name = fileName(source.name.replace(/^raft-/, ''), ui.seed, 'html');
  saveAs(await handout(source, selection, () => ui.tell(SHARE.pageBeingBuilt)), name);
  ui.tell(SHARE.pageSaved(name), true);
}
