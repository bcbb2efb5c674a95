import type { UiController } from '../../controller/ui-controller';

/** Focuses Play after the next render, because the button that was pressed disappears. */
export function focusPlay(ui: UiController): void {
  ui.element.requestUpdate();
  void ui.element.updateComplete.then(() =>
    ui.renderRoot.querySelector<HTMLElement>('.controls [data-action="play"]')?.focus({ preventScroll: true }),
  );
}
