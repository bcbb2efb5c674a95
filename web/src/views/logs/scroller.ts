/**
 * Scrolls through long logs by whole indexes. The table stays in place, over an empty plane that the browser scrolls.
 * So the wheel, a finger and the scroll bar all work as usual.
 */

import { clamp } from '../../stage/geometry';
import type { Logs } from './logs';
import type { Table } from './types';

const PX_PER_INDEX = 48;
/** Browsers limit the width of an element, Firefox to about 17 million pixels. */
const PLANE_PX_MAX = 10_000_000;

export class IndexScroller {
  /** The first index in view; undefined while the table follows the end of the logs. */
  first: number | undefined;
  private lowest = 1;
  /** The number of indexes that are fully in view, and of the others. */
  private shown = 1;
  private hidden = 0;
  /** The scroll position that agrees with `first`. */
  private left = 0;

  constructor(
    private readonly root: HTMLElement,
    private readonly plane: HTMLElement,
    private readonly changed: () => void,
  ) {
    root.addEventListener('scroll', this.scrolled, { passive: true });
    root.addEventListener('wheel', this.wheel, { passive: false });
  }

  private get range(): number {
    return Math.min(PLANE_PX_MAX, this.hidden * PX_PER_INDEX);
  }

  /** Adapts the plane to a table. */
  fit({ first, last }: Logs, { head }: Table): void {
    const { range } = this;
    this.lowest = first;
    // Columns differ in width. Counting them anew while the user scrolls would move the plane under the hand.
    if (this.first === undefined) this.shown = head.cells.filter(({ isSqueezed }) => !isSqueezed).length;
    this.hidden = Math.max(0, last - first + 1 - this.shown);
    if (range !== this.range) this.plane.style.width = `calc(100% + ${this.range}px)`;
    if (this.firstAt(this.left) === this.first && range === this.range) return;
    const share = this.first === undefined ? 1 : (this.first - first) / Math.max(1, this.hidden);
    this.root.scrollLeft = share * this.range;
    this.left = this.root.scrollLeft;
  }

  /** Brings an index into view. */
  reveal(index: number, { last }: Logs, { head }: Table): void {
    if (index === 0 || head.cells.some((cell) => cell.index === index)) return;
    this.first = index < last ? Math.max(1, index - Math.floor(head.cells.length / 3)) : undefined;
  }

  /** After a move in time or a snapshot, the index may be gone. */
  firstIn({ first, last }: Logs): number | undefined {
    if (this.first !== undefined) this.first = this.first < last ? Math.max(first, this.first) : undefined;
    return this.first;
  }

  private firstAt(left: number): number | undefined {
    if (left >= this.range - 1) return undefined;
    return this.lowest + Math.round((Math.max(0, left) / this.range) * this.hidden);
  }

  private readonly scrolled = (): void => {
    const left = this.root.scrollLeft;
    if (left === this.left) return;
    this.left = left;
    this.first = this.firstAt(left);
    this.changed();
  };

  /** An upright wheel belongs to the page, unless the table has the focus and no rows to scroll. */
  private readonly wheel = (event: WheelEvent): void => {
    const { root } = this;
    if (event.deltaX !== 0 || event.shiftKey || event.ctrlKey || !root.matches(':focus-within')) return;
    const distance = event.deltaY * (event.deltaMode === WheelEvent.DOM_DELTA_PIXEL ? 1 : PX_PER_INDEX);
    const left = clamp(this.left + distance, 0, this.range);
    if (left === this.left || root.scrollHeight > root.clientHeight + 1) return;
    event.preventDefault();
    root.scrollLeft = left;
  };
}
