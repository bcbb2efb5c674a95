import type { TemplateResult } from 'lit';
import type { WorldOptions } from '../engine/types';

/** The hooks through which the page reaches a recording. Their code is in views/recording/ and loads with the first trace. */
export interface ShownRecording {
  readonly title: string;
  readonly options: Partial<WorldOptions>;
  /** Why an action, an input kind or a view does not apply; null if it does. */
  refusal(what: string): string | null;
  /** The bar below the stage: the file's name, the verdict, and the way back to the simulation. */
  bar(): TemplateResult;
  /** The content of a tab that differs for recordings; undefined for the other tabs. */
  tab(name: string): TemplateResult | undefined;
  dispose(): void;
}
