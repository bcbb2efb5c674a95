import { html, nothing, type TemplateResult } from 'lit';
import { LESSON_STORAGE_PREFIX, type NextLesson } from '../../controller/course';
import { hasCourse } from '../../controller/feature';
import type { UiController } from '../../controller/ui-controller';
import { INVITATION } from '../../i18n/en/invitation';
import styles from '../../styles/invitation.css';
import { adopt } from '../../ui/adopt-styles';
import { isExpected } from '../../ui/errors';
import { demonstrate } from '../../views/partition/demonstration';

/** As in features/index.ts. */
declare const BUILD_KIND: 'site' | 'script' | 'file';

/** The front page's card. It offers the tour, and after the tour or a lesson, the place to continue. */
export class Invitation {
  private next: NextLesson | undefined;
  private hasToured = false;
  /** Progress is read each time that the card returns, and not in every render. */
  private wasShown = false;

  constructor(
    private readonly ui: UiController,
    private readonly isFirstVisit: boolean,
  ) {
    adopt(ui.renderRoot, styles);
    if (isFirstVisit && ui.ownsPage && ui.stage) demonstrate(ui, ui.stage);
  }

  render(isShown: boolean): TemplateResult | undefined {
    const { ui, next } = this;
    if (isShown && !this.wasShown) this.findNext().catch((error: unknown) => isExpected(error) || ui.reportBug(error));
    this.wasShown = isShown;
    if (!isShown) return undefined;
    return html`<div class="invitation" part="first-screen">${next ? this.course(next) : this.tour()}</div>`;
  }

  private tour(): TemplateResult {
    const start = (): void => {
      this.hasToured = true;
      this.ui.emit('openScene', 'introduction');
    };
    return html`<p>${this.isFirstVisit ? INVITATION.purpose : INVITATION.newcomer}</p>
      ${link('start', INVITATION.tour, start)} ${BUILD_KIND === 'site' ? html`<slot name="essay"></slot>` : nothing}`;
  }

  private course({ name, title, step, onTour }: NextLesson): TemplateResult {
    return html`<p>${step > 0 ? INVITATION.atStep(step + 1) : INVITATION.course}</p>
      ${link('continue', title(), () => this.ui.emit('openLesson', name, onTour))}`;
  }

  /** A newcomer does not download the course. */
  private async findNext(): Promise<void> {
    const { ui } = this;
    if (!ui.ownsPage || !hasCourse(ui) || !(this.hasToured || hasProgress())) return;
    const { loadCourse } = await import('../../controller/open-feature');
    this.next = await (await loadCourse(ui)).nextLesson();
    ui.invalidate();
  }
}

const link = (part: string, text: string, press: () => void): TemplateResult =>
  html`<button type="button" data-part=${part} @click=${press}>${text} <span aria-hidden="true">→</span></button>`;

function hasProgress(): boolean {
  try {
    return Object.keys(localStorage).some((key) => key.startsWith(LESSON_STORAGE_PREFIX));
  } catch {
    return false;
  }
}
