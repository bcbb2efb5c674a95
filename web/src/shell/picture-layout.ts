/** Gives the regions of the picture to picture.css, as custom properties of the page. */

import type { Box } from '../stage/geometry';
import { regionsFor } from '../stage/regions';

const SIDES = ['left', 'top', 'width', 'height'];

function layOut(picture: HTMLElement): void {
  const page = picture.parentElement;
  if (!page || picture.clientWidth === 0) return;
  const { isUpright, ring, table, panel, rest } = regionsFor(picture.clientWidth, picture.clientHeight);
  const boxes: Record<string, Box> = { ring, table, panel, rest: rest ?? table };
  for (const [name, box] of Object.entries(boxes))
    SIDES.forEach((side, at) => page.style.setProperty(`--${name}-${side}`, `${box[at]}px`));
  page.toggleAttribute('data-upright', isUpright);
  page.toggleAttribute('data-tight', !rest);
}

/** Lays the picture out now and whenever its size changes, until the observer is disconnected. */
export function watchPicture(picture: HTMLElement): ResizeObserver {
  const sizes = new ResizeObserver(() => layOut(picture));
  sizes.observe(picture);
  layOut(picture);
  return sizes;
}
