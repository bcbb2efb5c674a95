/** The groups of a partition, as the ring and the table of logs both show them. */

import type { Group } from '../../engine-data';
import type { Run } from '../../engine/run';
import { type Scene, Way } from '../../stage/scene';

/** The groups of the scene's moment; none while the cluster is connected. */
export function partitionOf(run: Run, scene: Scene): Group[] {
  const groups = scene.ways.includes(Way.cut) ? run.groups() : [];
  return groups.length > 1 ? groups : [];
}

export const isEveryServerAlone = (groups: readonly Group[]): boolean =>
  groups.every(({ servers }) => servers.length === 1);

export const isStuck = ({ outlook }: Group): boolean => outlook === 'waits' || outlook === 'no_majority';

export type GroupTone = 'good' | 'warning' | 'soft';

/** The colour of a group. Unless it `isJudged`, the colour only shows who is cut off, and gives no answer away. */
export function toneOf(group: Group, groups: readonly Group[], isJudged: boolean): GroupTone {
  if (isJudged && group.outlook === 'commits') return 'good';
  if (isJudged) return isStuck(group) ? 'warning' : 'soft';
  const isLargest = groups.every((other) => other === group || other.servers.length < group.servers.length);
  return isLargest || isEveryServerAlone(groups) ? 'soft' : 'warning';
}
