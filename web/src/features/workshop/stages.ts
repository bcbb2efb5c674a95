/** The row of the twelve stages, and the task of the current one. */

import { html, nothing, type TemplateResult } from 'lit';
import type { UiController } from '../../controller/ui-controller';
import { sectionText } from '../../i18n/section-text';
import { button } from '../../views/parts/button';
import { richText } from './reference-text';
import { pageAddress } from '../../controller/page-address';
import { STAGE_FACTS, stageOf, STAGES } from './texts/en/stages';
import { WORKSHOP } from './texts/en/workshop';
import type { Work } from './work';

/** A longer task gets smaller letters. */
const SHORT_TASK_STEPS_MAX = 6;

/** A pass includes the earlier stages. The current stage has its mark only while the current code passes it. */
export function stagePicker(work: Work, passesNow: boolean, open: (stage: number) => void): TemplateResult {
  const numbers = STAGE_FACTS.map((_, at) => at + 1);
  const choice = (stage: number): TemplateResult => {
    const isCurrent = stage === work.stage;
    const passed = isCurrent ? passesNow : work.passed.some((highest) => highest >= stage);
    const name = WORKSHOP.stageName(stage, stageOf(stage).title, passed);
    return html`<button type="button" data-stage=${stage} ?data-passed=${passed} aria-current=${isCurrent ? 'step' : nothing} aria-label=${name} title=${name} @click=${() => open(stage)}>${passed && !isCurrent ? '✓' : stage}</button>`;
  };
  const group = ([group, name]: [string, string]): TemplateResult =>
    html`<div><span>${name}</span>${numbers.filter((stage) => stageOf(stage).group === group).map(choice)}</div>`;
  return html`<nav class="workshop-stages" aria-label=${WORKSHOP.stages}>${Object.entries(STAGES.groups).map(group)}</nav>`;
}

export class Task {
  private isFolded: boolean;
  /** A phone has room for a few instructions, and shows those from this one on. The reason follows the last. */
  private first = 0;

  constructor(
    private readonly ui: UiController,
    private readonly work: Work,
  ) {
    this.isFolded = work.store.hidesTask;
  }

  turnTo(instruction: number): void {
    this.first = instruction;
    this.ui.renderRoot.querySelector('.workshop-task')?.scrollTo(0, 0);
    this.ui.invalidate();
  }

  /** The lesson opens in another tab, so that the editor keeps its state. */
  render(): TemplateResult {
    const { isFolded, first } = this;
    const { stage, code } = this.work;
    const { title, why, write, lesson, section } = stageOf(stage);
    const address = pageAddress(this.ui);
    address?.searchParams.set('lesson', lesson);
    const toLesson = address && html`<a href=${address.href} target="_blank" rel="noopener">${WORKSHOP.lesson}</a>`;
    const item = (text: string, at: number): TemplateResult =>
      html`<li value=${at + 1} ?data-read=${at < first}>${richText(text, code.language)}</li>`;
    return html`<div class="workshop-title">
        <h2><span class="quiet">${WORKSHOP.stage(stage)}</span> ${title}</h2>
        <span class="section">${sectionText(section)}</span>${toLesson}
        <button type="button" class="link" data-part="fold-task" aria-expanded=${!isFolded} @click=${this.fold}>${isFolded ? WORKSHOP.unfold : WORKSHOP.fold}</button>
        ${isFolded ? nothing : this.pager(write.length)}
      </div>
      <section class="workshop-task scroll-signs" tabindex="0" aria-label=${WORKSHOP.task} ?data-long=${write.length > SHORT_TASK_STEPS_MAX} ?hidden=${isFolded}>
        <p class="quiet">${richText(why, code.language)}</p>
        <ol>${write.map(item)}</ol>
      </section>`;
  }

  private pager(count: number): TemplateResult {
    const { first } = this;
    const turn = (name: 'back' | 'next', sign: string, to: number): TemplateResult => {
      const label = html`<b aria-hidden="true">${sign}</b><span class="unseen">${WORKSHOP.pager[name]}</span>`;
      const press = to >= 0 && to <= count && (() => this.turnTo(to));
      return button({ part: `task-${name}`, label, look: 'plain', press });
    };
    return html`<div class="workshop-pager">${turn('back', '↑', first - 1)}${turn('next', '↓', first + 1)}</div>`;
  }

  private readonly fold = (): void => {
    this.isFolded = !this.isFolded;
    this.work.store.hidesTask = this.isFolded;
    this.ui.invalidate();
  };
}
