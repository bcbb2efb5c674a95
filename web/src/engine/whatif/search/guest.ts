/** The search's loop, and its side of the exchange with raft-sim/src/hosted/whatif/search.rs. A line does at most one run. */

import type { Story } from '../types';
import type { Parts } from './parts';
import type { Run, Source, World } from './types';

interface Request {
  /** `current` asks for the run in which the interpreter has stopped the search. */
  readonly do: 'create' | 'search' | 'current';
  readonly servers: readonly number[];
  readonly seed: number;
  readonly timeout_ms: number;
  /** A multiplier of the time after which a quiet period counts as stalled. */
  readonly patience: number;
  /** The kinds of story that are wanted besides harm. */
  readonly stalls: boolean;
  readonly errors: boolean;
  readonly sample: boolean;
}

interface Proposal {
  readonly claim: 'harm' | 'stall' | 'error' | 'sample';
  readonly story: Story;
}

type Work<T> = Generator<({ readonly ran: true; readonly cut_short: boolean } & Partial<Proposal>) | undefined, T>;

export function searchGuest(parts: Parts): (source: Source) => (line: string) => string {
  'use strict';
  const MOVES = 20;
  const STALL_TIMEOUTS = 8;
  /** Stalls are looked for in every third of the first runs, and in every tenth later. */
  const EARLY_RUNS = 300;
  /** After a find, further runs may give a shorter story, or one in which two leaders also damage data. */
  const SHORT_MOVES = 7;
  const RUNS_FOR_SHORTER = 60;
  const RUNS_FOR_DAMAGE = 300;
  const { parse, stringify } = JSON;
  const modelOf = parts.model(parts);
  const { shrink, storyOf } = parts.shrinker();
  let request: Request;

  /** Mulberry32. */
  const generator = (state: number) => (): number => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };

  function* search(cluster: ReturnType<typeof modelOf>): Work<never> {
    const random = generator(request.seed);
    const choose = parts.chooser(cluster, random);
    /** Whether the present run has reached the limit of calls. */
    let isCutShort = false;
    const replay = (run: Run): World => {
      const world = cluster.reset(run.servers, run.seed);
      run.moves.forEach(cluster.perform);
      return world;
    };
    const stalls = (down = 0, delays = 1): boolean =>
      cluster.stalls({
        down,
        random: generator(delays),
        timeoutMs: request.timeout_ms,
        timeouts: STALL_TIMEOUTS * request.patience,
      });
    const isUnsafe = (world: World): boolean => world.isHarmed || world.hasTwoLeaders;
    const harms = (run: Run): boolean => replay(run).isHarmed;

    function* harmStory(found: Run, isHarmed: boolean): Work<Proposal> {
      let best = isHarmed ? yield* shrink(found, harms) : undefined;
      for (
        let tried = 0;
        best ? best.moves.length > SHORT_MOVES && tried < RUNS_FOR_SHORTER : tried < RUNS_FOR_DAMAGE;
        tried += 1
      ) {
        yield;
        const [run, world] = choose(found.servers, MOVES, true);
        if (!world.isHarmed) continue;
        const short = yield* shrink(run, harms);
        if (!best || short.moves.length < best.moves.length) best = short;
        tried += RUNS_FOR_SHORTER / 2;
      }
      best ??= yield* shrink(found, (run) => replay(run).hasTwoLeaders);
      return { claim: 'harm', story: storyOf(best) };
    }

    /** The first runs have no moves: for each size, one with all servers and one with a minority down. */
    function* stallRun(number: number): Work<Proposal | undefined> {
      const { servers } = request;
      const size = servers[(number >> 1) % servers.length] as number;
      const length = number < 2 * servers.length ? 0 : 1 + Math.floor(random() * 7);
      const [steps, world] = choose(size, length, false);
      isCutShort = world.isCutShort;
      if (isUnsafe(world)) return yield* harmStory(steps, world.isHarmed);
      let down = 0;
      for (let left = number % 2 ? (size - 1) >> 1 : 0, id = size; left > 0; id -= 1) {
        const bit = 1 << (length === 0 ? id : 1 + Math.floor(random() * size));
        if (!(down & bit)) [down, left] = [down | bit, left - 1];
      }
      const run = { ...steps, down };
      const isStalled = stalls(down);
      if (isUnsafe(world)) return { claim: 'harm', story: storyOf(run) };
      if (!isStalled) return world.failures > 0 && request.errors ? { claim: 'error', story: storyOf(run) } : undefined;
      // The replay has other delays, so a stall must not depend on them.
      const shows = (run: Run): boolean => [1, 2].every((delays) => replay(run) && stalls(run.down, delays));
      if (length === 0 && down === 0) return { claim: 'stall', story: storyOf(run) };
      yield;
      return shows(run) ? { claim: 'stall', story: storyOf(yield* shrink(run, shows)) } : undefined;
    }

    function* harmRun(number: number): Work<Proposal | undefined> {
      const { servers } = request;
      // The first size gets two runs of three, as small clusters give short stories.
      const size = servers[number % 3 === 2 && servers[1] ? 1 + (Math.floor(number / 3) % (servers.length - 1)) : 0];
      const [run, world] = choose(size as number, MOVES, true);
      isCutShort = world.isCutShort;
      if (isUnsafe(world)) return yield* harmStory(run, world.isHarmed);
      if (world.failures > 0 && request.errors)
        return {
          claim: 'error',
          story: storyOf(yield* shrink(run, (it) => it.moves.length > 0 && replay(it).failures > 0)),
        };
      if (!request.sample) return undefined;
      // The checks of properties take a step as atomic.
      return { claim: 'sample', story: storyOf({ ...run, moves: run.moves.map((it) => ({ ...it, tornServer: 0 })) }) };
    }

    for (let number = 0, stallRuns = 0; ; number += 1) {
      const isStallRun = request.stalls && !request.sample && number % (number < EARLY_RUNS ? 3 : 10) === 1;
      const proposal = yield* isStallRun ? stallRun(stallRuns) : harmRun(number - stallRuns);
      if (isStallRun) stallRuns += 1;
      yield { ran: true, cut_short: isCutShort, ...proposal };
    }
  }

  return (source) => {
    const cluster = modelOf(source);
    const work = search(cluster);
    return (line) => {
      request = parse(line) as Request;
      if (request.do === 'search') return stringify(work.next().value ?? {});
      if (request.do === 'create') return '{}';
      cluster.clear();
      return stringify({ story: storyOf(cluster.current()) });
    };
  };
}
