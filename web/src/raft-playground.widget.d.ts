/** `<raft-playground>` as a widget for Jupyter, MyST and other hosts of anywidget's front-end modules: see docs/recipes.md. */

import './raft-playground.js';

/** The arguments that the host passes to `render`. Only the model methods that the widget uses are listed. */
export interface WidgetView {
  model: {
    get(trait: string): any;
    set(trait: string, value: any): void;
    on(event: string, listener: (...values: any[]) => void): void;
    off?(event?: string | null, listener?: ((...values: any[]) => void) | null): void;
    save_changes?(): void;
    send?(content: any): void;
  };
  el: HTMLElement;
  signal?: AbortSignal;
}

declare const widget: {
  /** Shows the run that the model's traits describe. Returns a function that removes the view. */
  render(view: WidgetView): () => void;
};
export default widget;
