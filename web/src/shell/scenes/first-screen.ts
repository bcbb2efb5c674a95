import { html, nothing, type TemplateResult } from 'lit';
import type { UiController } from '../../controller/ui-controller';
import { HAS_LESSONS } from '../../engine/has-lessons';
import { FIRST_SCREEN } from '../../i18n/en/first-screen';
import styles from '../../styles/first-screen.css';
import { adopt } from '../../ui/adopt-styles';
import type { Places } from '../../ui/places';
import { focusPlay } from './focus-play';

/** A question has the name of its scene, unless a lesson of the course has that name. */
const QUESTION_OF_SCENE: Readonly<Record<string, string>> = { 'split-vote': 'vote-is-split' };

/** Says what Raft does, and offers the introduction and six questions. It is not modal: using the page in another way closes it. */
export class FirstScreen {
  shown = false;
  private shownAtMs = 0;

  constructor(
    private readonly ui: UiController,
    places: Places,
  ) {
    adopt(ui.renderRoot, styles);
    places.cover = () => {
      if (ui.playing || ui.presenting || ui.failed || ui.notice || ui.chosen.size > 0 || ui.time !== this.shownAtMs)
        this.shown = false;
      ui.renderRoot.querySelector('.stage')?.toggleAttribute('inert', this.shown);
      return this.shown ? this.render() : nothing;
    };
    const close = (): void => this.close();
    ui.subscribe({
      closeFirstScreen: close,
      runReplaced: close,
      openViolationSearch: close,
      openFaults: close,
      openMenu: close,
    });
  }

  /** `requested`: the user called it back. Otherwise it takes the focus only in a standalone page. */
  show(requested: boolean): void {
    const { ui } = this;
    if (requested) {
      ui.pause();
      ui.clearChoice();
    }
    this.shown = true;
    this.shownAtMs = ui.time;
    ui.element.requestUpdate();
    if (requested || ui.ownsPage)
      void ui.element.updateComplete.then(() => ui.renderRoot.querySelector<HTMLElement>('.first-screen')?.focus());
  }

  private close(): void {
    if (!this.shown) return;
    this.shown = false;
    this.ui.element.requestUpdate();
  }

  private dismiss(): void {
    this.close();
    focusPlay(this.ui);
  }

  /** Opens the short lesson on a scene. A build without lessons plays the scene's story. */
  private ask(scene: string): void {
    if (HAS_LESSONS) this.ui.emit('openLesson', QUESTION_OF_SCENE[scene] ?? scene);
    else this.ui.emit('openScene', scene);
  }

  private render(): TemplateResult {
    const { ui } = this;
    return html`<section class="first-screen" part="first-screen" tabindex="-1" aria-labelledby="first-head" @keydown=${({ key }: KeyboardEvent) => key === 'Escape' && this.dismiss()}>
      <h2 id="first-head">${FIRST_SCREEN.head}</h2>
      <p>${FIRST_SCREEN.invitation}</p>
      <button type="button" class="primary" data-part="start" @click=${() => ui.emit('openScene', 'introduction')}><span aria-hidden="true">▶</span> ${FIRST_SCREEN.start}</button>
      <h3>${FIRST_SCREEN.or}</h3>
      <div class="first-questions">
        ${Object.entries(FIRST_SCREEN.questions).map(([name, question]) => html`<button type="button" data-question=${name} @click=${() => this.ask(name)}>${question}</button>`)}
      </div>
      <button type="button" class="plain" data-part="explore" @click=${() => this.dismiss()}>${FIRST_SCREEN.explore}</button>
    </section>`;
  }
}
