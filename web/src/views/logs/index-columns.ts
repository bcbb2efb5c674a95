/** Chooses the indexes in view, and their widths. */

import { LOGS } from '../../i18n/en/logs';
import type { Logs } from './logs';
import { font, type Sizes } from './sizes';
import type { Column, TableOptions } from './types';

/** Widths in text sizes: of a column with terms, one with short values, one with room to spare, and of an ellipsis. */
const WIDTH = { terms: 1.9, values: 3.9, ample: 5, ellipsis: 1.2 } as const;

type Wish = Omit<Column, 'left'>;

const widthOf = (wishes: readonly Wish[]): number => wishes.reduce((sum, { width }) => sum + width, 0);

class Chooser {
  readonly room: number;

  constructor(
    private readonly logs: Logs,
    private readonly sizes: Sizes,
    private readonly options: TableOptions,
  ) {
    this.room = options.width - 2 * sizes.padding - sizes.names;
  }

  /** Every index, if that fits. The newest get their values, as long as that leaves room for the terms of the others. */
  whole(): Wish[] | undefined {
    const { first, last } = this.logs;
    const narrow = WIDTH.terms * this.sizes.text;
    let spare = this.room - (last - first + 1) * narrow;
    if (spare < 0) return undefined;
    const wishes: Wish[] = [];
    for (let index = last; index >= first; index -= 1) {
      const wish = this.wishOf(index);
      spare -= wish.width - narrow;
      wishes.unshift(spare >= 0 ? wish : { index, width: narrow, showsValues: false });
    }
    return wishes;
  }

  /** The end of the logs, after the index that has to stay in view. */
  latest(): Wish[] {
    const { logs, room } = this;
    const latest = this.from(logs.last, -1, room);
    const start = latest[0]?.index ?? 0;
    if (start <= logs.first || latest.length < 3) return latest;
    const pointed = this.options.pointed?.flatMap(({ point }) => ('index' in point ? point.index : []));
    const kept = pointed?.[0] ?? this.options.evidence?.indexes[0] ?? logs.firstDifference();
    if (kept === undefined || kept < logs.first || kept >= start) return latest;
    const wish = this.wishOf(kept);
    return [wish, ...this.from(logs.last, -1, room - wish.width - WIDTH.ellipsis * this.sizes.text)];
  }

  /** As many neighbouring indexes as fit, and at least one. */
  from(start: number, step: 1 | -1, room: number): Wish[] {
    const wishes: Wish[] = [];
    for (let index = start; index >= this.logs.first && index <= this.logs.last; index += step) {
      const wish = this.wishOf(index);
      if (wishes.length > 0 && widthOf(wishes) + wish.width > room) break;
      wishes.push(wish);
    }
    return step > 0 ? wishes : wishes.reverse();
  }

  /** As wide as the widest thing that any server has at the index. */
  private wishOf(index: number): Wish {
    const { logs } = this;
    const { text, small, gap } = this.sizes;
    const { measure } = this.options;
    const entries = logs.servers.flatMap((server) => [logs.entryAt(server, index), logs.lostAt(server, index)]);
    const values = new Set(entries.flatMap((entry) => entry?.text || []));
    const term = measure(String(Math.max(...entries.map((entry) => entry?.state.term ?? 0))), font(small));
    const widths = [...values].map((value) => term + measure(value, font(text, 600)));
    if (logs.servers.some(({ snapshotIndex }) => snapshotIndex >= index))
      widths.push(measure(LOGS.snapshot, font(small)));
    const showsValues = widths.length > 0;
    const needed = Math.max(term, measure(String(index), font(small)), ...widths) + gap + text / 2;
    return { index, showsValues, width: Math.max(needed, text * (showsValues ? WIDTH.values : WIDTH.terms)) };
  }
}

export function columnsOf(logs: Logs, sizes: Sizes, options: TableOptions): Column[] {
  const chooser = new Chooser(logs, sizes, options);
  const whole = options.prefersWhole || logs.hasOnlyTerms ? chooser.whole() : undefined;
  const wishes = whole ?? (options.first ? chooser.from(options.first, 1, chooser.room) : chooser.latest());
  const ellipsis = WIDTH.ellipsis * sizes.text;
  const followsGap = (at: number): boolean => at > 0 && (wishes[at - 1]?.index ?? 0) + 1 !== wishes[at]?.index;
  const spare = chooser.room - widthOf(wishes) - (wishes.length > 1 && followsGap(1) ? ellipsis : 0);
  let left = sizes.padding + sizes.names;
  return wishes.map((wish, at) => {
    const ample = Math.max(wish.width, sizes.text * (wish.showsValues ? WIDTH.ample : WIDTH.values));
    const width = Math.floor(Math.min(ample, wish.width + spare / wishes.length));
    if (followsGap(at)) left += Math.floor(ellipsis);
    const column = { ...wish, left, width };
    left += width;
    return column;
  });
}
