/** Places the names of actions in one row, so that none overlaps another or leaves the timeline. */

import type { Mark } from '../../engine/timeline-marks';
import { PAST } from '../../i18n/en/timeline';
import { type Name, nameOf, sharedName } from './action-names';
import { type Axis, xOf } from './timeline-layout';

/** Actions within this distance share a label. */
const GROUP_PX = 8;
const LISTED_NAMES_MAX = 3;
export const TICK_GAP_PX = 4;
const LABEL_GAP_PX = 4;

interface Group {
  /** The place of its tick. */
  readonly x: number;
  readonly names: Name[];
  /** The latest name of the highest rank. */
  main: Name;
}

/** It reaches from `left` to `right`, and has its tick at one of these. */
export interface Label extends Group {
  readonly left: number;
  readonly right: number;
}

function addName(group: Group, name: Name): void {
  const last = group.names.at(-1);
  const shared = last && sharedName(last, name);
  if (shared) group.names.pop();
  const added = shared ?? name;
  group.names.push(added);
  if (added.rank >= group.main.rank) group.main = added;
}

function groupsOf(marks: readonly Mark[], axis: Axis): Group[] {
  const groups: Group[] = [];
  for (const mark of marks) {
    const name = mark.us >= axis.firstUs && nameOf(mark);
    if (!name) continue;
    const x = xOf(mark.us, axis);
    const group = groups.at(-1);
    if (!group || Math.abs(x - group.x) > GROUP_PX) {
      groups.push({ x, names: [name], main: name });
    } else {
      addName(group, name);
    }
  }
  return groups;
}

/** The ways to label a group, best first: with all names or the main one, after the tick or before it. */
function choicesFor(group: Group, axis: Axis): Label[] {
  const { x, names: all, main } = group;
  const wordings = all.length <= LISTED_NAMES_MAX ? [all] : [];
  if (all.length > 1) wordings.push([{ ...main, text: PAST.andMore(main.text, all.length - 1) }], [main]);
  return wordings.flatMap((names) => {
    const width = TICK_GAP_PX + axis.textWidth(names.map(({ text }) => text).join(PAST.nameSeparator));
    return [
      { ...group, names, left: x, right: x + width },
      { ...group, names, left: x - width, right: x },
    ];
  });
}

/** Faults get their room before writes, and later actions before earlier ones. */
export function layOutLabels(marks: readonly Mark[], axis: Axis): Label[] {
  const labels: Label[] = [];
  const fits = ({ left, right }: Label): boolean =>
    left >= 0 &&
    right <= axis.widthPx &&
    labels.every((other) => right + LABEL_GAP_PX <= other.left || other.right + LABEL_GAP_PX <= left);
  const groups = groupsOf(marks, axis).sort((a, b) => b.main.rank - a.main.rank || b.x - a.x);
  const sparesOtherTicks = (label: Label): boolean =>
    groups.every(({ x }) => x === label.x || x + LABEL_GAP_PX <= label.left || label.right + LABEL_GAP_PX <= x);
  for (const group of groups) {
    const choices = choicesFor(group, axis).filter(fits);
    const label = choices.find((choice) => choice.names === group.names && sparesOtherTicks(choice)) ?? choices[0];
    if (label) labels.push(label);
  }
  return labels.sort((a, b) => a.x - b.x);
}
