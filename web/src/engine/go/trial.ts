/** A fixed run before anything is judged. It tests the reading of the state, and finds the parts of Raft that the code has. */

import { DEFAULT_LINK } from './network';
import { type Abilities, type Problem, SERVER_IDS } from './protocol';
import { type Entering, World } from './world';

const POLL_US = 50_000;
/** The lab allows five seconds for an election. */
const WAIT_US_MAX = 5_000_000;

export interface TrialResult {
  readonly abilities: Abilities;
  readonly elects: boolean;
  readonly commits: boolean;
  readonly doubt: Problem | undefined;
}

export function runTrial(module: WebAssembly.Module, entering?: Entering): TrialResult {
  const world = new World(
    { module, abilities: { saves: true, restoresVote: true, snapshots: true } },
    { seed: 1, link: DEFAULT_LINK },
    entering,
  );
  const server = (id: number) => world.machine(id).observed;
  const waitFor = (condition: () => boolean): boolean => {
    for (let us = 0; us < WAIT_US_MAX && !condition(); us += POLL_US) world.runUntil(world.state.nowUs + POLL_US);
    return condition();
  };
  const takeDoubt = (): Problem | undefined =>
    world.takeLines().find(({ problem }) => problem?.kind === 'doubt')?.problem;
  const commit = (value: string, at: readonly number[]): boolean => {
    world.apply({ kind: 'propose', value });
    return waitFor(() =>
      at.every((id) =>
        server(id)
          .log.slice(0, server(id).applied)
          .some(([, command]) => command === value),
      ),
    );
  };

  const elects = waitFor(() => world.leaders.length > 0);
  const [first = 1] = world.leaders;
  const others = SERVER_IDS.filter((id) => id !== first);
  const commits = elects && commit('x=1', SERVER_IDS);
  if (commits) {
    // The first leader's log grows and is then shortened. As a candidate, it finally states where the log ends.
    world.apply({ kind: 'partition', groups: [[first]] });
    for (const value of ['x=2', 'x=3', 'x=4', 'x=5']) world.apply({ kind: 'propose', value });
    waitFor(() => others.includes(world.leaders[0] ?? 0));
    world.apply({ kind: 'heal' });
    commit('x=6', SERVER_IDS);
    world.apply({ kind: 'partition', groups: [[first]] });
    const { term } = server(first);
    waitFor(() => server(first).term > term);
    commit('x=7', others);
  }

  // A leader has saved its latest entry after its own vote, so that vote is on its disk unless votes are never restored.
  const [leader = 1] = world.leaders;
  const saves = world.state.machines.some(({ stateBytes }) => stateBytes > 0);
  const { term, vote } = server(leader);
  if (saves) for (const kind of ['crash', 'restart'] as const) world.apply({ kind, server: leader });
  const restoresVote = !(commits && vote === leader && server(leader).term === term && server(leader).vote === 0);
  const doubt = takeDoubt();

  for (const id of others) world.apply({ kind: 'compact', server: id });
  const snapshots = !doubt && !takeDoubt() && others.some((id) => server(id).base > 0);
  return { abilities: { saves, restoresVote, snapshots }, elects, commits, doubt };
}
