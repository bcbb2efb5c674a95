/** Makes a run short, and writes it as a story. */

import type { Step, Story } from '../types';
import type { Move, Run } from './types';

export interface Shrinker {
  /** Yields after each attempt. `shows` must hold for the given run. */
  shrink(run: Run, shows: (run: Run) => boolean): Generator<undefined, Run>;
  storyOf(run: Run): Story;
}

export function shrinker(): Shrinker {
  'use strict';
  const idsOf = (mask: number): number[] => [1, 2, 3, 4, 5, 6, 7, 8, 9].filter((id) => (mask >> id) & 1);

  /** Numbers the servers in the order in which they appear. */
  function renumbered({ servers, moves, down }: Run): Partial<Run> {
    const named = moves.flatMap(({ server, reach, deaf }) => [server, ...idsOf(reach), ...idsOf(deaf)]);
    const order = [...new Set([0, ...named, ...idsOf((2 << servers) - 1)])];
    const id = (old: number): number => order.indexOf(old);
    const mask = (old: number): number => idsOf(old).reduce((sum, it) => sum | (1 << id(it)), 0);
    const moved = (move: Move): Move => ({
      ...move,
      server: id(move.server),
      key: move.key && { ...move.key, from: id(move.key.from), to: id(move.key.to) },
      reach: mask(move.reach),
      deaf: mask(move.deaf),
      tornServer: id(move.tornServer),
    });
    return { moves: moves.map(moved), ...(down !== undefined && { down: mask(down) }) };
  }

  function simplifications({ tornServer, reach, deaf, rounds, times, key, random }: Move): Partial<Move>[] {
    return [
      tornServer > 0 && { tornServer: 0 },
      deaf > 0 && { reach: reach | deaf, deaf: 0 },
      ...idsOf(reach | deaf).map((id) => ({ reach: reach & ~(1 << id), deaf: deaf & ~(1 << id) })),
      rounds > 1 && { rounds: 1 },
      times > 1 && { times: times - 1 },
      key && key.nth > 0 && { key: { ...key, nth: 0 } },
      random > 1 && { random: 1 },
    ].filter((change) => typeof change === 'object');
  }

  function* shrink(found: Run, shows: (run: Run) => boolean): Generator<undefined, Run> {
    let run = found;
    function* take(change: Partial<Run>): Generator<undefined, boolean> {
      const other = { ...run, ...change };
      yield;
      if (!shows(other)) return false;
      run = other;
      return true;
    }
    const without = (drops: (at: number) => boolean): Partial<Run> => ({
      moves: run.moves.filter((_, at) => !drops(at)),
    });

    for (let before = Infinity; run.moves.length < before;) {
      before = run.moves.length;
      for (let size = before >> 1 || 1; size > 0; size >>= 1)
        for (let end = run.moves.length; end > 0; end -= size)
          yield* take(without((at) => at >= end - size && at < end));
      for (let at = 0; at < run.moves.length; at += 1) {
        for (let tried = 0; ;) {
          const change = simplifications(run.moves[at] as Move)[tried];
          if (!change) break;
          const moves = run.moves.map((move, other) => (other === at ? { ...move, ...change } : move));
          if (!(yield* take({ moves }))) tried += 1;
        }
      }
      // Pairs cost the most, so they come last.
      for (let a = 0; a < run.moves.length && run.moves.length === before; a += 1)
        for (let b = a + 1; b < run.moves.length; b += 1) yield* take(without((at) => at === a || at === b));
    }
    for (const id of idsOf(run.down ?? 0)) yield* take({ down: (run.down ?? 0) & ~(1 << id) });
    yield* take(renumbered(run));
    yield* take({ seed: 1 });
    return run;
  }

  function storyOf({ servers, seed, moves, down }: Run): Story {
    const stepOf = ({
      kind,
      server,
      name,
      times,
      random,
      key,
      reach,
      deaf,
      rounds,
      tornServer,
      tornSaves,
    }: Move): Step => {
      const step = moves.findIndex(({ id }) => id === key?.by) + 1;
      return {
        do: kind,
        server,
        ...(kind === 'timer' && { name, times, random }),
        ...(key && { message: { step, from: key.from, to: key.to, type: key.type, reply: key.reply, nth: key.nth } }),
        reach: idsOf(reach),
        deaf: idsOf(deaf),
        rounds,
        ...(tornServer > 0 && { tear: { server: tornServer, saves: tornSaves } }),
      };
    };
    return {
      version: 1,
      servers,
      seed,
      steps: moves.map(stepOf),
      ...(down !== undefined && { quiet: { down: idsOf(down) } }),
    };
  }

  return { shrink, storyOf };
}
