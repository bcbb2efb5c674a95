/** Joins the lines of a decision to the numbered items of the card, and cites the rule of each sentence. */

import { type LineName, LINES } from '../../catalogue/lines';
import type { Line } from './decision';
import { CARD } from './texts/en';

export interface CitedLine extends Line {
  /** Empty if it has no rule, or shares the citation of the next sentence. */
  readonly citation: string;
}

/** Neighbours from one of these lists are one item. */
const TOGETHER: readonly (readonly string[])[] = [
  ['term_adopted', 'stepped_down', 'yielded', 'leadership_lost', 'heard_leader'],
  ['already_stored', 'removed', 'appended', 'surplus_kept'],
  ['log_up_to_date', 'vote_granted', 'timer_reset'],
  ['follower_commits', 'leader_commits', 'applies'],
  ['disabled'],
];

function grouped(lines: readonly Line[]): Line[][] {
  const groups: Line[][] = [];
  for (const line of lines) {
    const last = groups.at(-1);
    if (last && TOGETHER.some((kinds) => [last[0], line].every((one) => one && kinds.includes(one.kind))))
      last.push(line);
    else groups.push([line]);
  }
  return groups;
}

/** The heading under "Rules for Servers" in Figure 2. */
function headingOf(rule: LineName): string {
  const { group } = LINES[rule];
  if (group === 'candidates' || group === 'leaders') return CARD.rules[group];
  return rule === 'timer' ? CARD.rules.followers : CARD.rules.all;
}

/** Empty for a line that Figure 2 lacks. */
function placeInFigure({ rule, section }: Line): string {
  if (!rule || section) return '';
  const { number } = LINES[rule];
  return number ? CARD.rules.numbered(number) : headingOf(rule);
}

const sourceOf = (line: Line): string => line.section || placeInFigure(line);

function cited(line: Line, next: Line | undefined): CitedLine {
  const isShared = next !== undefined && sourceOf(next) === sourceOf(line);
  return { ...line, citation: isShared ? '' : sourceOf(line) };
}

/** The first citation from Figure 2 names the figure. */
export function itemsOf(all: readonly Line[]): CitedLine[][] {
  const items = grouped(all).map((lines) => lines.map((line, at) => cited(line, lines[at + 1])));
  const first = items.flat().find((line) => line.citation && placeInFigure(line));
  const withFigure = (line: CitedLine): CitedLine =>
    line === first ? { ...line, citation: CARD.rules.figure(line.citation) } : line;
  return items.map((lines) => lines.map(withFigure));
}
