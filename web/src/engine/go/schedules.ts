/** The random schedules of "Find a bug". */

import type { LinkSetting } from '../fault-settings';
import type { Input } from '../types';
import { DEFAULT_LINK, draw } from './network';
import { type Abilities, type Schedule, SERVER_IDS } from './protocol';
import type { World } from './world';

const SCHEDULE_US = 6_000_000;
/** Every eighth schedule is three times as long, for code with long timeouts. */
export const lengthUs = (seed: number): number => SCHEDULE_US * (seed % 8 === 0 ? 3 : 1);

const LINKS: readonly LinkSetting[] = [
  { ...DEFAULT_LINK, delay_us_min: 1_000, delay_us_max: 10_000, delay_tail_us: 60_000, loss_ppm: 50_000 },
  DEFAULT_LINK,
  { ...DEFAULT_LINK, delay_us_min: 1_000, delay_us_max: 50_000, loss_ppm: 100_000 },
];

export const setupOf = (seed: number): Omit<Schedule, 'inputs'> => ({
  seed,
  link: LINKS[seed % LINKS.length] as LinkSetting,
});

/** The inputs of one turn. Faults aim at leaders and at replies in flight, where they matter most. */
export function* randomInputs(
  world: World,
  { saves, snapshots }: Abilities,
  seed: number,
  below: (limit: number) => number,
): Generator<Input> {
  const { network, messages, inputs } = world.state;
  // Each schedule omits some kinds of faults, so that the others can go further.
  const [crashes, holds, compacts] = [1, 2, 3].map((kind) => draw(seed, kind) % 2 === 0);
  const chance = (percent: number): boolean => below(100) < percent;
  const pick = (ids: readonly number[]): number => ids[below(ids.length)] ?? 1;
  const [up, { leaders }] = [SERVER_IDS.filter((id) => world.isUp(id)), world];
  const proposals = (): number => inputs.filter(({ input }) => input.kind === 'propose').length;
  const target = (): number => pick(leaders.length > 0 && chance(70) ? leaders.slice(0, 1) : up);

  for (const server of leaders) if (chance(15)) yield { kind: 'propose', server, value: `x=${proposals() + 1}` };
  for (const server of SERVER_IDS) if (!up.includes(server) && chance(12)) yield { kind: 'restart', server };
  if (saves && crashes && up.length > 3 && chance(3)) yield { kind: 'crash', server: target() };
  if (snapshots && compacts && chance(8)) yield { kind: 'compact', server: target() };
  if (leaders.length > 0 && chance(4)) {
    const minority = [target(), chance(50) ? pick(up) : 0];
    yield {
      kind: 'partition',
      groups: [true, false].map((inside) => SERVER_IDS.filter((id) => minority.includes(id) === inside)),
    };
  } else if (network.links.some(({ cut }) => cut) && chance(3)) yield { kind: 'heal' };
  if (!holds) return;
  if ([...messages].some(({ heldUs }) => heldUs !== null) && chance(4)) yield { kind: 'release_all' };
  const flying = [...messages].filter(({ heldUs }) => heldUs === null);
  const delayed = chance(3)
    ? flying
    : chance(50)
      ? flying.filter(({ content }) => content.isReply && content.send.vote)
      : [];
  for (const { from, to } of delayed) yield { kind: 'hold_latest', from, to };
}
