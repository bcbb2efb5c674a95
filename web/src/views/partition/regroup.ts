/** Finds the inputs that turn the present groups into others, and leave all faults within a group as they are. */

import type { Frame } from '../../engine/frame';
import { LINK } from '../../engine/frame-layout';
import type { Input } from '../../engine/types';
import type { Point } from '../../stage/geometry';
import { type Scene, Way } from '../../stage/scene';
import { crosses } from './regions';

/** Lists each server once. */
export type Grouping = readonly (readonly number[])[];

export const groupOf = (grouping: Grouping, server: number): readonly number[] =>
  grouping.find((group) => group.includes(server)) ?? [];

/** The servers leave their groups, and form one. */
export const gathered = (grouping: Grouping, servers: readonly number[]): Grouping =>
  [servers, ...grouping.map((group) => group.filter((id) => !servers.includes(id)))].filter(
    (group) => group.length > 0,
  );

/** The servers leave their groups. Those from the same group stay together. */
export const divided = (grouping: Grouping, servers: readonly number[]): Grouping =>
  grouping.reduce(
    (result, group) =>
      gathered(
        result,
        group.filter((id) => servers.includes(id)),
      ),
    grouping,
  );

/** Whether these walls and cuts would leave every group in one piece. */
export function isPartialCut(inputs: readonly Input[], scene: Scene, before: Grouping): boolean {
  const place = (id: number): Point => {
    const { stageX: x, stageY: y } = scene.servers.at(id - 1);
    return { x, y };
  };
  const isCut = (from: number, to: number): boolean =>
    inputs.some((input) => {
      if (input.kind === 'wall') return crosses(input, place(from), place(to));
      return input.kind === 'cut' ? input.from === from && input.to === to : input.kind === 'partition';
    });
  return before.every((group) => {
    const reached = new Set(group.slice(0, 1));
    for (const from of reached)
      for (const to of group)
        if (to !== from && scene.way(from, to) !== Way.cut && !(isCut(from, to) && isCut(to, from))) reached.add(to);
    return reached.size === group.length;
  });
}

/** `moved` are the servers that the user has pointed at. Their cuts outlast any wall. */
export function regroupInputs(
  frame: Frame,
  scene: Scene,
  before: Grouping,
  after: Grouping,
  moved: readonly number[],
): Input[] {
  const ids = before.flat().sort((a, b) => a - b);
  const links = ids.flatMap((from) => ids.filter((to) => to !== from).map((to) => ({ from, to })));
  const has = (bit: number, from: number, to: number): boolean => (frame.link(from - 1, to - 1) & bit) !== 0;
  const together = (grouping: Grouping, from: number, to: number): boolean => groupOf(grouping, from).includes(to);

  const joined = links.filter(({ from, to }) => together(after, from, to) && !together(before, from, to));
  const wallsInTheWay = scene.walls.items
    .slice(0, scene.walls.count)
    .filter(
      (wall) =>
        wall.othersPermille === 0 &&
        joined.some(({ from, to }) => crosses(wall, scene.servers.at(from - 1), scene.servers.at(to - 1))),
    );

  const needsCut = (from: number, to: number): boolean => {
    if (together(after, from, to)) return together(before, from, to) && has(LINK.byHand, from, to);
    // Cuts take over what a removed wall did for the other servers.
    return has(LINK.byHand, from, to) || wallsInTheWay.length > 0 || moved.includes(from) || moved.includes(to);
  };
  const changed = links.filter(
    ({ from, to }) =>
      needsCut(from, to) !== has(LINK.byHand, from, to) || (has(LINK.flaps, from, to) && !together(after, from, to)),
  );

  // One `partition` sets every link. It serves unless that would mend a single cut, or end a link's flapping.
  const sides = ids.reduce<Grouping>(
    (result, id) =>
      gathered(
        result,
        ids.filter((other) => !needsCut(id, other)),
      ),
    [],
  );
  const isPartition = links.every(
    ({ from, to }) => needsCut(from, to) !== together(sides, from, to) && !has(LINK.flaps, from, to),
  );
  const removals = wallsInTheWay.map(({ id }): Input => ({ kind: 'remove_wall', wall: id }));
  if (!isPartition || changed.length === 0)
    return [
      ...changed.map((link): Input => ({ kind: needsCut(link.from, link.to) ? 'cut' : 'uncut', ...link })),
      ...removals,
    ];
  if (sides.length === 1 && removals.length === scene.walls.count) return [{ kind: 'heal' }];
  return [
    { kind: 'partition', groups: sides.map((side) => [...side]).sort((a, b) => a.length - b.length) },
    ...removals,
  ];
}
