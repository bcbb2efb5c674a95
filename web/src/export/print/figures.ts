/** The stage and the logs of a run, for paper. */

import type { Run } from '../../engine/run';
import type { paint } from '../../stage/paint';
import type { Scene } from '../../stage/scene';
import { painted, type Picture } from '../../ui/images';
import { type Colours, LIGHT } from '../../ui/theme';
import type { PageOptions } from '../../views/logs/page-options';
import { WholePicture } from '../../views/logs/whole-picture';

/** Black on white. */
const ON_PAPER: Colours = {
  ...LIGHT,
  paper: '#FFFFFF',
  panel: '#FFFFFF',
  stage: '#FFFFFF',
  ink: '#000000',
  soft: '#3A424C',
};
/** Dots for each of the page's pixels: about 300 to the inch. */
const DENSITY = 3;

export const picture = (of: Picture): HTMLCanvasElement => painted(of, ON_PAPER, DENSITY);

/** Without `table`, it has the ring alone. */
export function stageCanvas(
  run: Run,
  { width, height }: Omit<Picture, 'paint'>,
  painter: typeof paint | undefined,
  table?: PageOptions,
): { canvas: HTMLCanvasElement; scene: Scene } {
  const whole = new WholePicture(painter);
  const options: PageOptions = { prefersWhole: true, ...(table ?? { labels: 'none' }) };
  // A picture without labels is a lesson's.
  whole.scene.guided = options.labels === 'none';
  whole.look(run, width, height, run.hasLogs && table !== undefined);
  const canvas = picture({ width, height, paint: (ctx, colours) => whole.paint(ctx, run, colours, options) });
  return { canvas, scene: whole.scene };
}

export function text(name: string, content: string): HTMLElement {
  const made = document.createElement(name);
  made.textContent = content;
  return made;
}
