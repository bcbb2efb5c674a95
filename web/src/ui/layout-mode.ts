/** How much of the playground an element shows around its stage. */

/** Everything; the stage with its time line and a bar; the stage alone. */
export type LayoutMode = 'full' | 'slim' | 'none';

/** Below this, what stands around the stage would leave no stage. */
const SLIM = { width: 760, height: 480, narrowHeight: 900 } as const;

/** What the attribute says; `auto`, and whatever is not known, goes by the room that there is. */
export function layoutModeFor(controls: string | null, width: number, height: number): LayoutMode {
  if (controls === 'full' || controls === 'none') return controls;
  return height < SLIM.height || (width <= SLIM.width && height < SLIM.narrowHeight) ? 'slim' : 'full';
}

/** Whether a width is that of an upright phone or of a column of text. */
export const isNarrow = (width: number): boolean => width <= SLIM.width;

/** Whether a window is a phone's, upright or on its side. The style sheets use the same limits. */
export const isPhone = (width: number, height: number): boolean => isNarrow(width) || height <= SLIM.height;
