/** A fixed run before anything is judged. It tests the reading of the state, and finds the parts of Raft that the code has. */

import { Host } from '../hosted/host';
import type { HostedGlue, Line, SearchSettings, TimedAction } from '../hosted/types';
import type { Input } from '../types';
import { type Entering, GoProgram } from './go-program';
import type { Observed } from './observer';
import { type Abilities, type Build, clusterOf, DEFAULT_LINK, type Problem, problemOf, SERVER_IDS } from './protocol';

const POLL_US = 50_000;
/** The lab allows five seconds for an election. */
const WAIT_US_MAX = 5_000_000;

export interface TrialResult {
  readonly abilities: Abilities;
  readonly elects: boolean;
  readonly commits: boolean;
  readonly doubt: Problem | undefined;
  readonly settings: SearchSettings;
}

/** A run that only goes forward, and so needs no images. */
class TrialRun extends GoProgram {
  private readonly linesOf: ReturnType<Host['replayer']>;
  private readonly inputs: TimedAction[] = [];
  private readonly lines: Line[] = [];
  private nowUs = 0;

  constructor(glue: HostedGlue, build: Build, entering?: Entering) {
    super(build, entering);
    this.linesOf = new Host(glue, this).replayer(clusterOf(true));
    this.pass(0);
  }

  override save(): undefined {}

  server(id: number): Observed {
    return this.machine(id).observed;
  }

  /** The servers that consider themselves leader, highest term first. */
  get leaders(): number[] {
    const leading = this.state.machines
      .map(({ observed }) => observed)
      .filter((it) => it.phase === 'up' && it.role === 'leader');
    return leading.sort((a, b) => b.term - a.term).map(({ id }) => id);
  }

  get doubt(): Problem | undefined {
    return this.lines.map(problemOf).find((problem) => problem?.kind === 'doubt');
  }

  apply(input: Input): void {
    this.inputs.push({ at_us: this.nowUs, input });
    this.pass(0);
  }

  waitFor(condition: () => boolean): boolean {
    for (let us = 0; us < WAIT_US_MAX && !condition(); us += POLL_US) this.pass(POLL_US);
    return condition();
  }

  private pass(us: number): void {
    const schedule = { seed: 1, link: DEFAULT_LINK, inputs: this.inputs, time_us: (this.nowUs += us) };
    for (const line of this.linesOf(schedule, this.lines.length)) this.lines.push(line);
  }
}

export function runTrial(glue: HostedGlue, module: WebAssembly.Module, entering?: Entering): TrialResult {
  const world = new TrialRun(
    glue,
    { module, abilities: { saves: true, restoresVote: true, snapshots: true } },
    entering,
  );
  const server = (id: number): Observed => world.server(id);
  const waitFor = (condition: () => boolean): boolean => world.waitFor(condition);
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
  const { doubt } = world;

  for (const id of others) world.apply({ kind: 'compact', server: id });
  const snapshots = !doubt && !world.doubt && others.some((id) => server(id).base > 0);
  const abilities = { saves, restoresVote, snapshots };
  const measured = new Host(glue, new GoProgram({ module, abilities }, entering)).measure(clusterOf(saves));
  // Code that commits nothing yet would fail every schedule in the same way.
  return { abilities, elects, commits, doubt, settings: { ...measured, checks_progress: commits } };
}
