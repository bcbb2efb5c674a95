/**
 * Finds the fields of a Raft by their behaviour in a survey run: the term is what GetState returns, the log is what grows
 * with Start, and the offset is what moves with Snapshot. Names only decide between fields that behave alike.
 */

type Row = Readonly<Record<string, number | string>>;

/** A server's numbers and tables (web/go/labrpc/survey.go), with what was known about it from outside. */
export interface Sample {
  readonly fields: Readonly<Record<string, number | readonly Row[]>>;
  readonly term: number;
  readonly applied: number;
  /** The index of the latest call of Snapshot; 0 before the first. */
  readonly snapshot: number;
  /** If it was taken when the server voted, the candidate, counted from 0. Any other sample was taken at rest. */
  readonly vote?: number;
  readonly me: number;
}

export interface Survey {
  /** The first is of a new server. */
  readonly samples: readonly Sample[];
  /** What Start returned for each command. */
  readonly started: ReadonlyMap<string, { readonly index: number; readonly term: number }>;
}

/** A key of a sample, and what to add to its value. */
interface Counter {
  readonly key: string;
  readonly offset: number;
}

interface BaseField extends Counter {
  /** The row of the log that has the field; undefined for a field of the Raft. */
  readonly row: number | undefined;
  readonly initial: number;
}

interface Column {
  readonly table: string;
  readonly column: string;
}

export interface FieldLayout {
  readonly term: Counter;
  /** Some code needs none, because it votes only when it enters a term. */
  readonly vote: Counter | undefined;
  readonly commit: Counter;
  readonly commands: Column;
  readonly terms: Column;
  /** The index of the first row without a snapshot, and its distance from the snapshot's index with one. */
  readonly firstIndex: number;
  readonly firstAfterBase: number;
  /** Empty if Snapshot did not shorten the log. The first field that has changed counts. */
  readonly bases: readonly BaseField[];
  /** The last index, if the log keeps deleted entries after it. */
  readonly end?: Counter;
  /** Whether Start and applyCh count only commands, although the log also has no-ops. */
  readonly hidesNoops: boolean;
}

/** `method` stands for the user's PlaygroundState. */
export type Layout = FieldLayout | 'method';

/** The share of samples in which a field must fit, because the code may have bugs or be in the middle of a change. */
const SHARE_MIN = 0.7;
const NO_FIELD: Counter = { key: ' ', offset: 0 };

export const namesOf = (key: string): string[] => key.slice(key.indexOf(' ') + 1).split('.');
const nameOf = (key: string): string => (namesOf(key).at(-1) ?? '').replaceAll('_', '').toLowerCase();
const named = (key: string, pattern: RegExp): number => Number(pattern.test(nameOf(key)));
const keysOf = (records: readonly object[]): string[] => [...new Set(records.flatMap((record) => Object.keys(record)))];
const numberIn = (record: object | undefined, key: string): number | undefined => {
  const value = (record as Record<string, unknown> | undefined)?.[key];
  return typeof value === 'number' ? value : undefined;
};
const rowsIn = ({ fields }: Sample, table: string): readonly Row[] =>
  Array.isArray(fields[table]) ? (fields[table] as Row[]) : [];
const shareOf = <T>(items: readonly T[], fits: (item: T) => boolean): number =>
  items.filter(fits).length / (items.length || 1);

/** The first item with the highest score above 0. */
function best<T>(items: readonly T[], score: (item: T) => number): T | undefined {
  const scores = items.map(score);
  const highest = Math.max(0, ...scores);
  return highest > 0 ? items[scores.indexOf(highest)] : undefined;
}

/** The value that all items have; undefined if they differ or there are none. */
const constantOf = <T>(values: readonly T[]): T | undefined => (new Set(values).size === 1 ? values[0] : undefined);

/** Undefined if the term, the commit index or the log was not found. */
export function findLayout(survey: Survey): FieldLayout | undefined {
  const { samples } = survey;
  const numbers = keysOf(samples.map(({ fields }) => fields)).filter((key) =>
    samples.some(({ fields }) => numberIn(fields, key) !== undefined),
  );
  const resting = samples.filter(({ vote }) => vote === undefined);
  const [term, commands] = [findTerm(numbers, samples), findCommands(resting)];
  const vote = findVote(numbers, samples, commands && findCutOffLeader(resting, commands));
  const [terms, commit] = [commands && findTerms(survey, resting, commands), findCommit(numbers, resting)];
  if (!term || !commands || !terms || !commit) return undefined;

  const firstOf = (sample: Sample): number[] =>
    rowsIn(sample, commands.table).flatMap((row, position) => {
      const index = survey.started.get(row[commands.column] as string)?.index;
      return index === undefined ? [] : [index - position];
    });
  const whole = resting.filter(({ snapshot }) => snapshot === 0);
  const afterPlaceholders = 1 - rowsIn(samples[0] as Sample, commands.table).length;
  const constantFirst = constantOf(whole.flatMap(firstOf));
  const hidesNoops = constantFirst === undefined || constantFirst < Math.min(0, afterPlaceholders);
  const firstIndex = hidesNoops ? afterPlaceholders : constantFirst;
  const shortened = resting.flatMap((sample) => {
    const first = constantOf(firstOf(sample)) ?? firstIndex;
    return !hidesNoops && sample.snapshot > 0 && first > firstIndex ? [{ sample, first }] : [];
  });
  const others = numbers.filter((key) => key !== commit.key);
  const end = hidesNoops ? undefined : findEnd(others, whole, commands.table, firstIndex);
  return {
    term,
    vote,
    commit,
    commands,
    terms,
    firstIndex,
    hidesNoops,
    ...(end && { end }),
    ...findBases(numbers, commands.table, whole, shortened),
  };
}

function findTerm(numbers: readonly string[], samples: readonly Sample[]): Counter | undefined {
  const key = best(numbers, (one) => {
    const share = shareOf(samples, ({ fields, term }) => fields[one] === term);
    return share < SHARE_MIN ? 0 : share + named(one, /^(cur\w*)?term$/) / 10;
  });
  return key === undefined ? undefined : { key, offset: 0 };
}

/** Only the leader that the survey cuts off has several entries more than it has applied. */
const findCutOffLeader = (resting: readonly Sample[], { table }: Column): Sample | undefined =>
  resting.find((sample) => rowsIn(sample, table).length > sample.applied + 5);

function findVote(numbers: readonly string[], samples: readonly Sample[], leader?: Sample): Counter | undefined {
  const voting = samples.filter(({ vote }) => vote !== undefined);
  const counters = [0, -1].flatMap((offset) => numbers.map((key) => ({ key, offset })));
  return best(counters, ({ key, offset }) => {
    const fits = ({ fields, vote = 0 }: Sample): boolean => fields[key] === vote - offset;
    const share = Math.min(
      shareOf(voting, fits),
      shareOf(
        voting.filter(({ vote, me }) => vote !== me),
        fits,
      ),
    );
    // If no message states a vote, a leader's own vote shows whether servers count from 1.
    const countsFromOne = voting.length === 0 && leader && leader.fields[key] === leader.me + 1;
    // Code that forgets to set its vote must still be read.
    const isUsual = offset === (countsFromOne ? -1 : 0) && named(key, /^voted?(for|to)$/) === 1;
    return share < SHARE_MIN && !isUsual ? 0 : share + named(key, /vote/) / 2;
  });
}

/** The commit index follows what is applied, and stays behind the log of a leader that is cut off. */
function findCommit(numbers: readonly string[], resting: readonly Sample[]): Counter | undefined {
  const applying = resting.filter(({ applied }) => applied > 0);
  const offsetOf = (key: string): number | undefined =>
    constantOf(applying.map(({ fields, applied }) => applied - (numberIn(fields, key) ?? NaN)));
  const follows = (key: string): boolean =>
    Math.abs(offsetOf(key) ?? NaN) <= 1 && constantOf(applying.map(({ applied }) => applied)) === undefined;
  const key = best(
    numbers,
    (one) =>
      2 * Number(follows(one)) +
      named(one, /commit/) +
      named(one, /^commit(t?ed)?(index|idx)$/) -
      3 * named(one, /appl/),
  );
  if (key === undefined) return undefined;
  return { key, offset: (follows(key) ? offsetOf(key) : undefined) ?? -(numberIn(resting[0]?.fields, key) ?? 0) };
}

/** The log holds commands before they are applied, and loses those that a new leader overwrites. */
function findCommands(resting: readonly Sample[]): Column | undefined {
  const tables = keysOf(resting.map(({ fields }) => fields));
  const columns = tables.flatMap((table) =>
    keysOf(resting.flatMap((sample) => rowsIn(sample, table))).map((column) => ({ table, column })),
  );
  const whole = resting.filter(({ snapshot }) => snapshot === 0);
  return best(columns, ({ table, column }) => {
    const counts = whole.map((sample) => rowsIn(sample, table).filter((row) => typeof row[column] === 'string').length);
    const total = counts.reduce((sum, count) => sum + count, 0);
    return total > 0 ? total + named(table, /log|entr/) / 2 : 0;
  });
}

/** The terms are a column of the log, or a table beside it. */
function findTerms({ started }: Survey, resting: readonly Sample[], commands: Column): Column | undefined {
  const known = resting.flatMap((sample) =>
    rowsIn(sample, commands.table).flatMap((row, position) => {
      const term = started.get(row[commands.column] as string)?.term;
      return term === undefined ? [] : [{ sample, position, term }];
    }),
  );
  const tables = [commands.table, ...keysOf(resting.map(({ fields }) => fields))];
  const columns = tables.flatMap((table) =>
    keysOf(resting.flatMap((sample) => rowsIn(sample, table))).map((column) => ({ table, column })),
  );
  return best(columns, ({ table, column }) => {
    const share = shareOf(known, ({ sample, position, term }) => rowsIn(sample, table)[position]?.[column] === term);
    return share < SHARE_MIN ? 0 : share + named(column, /term/) / 10;
  });
}

/** Some code overwrites its log and never shortens it. Its end follows the last row, except after a conflict. */
function findEnd(
  numbers: readonly string[],
  whole: readonly Sample[],
  table: string,
  firstIndex: number,
): Counter | undefined {
  const counters = [0, -1].flatMap((offset) => numbers.map((key) => ({ key, offset })));
  return counters.find(({ key, offset }) => {
    const readings = whole.map((sample) => ({
      end: (numberIn(sample.fields, key) ?? NaN) + offset,
      lastRow: firstIndex + rowsIn(sample, table).length - 1,
      applied: sample.applied,
    }));
    return (
      readings.every(({ end, lastRow, applied }) => end === lastRow || end === applied) &&
      readings.some(({ end, lastRow }) => end < lastRow) &&
      // Only the end grows by several entries on a leader that is cut off.
      readings.some(({ end, applied }) => end > applied + 4)
    );
  });
}

/** An offset keeps its value until the first snapshot, and then moves with the log's first row. */
function findBases(
  numbers: readonly string[],
  table: string,
  whole: readonly Sample[],
  shortened: readonly { readonly sample: Sample; readonly first: number }[],
): Pick<FieldLayout, 'bases' | 'firstAfterBase'> {
  const distances = shortened.map(({ sample, first }) => first - sample.snapshot);
  const firstAfterBase = best(distances, (distance) => shareOf(distances, (other) => other === distance)) ?? 0;
  if (new Set(shortened.map(({ first }) => first)).size < 2 || firstAfterBase > 1)
    return { bases: [], firstAfterBase: 0 };
  const find = (row?: number): BaseField[] => {
    const keys = row === undefined ? numbers : keysOf(shortened.map(({ sample }) => rowsIn(sample, table)[row] ?? {}));
    const valueIn = (sample: Sample, key: string): number | undefined =>
      numberIn(row === undefined ? sample.fields : rowsIn(sample, table)[row], key);
    const fitting = keys.flatMap((key) => {
      const offset = constantOf(
        shortened.map(({ sample, first }) => first - firstAfterBase - (valueIn(sample, key) ?? NaN)),
      );
      const before = whole.flatMap((sample) => valueIn(sample, key) ?? []);
      const initial = before.length > 0 ? constantOf(before) : 0;
      return offset === undefined || Number.isNaN(offset) || initial === undefined
        ? []
        : [{ key, offset, initial, row }];
    });
    const found = best(
      fitting,
      ({ key }) =>
        3 +
        named(key, /includ|base|offset|first|index0|start/) -
        2 * Number(/wait|pend|cache|ready|msg|args/i.test(key)),
    );
    return found ? [found] : [];
  };
  const [own, inRow] = [find(), find(0)];
  // A placeholder is always there. Without one, the log may be empty.
  const bases = firstAfterBase <= 0 ? [...inRow, ...own] : [...own, ...inRow];
  return { firstAfterBase, bases: bases.length > 0 ? bases : find(1) };
}

/** The layout as web/go/labrpc/state.go reads it: signed integers of variable length. */
export function encodeLayout(layout: Layout | undefined): number[] {
  const path = (key: string): number[] => {
    const indexes = key.slice(0, key.indexOf(' ')).split('.').filter(Boolean).map(Number);
    return [indexes.length, ...indexes];
  };
  const counter = ({ key, offset }: Counter): number[] => [...path(key), offset];
  const numbers =
    typeof layout !== 'object'
      ? [layout ? 2 : 0]
      : [
          1,
          ...[layout.term, layout.vote ?? NO_FIELD, layout.commit, layout.end ?? NO_FIELD].flatMap(counter),
          ...[layout.commands, layout.terms].flatMap(({ table, column }) => [...path(table), ...path(column)]),
          layout.firstIndex,
          layout.firstAfterBase,
          layout.bases.length,
          ...layout.bases.flatMap((base) => [...counter(base), (base.row ?? -1) + 1, base.initial]),
        ];
  return numbers.flatMap((number) => {
    const bytes: number[] = [];
    let rest = number < 0 ? -2 * number - 1 : 2 * number;
    for (; rest >= 128; rest = Math.floor(rest / 128)) bytes.push(128 + (rest % 128));
    return [...bytes, rest];
  });
}
