/** Chooses the indexes in view, and their widths. */

import { LOGS } from '../../i18n/en/logs';
import type { Logs } from './logs';
import { font, type Sizes } from './sizes';
import type { Column, TableOptions } from './types';

/** Widths in text sizes: of a column with terms, one with short values, one with room to spare, and of an ellipsis. */
const WIDTH = { terms: 1.9, values: 3.9, ample: 5, ellipsis: 1.2 } as const;
/** Fewer indexes do not look like a log. To show as many, all but the two most important may go without values. */
const LEAST = { indexes: 5, withValues: 2 } as const;

type Wish = Omit<Column, 'left'>;

const byIndex = (wishes: readonly Wish[]): Wish[] => [...wishes].sort((a, b) => a.index - b.index);

/** Its lists of indexes and wishes have the most important first. */
class Chooser {
  private readonly room: number;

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
    const indexes = this.counting(last, -1);
    if (indexes.length <= last - first) return undefined;
    const wide = this.withValues(indexes);
    const kept = this.options.prefersTerms && wide.length < indexes.length ? [] : wide;
    return this.squeezed(indexes, kept, 0)?.map((wish) => ({ ...wish, isSqueezed: false }));
  }

  from(first: number): Wish[] {
    return this.fill(this.counting(first, 1));
  }

  /** The end of the logs, and the index that has to stay in view. */
  latest(): Wish[] {
    const { logs, options } = this;
    const newestFirst = this.counting(logs.last, -1);
    const latest = this.fill(newestFirst);
    const isShown = (index: number): boolean => latest.some((wish) => wish.index === index && !wish.isSqueezed);
    if (isShown(logs.first)) return latest;
    const pointed = options.pointed?.flatMap(({ point }) => ('index' in point ? point.index : []))[0];
    const kept = pointed ?? options.evidence?.indexes[0] ?? logs.firstDifference();
    if (kept === undefined || !this.exists(kept)) return latest;
    // A violation can be about an entry and the one before it.
    const needsPrevious = kept === options.evidence?.indexes[0] && this.exists(kept - 1);
    if (isShown(kept) && (!needsPrevious || isShown(kept - 1))) return latest;
    // A text that points at an entry is about that part of the log. Otherwise, the news is at the end.
    const before = pointed === undefined ? LEAST.indexes - 2 : 1;
    const order = [kept, ...newestFirst.slice(0, before), kept - 1, kept + 1, ...newestFirst];
    return this.fill([...new Set(order)].filter((index) => this.exists(index)));
  }

  /** The room that these columns leave, with an ellipsis in each gap between them. */
  spare(wishes: readonly Wish[]): number {
    const indexes = new Set(wishes.map(({ index }) => index));
    const runs = wishes.filter(({ index }) => !indexes.has(index - 1)).length;
    const widths = wishes.reduce((sum, { width }) => sum + width, 0);
    return this.room - widths - Math.max(0, runs - 1) * WIDTH.ellipsis * this.sizes.text;
  }

  private exists(index: number): boolean {
    return index >= this.logs.first && index <= this.logs.last;
  }

  /** Neighbouring indexes, at most as many as the narrowest columns could show. */
  private counting(start: number, step: 1 | -1): number[] {
    const length = Math.max(1, Math.floor(this.room / (WIDTH.terms * this.sizes.text)));
    return Array.from({ length }, (_, at) => start + at * step).filter((index) => this.exists(index));
  }

  /** As many of the indexes as fit with their values, and at least one. */
  private withValues(indexes: readonly number[]): Wish[] {
    const wishes: Wish[] = [];
    for (const index of indexes) {
      const wish = this.wishOf(index);
      if (wishes.length > 0 && this.spare([...wishes, wish]) < 0) break;
      wishes.push(wish);
    }
    return wishes;
  }

  private fill(indexes: readonly number[]): Wish[] {
    const wishes = this.withValues(indexes);
    for (let count = Math.min(LEAST.indexes, indexes.length); count > wishes.length; count -= 1) {
      const squeezed = this.squeezed(indexes.slice(0, count), wishes, LEAST.withValues);
      if (squeezed) return squeezed;
    }
    return wishes;
  }

  /** All the indexes. As many as possible keep their `wide` column, and at least `valuesMin`. The others have their terms. */
  private squeezed(indexes: readonly number[], wide: readonly Wish[], valuesMin: number): Wish[] | undefined {
    const narrow = indexes.map((index) => this.termsOf(index));
    for (let count = wide.length; count >= valuesMin; count -= 1) {
      const wishes = [...wide.slice(0, count), ...narrow.slice(count)];
      if (this.spare(wishes) >= 0) return wishes;
    }
    return undefined;
  }

  private termsOf(index: number): Wish {
    const { text, small, gap } = this.sizes;
    const width = Math.max(WIDTH.terms * text, this.options.measure(String(index), font(small)) + 2 * gap);
    return { index, width, showsValues: false, isSqueezed: true };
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
  const wishes = byIndex(whole ?? (options.first ? chooser.from(options.first) : chooser.latest()));
  const spare = chooser.spare(wishes);
  let left = sizes.padding + sizes.names;
  return wishes.map((wish, at) => {
    const ample = Math.max(wish.width + sizes.gap * 2, sizes.text * (wish.showsValues ? WIDTH.ample : WIDTH.values));
    const width = Math.floor(Math.min(ample, wish.width + spare / wishes.length));
    const followsGap = at > 0 && wishes[at - 1]?.index !== wish.index - 1;
    if (followsGap) left += Math.floor(WIDTH.ellipsis * sizes.text);
    const column = { ...wish, left, width };
    left += width;
    return column;
  });
}
