/** What the pages of typed logs and of the quiz share: a worker, the frame, and their link. */

import { html, type TemplateResult } from 'lit';
import { focused } from '../../controller/arrival';
import { type FullPage, hrefOf } from '../../controller/place';
import type { UiController } from '../../controller/ui-controller';
import { loadErrorText } from '../../engine/load-error';
import { refuse } from '../../engine/refusal';
import { LINK_CHARACTERS_MAX } from '../../storage/parse-link';
import { isExpected } from '../../ui/errors';
import { pageFrame, type PageHead } from '../../views/page/page';
import { SolverClient } from './client';
import { SOLVER } from './texts/en';

export abstract class SolverPage implements FullPage {
  readonly client = new SolverClient();

  constructor(readonly ui: UiController) {}

  abstract render(): TemplateResult;

  /** The fragment that opens the same logs or question. */
  protected abstract link(): string;

  close(): void {
    this.client.end();
  }

  get isOpen(): boolean {
    return this.ui.fullPage === this;
  }

  linkOn(page: URL): URL {
    const link = this.link();
    if (link.length > LINK_CHARACTERS_MAX)
      throw refuse(RangeError, SOLVER.link.tooLong(link.length, LINK_CHARACTERS_MAX));
    return new URL(link, page);
  }

  protected frame(head: PageHead, body: unknown): TemplateResult {
    return pageFrame(this.ui, head, html`<div class="solver">${body}</div>`);
  }

  protected linkTo(part: string, address: string, label: string, look = 'secondary-link'): TemplateResult {
    return html`<a class=${look} data-part=${part} href=${hrefOf(this.ui, address)}>${label}</a>`;
  }

  attempt(work: () => Promise<void>): void {
    work().catch((error: unknown) => {
      if (!isExpected(error)) this.ui.reportBug(error);
      else if (this.isOpen) this.ui.tell(loadErrorText(SOLVER.title, error));
    });
  }

  /** A pressed button can be gone afterwards. The next control then takes the focus. */
  redraw(): void {
    const { ui } = this;
    const pressed = focused(ui);
    ui.element.requestUpdate();
    void ui.element.updateComplete.then(() => {
      if (!pressed || pressed.isConnected) return;
      ui.renderRoot.querySelector<HTMLElement>('.solver-quiz .primary-link, .solver-selection button')?.focus();
    });
  }
}
