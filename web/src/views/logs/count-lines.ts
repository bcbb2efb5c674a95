/** The dots below a part: the confirmations that its leader counts. Every number in them is the engine's. */

import type { Tally } from '../../engine-data';
import { LOGS } from '../../i18n/en/logs';
import type { ServerItem } from '../../stage/scene';
import { leads } from './logs';
import { fitting, joined, NOTHING, type Sheet, words } from './sheet';
import type { Cell, Line } from './types';

const isReached = ({ voters, old = voters }: Tally): boolean => voters.have >= voters.needed && old.have >= old.needed;

function tallyAt({ logs }: Sheet, leader: ServerItem, index: number): Tally | undefined {
  const tally = index > leader.snapshotIndex ? logs.run.confirmations(leader.id, index) : null;
  if (!tally || index > leader.commitIndex) return tally ?? undefined;
  // The dots of a committed entry would puzzle if they stem from before a cut, or from another configuration.
  const isCutOff = logs.parts.some(({ servers }) => servers.includes(leader) && servers.length < tally.voters.needed);
  return isReached(tally) && !isCutOff ? tally : undefined;
}

function linesOfLeader(sheet: Sheet, leader: ServerItem, isAlone: boolean): Line[] {
  const { logs, columns, sizes } = sheet;
  const { id, commitIndex, lastIndex } = leader;
  const tallies = new Map(columns.map(({ index }) => [index, tallyAt(sheet, leader, index)]));
  // Nothing says what another implementation does with entries of older terms.
  const isSkipped = ({ index }: Cell): boolean =>
    !logs.run.isRecorded && index > commitIndex && index <= lastIndex && !tallies.get(index);
  const lineOf = (quorum: keyof Tally, names: readonly string[]): Line => {
    const dots = columns.map((column): Cell => {
      const count = tallies.get(column.index)?.[quorum];
      return { ...column, content: count ? { kind: 'dots', ...count } : NOTHING };
    });
    const cells = joined(dots, isSkipped, (width) => words(sheet, LOGS.count.skipped, width));
    return { kind: 'count', servers: [id], name: fitting(sheet, names, sizes.names), cells };
  };
  const { count } = LOGS;
  if ([...tallies.values()].some((tally) => tally?.old)) {
    const named = (texts: readonly string[]): string[] => texts.map((text) => (isAlone ? text : `S${id} ${text}`));
    return [lineOf('old', named(count.old)), lineOf('voters', named(count.new))];
  }
  const line = lineOf('voters', [count.by(id), isAlone ? count.name : count.briefly(id)]);
  return line.cells.some(({ content }) => content !== NOTHING) ? [line] : [];
}

/** A part can have two leaders, as after a heal or with a one-way cut. Each has its own count. */
export function countLines(sheet: Sheet, servers: readonly ServerItem[]): Line[] {
  const leaders = sheet.options.hidesVerdicts ? [] : servers.filter(leads);
  return leaders.flatMap((leader) => linesOfLeader(sheet, leader, leaders.length === 1));
}
