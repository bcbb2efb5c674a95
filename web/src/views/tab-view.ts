import type { Colours } from '../ui/theme';

/** A view with a tab of its own. */
export interface TabView {
  /** Stands there from now on; its style sheet with it. */
  mount(into: Element): void;
  /** It is not to be seen any more. */
  hide(): void;
  /** With each frame while its tab is open. */
  frame(timestamp: number, colours: Colours): void;
  dispose(): void;
}
