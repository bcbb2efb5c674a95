/** Compares each sentence of a caption with the run, by the conditions of truth/captions.ts. */

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { Refusal } from '../src/engine/refusal';
import { Simulation } from '../src/engine/simulation';
import type { ClusterState, Glue, Input, Scenario } from '../src/engine/types';
import { CAPTIONS } from '../src/i18n/en/captions';
import { layoutFor } from '../src/stage/geometry';
import { Scene } from '../src/stage/scene';
import { CaptionPicker } from '../src/views/captions/caption-picker';
import type { Caption } from '../src/views/captions/sentences';
import { STORIES } from '../src/views/story/library';
import { instantiate } from './engine-package';
import { CONDITIONS, type Context, GENERAL } from './truth/captions';
import { Moment, type Recorded } from './truth/moment';

const ROUNDS = Number(process.env['RAFT_TRUTH_ROUNDS'] ?? 1);
/** These have a former leader that crashes, servers with different voters, and a repeated write. */
const RARE_SEEDS = [13, 23, 41];
const SEEDS = new Set([...RARE_SEEDS, ...Array.from({ length: 12 * ROUNDS }, (_, at) => at + 1)]);
const FRAME_US = 10_000;
const SPEED = 0.02;

const engine = await instantiate<Glue>('raft_wasm');
const start = (scenario: Scenario): Simulation => Simulation.start(() => engine, scenario);

interface Sentence {
  readonly kind: string;
  readonly values: readonly unknown[];
  readonly condition: typeof GENERAL | ((context: Context, ...values: readonly unknown[]) => boolean);
}

type Tree = Record<string, unknown>;

/** Each text that the catalogue has produced. */
const produced = new Map<string, Sentence>();
/** For each kind that has a condition, the sentences that were checked. */
const checked = new Map<string, (Sentence & Context)[]>();

/** Lets the catalogue note what it produces, so that no English has to be parsed. */
function watch(texts: Tree, conditions: Tree, path = ''): void {
  for (const [key, text] of Object.entries(texts)) {
    const kind = path + key;
    const condition = (conditions[key] ?? assert.fail(`${kind} has no condition`)) as Sentence['condition'];
    if (typeof condition === 'function') checked.set(kind, []);
    if (typeof text === 'object') watch(text as Tree, conditions[key] as Tree, `${kind}.`);
    if (typeof text === 'string') produced.set(text, { kind, condition, values: [] });
    if (typeof text === 'function')
      texts[key] = (...values: unknown[]): string => {
        const sentence = text(...values) as string;
        produced.set(sentence, { kind, condition, values });
        return sentence;
      };
  }
}
watch(CAPTIONS, CONDITIONS);

function sentencesIn(line = ''): Sentence[] {
  if (line === '') return [];
  for (let end = line.length; end > 0; end = line.lastIndexOf(' ', end - 1)) {
    const first = produced.get(line.slice(0, end));
    if (first) return [first, ...sentencesIn(line.slice(end + 1))];
  }
  return assert.fail(`not from the catalogue: ${line}`);
}

const isTrue = ({ condition, values, ...context }: Sentence & Context): boolean =>
  condition === GENERAL || condition(context, ...values);

function falseKinds({ text, detail, why }: Caption, now: Moment): string[] {
  const subject = Number(/S(\d+)/.exec(text)?.[1] ?? 1);
  const claims = [text, detail, why].flatMap(sentencesIn).map((sentence) => ({ ...sentence, now, subject }));
  for (const claim of claims) checked.get(claim.kind)?.push(claim);
  return claims.filter((claim) => !isTrue(claim)).map(({ kind }) => kind);
}

/** The records of a run, without those of messages and heartbeats. */
function recordsOf(simulation: Simulation): Recorded[] {
  const records = [];
  for (let after = 0; after < simulation.eventCount; after += 500)
    records.push(...simulation.notableEvents(after, 500));
  return records as unknown as Recorded[];
}

/** Checks the paused and the playing caption in each frame in which something has happened. */
function complaints(name: string, scenario: Scenario, endUs: number, playsOn = false): string[] {
  const simulation = start(scenario);
  if (playsOn) simulation.playOn();
  simulation.pass(endUs);
  const records = recordsOf(simulation);
  simulation.restart(scenario);
  if (playsOn) simulation.playOn();

  const hasRuleOff = !!scenario.options?.rules_off?.length;
  const views = [0, SPEED].map((speed) => ({ speed, picker: new CaptionPicker(simulation, !hasRuleOff) }));
  const [scene, states, seen, found] = [
    new Scene(),
    [simulation.state()],
    new Set<Caption>(),
    new Map<string, string>(),
  ];
  // The state just before an input shows what a crashed server was.
  const times = records.flatMap(({ time_us, kind }) =>
    kind === 'input_applied' ? [time_us - 1, time_us] : Math.ceil(time_us / FRAME_US) * FRAME_US,
  );
  for (const us of new Set(times.filter((it) => it >= 0 && it <= endUs).sort((a, b) => a - b))) {
    simulation.pass(us - simulation.timeUs);
    // The sentence of the harm replaces all captions. truth/harms.ts has its conditions.
    if (simulation.harm) break;
    states.push(simulation.state());
    const now = new Moment([...states], records, simulation.eventCount, hasRuleOff);
    scene.build(simulation.look(), layoutFor(900, 500, now.servers.length), 0);
    for (const { speed, picker } of views) {
      const caption = picker.pick(scene, speed, us / 1_000 / SPEED);
      // A caption that reports a start stays until it is read, even if what it started has ended.
      if (caption.opening && seen.has(caption)) continue;
      seen.add(caption);
      for (const kind of falseKinds(caption, now))
        if (!found.has(kind)) found.set(kind, `false ${kind}: ${name} at ${us} us: ${caption.text} ${caption.detail}`);
    }
  }
  simulation.dispose();
  return [...found.values()];
}

/** Something that a user can do. Half of all faults hit a leader. */
function randomInputs(
  { servers }: ClusterState,
  below: (limit: number) => number,
  number: number,
  pauses: boolean,
): Input[] {
  const any = (): number => 1 + below(servers.length);
  const ids = servers.map(({ id }) => id);
  const leaders = servers.filter(({ up, role }) => up && role === 'leader');
  const server = leaders[below(2 * leaders.length || 1)]?.id ?? any();
  const other = any();
  const writes = leaders.map(({ id }): Input => ({ kind: 'propose', value: `k${id}=${number}`, server: id }));
  const repairs = ids.flatMap((id): Input[] => [
    { kind: 'restart', server: id },
    { kind: 'resume', server: id },
  ]);
  const choices: Input[][] = [
    writes,
    writes,
    // No run has both. A resumed server can append a client's value and remove it at once, so that no state shows it.
    [pauses ? { kind: 'pause', server } : { kind: 'propose', value: `x=${number}` }],
    [{ kind: 'crash', server }],
    [{ kind: 'compact', server }],
    repairs,
    [...repairs, { kind: 'heal' }],
    [{ kind: 'heal' }],
    [{ kind: 'partition', groups: [[...new Set([server, other])]] }, ...writes],
    [{ kind: 'partition', groups: [[server], [other]] }],
    [{ kind: 'cut', from: server, to: other }],
    [
      { kind: 'cut', from: server, to: other },
      { kind: 'cut', from: other, to: server },
    ],
    ids.map((from) => ({ kind: 'cut', from, to: server })),
    [
      { kind: 'time_out', server: any() },
      { kind: 'time_out', server: other },
    ],
    [
      { kind: 'wall', wall: 1, ax: 4_000, ay: 0, bx: 4_000, by: 10_000 },
      { kind: 'set_wall', wall: 1, loss_ppm: 500_000 },
    ],
    [{ kind: 'set_members', voters: ids.filter((id) => id !== server), learners: below(2) ? [server] : [] }],
  ];
  return choices[below(choices.length)] ?? [];
}

function randomRun(seed: number): [scenario: Scenario, endUs: number] {
  let state = seed * 7_919;
  const below = (limit: number): number => {
    state = (state * 48_271) % 2_147_483_647;
    return state % limit;
  };
  const options = { pre_vote: below(4) === 0, check_quorum: below(3) === 0 };
  const simulation = start({ version: below(2) ? 1 : 2, seed, servers: [3, 4, 5, 5, 7][below(5)] ?? 5, options });
  for (let number = 1; number <= 40; number += 1) {
    for (const input of randomInputs(simulation.state(), below, number, seed % 2 === 0)) {
      try {
        simulation.apply(input);
      } catch (error) {
        if (!(error instanceof Refusal)) throw error;
      }
    }
    simulation.pass(FRAME_US * (1 + below(25)));
  }
  const run: [Scenario, number] = [simulation.scenario(), simulation.timeUs];
  simulation.dispose();
  return run;
}

const assertNone = (found: string[]): void => assert.ok(found.length === 0, `\n${found.join('\n')}`);

test('the captions of the built-in scenes are true', () => {
  assertNone(
    readdirSync('../scenarios').flatMap((file) => {
      const scenario = JSON.parse(readFileSync(`../scenarios/${file}`, 'utf8')) as Scenario;
      return complaints(file, scenario, (scenario.inputs?.at(-1)?.at_us ?? 0) + 1_000_000);
    }),
  );
});

test('captions are true while a rule is off', () => {
  assertNone(
    Object.entries(STORIES).flatMap(([rule, { off }]) => {
      const scenario = engine.glue.Playground.decode(Buffer.from(off.run, 'base64url'));
      return complaints(rule, scenario, off.steps.at(-1)?.time_us ?? 0, true);
    }),
  );
});

test('captions are true under random faults', () => {
  assertNone([...SEEDS].flatMap((seed) => complaints(`seed ${seed}`, ...randomRun(seed))));
});

test('captions are true when two old leaders lose their writes', () => {
  const simulation = start({ version: 1, seed: 1, servers: 5 });
  for (const key of ['a', 'b', 'c']) {
    simulation.pass(1_000_000);
    const leaders = simulation.state().servers.filter(({ role }) => role === 'leader');
    if (key !== 'c') simulation.apply({ kind: 'partition', groups: leaders.map(({ id }) => [id]) });
    for (const { id } of leaders)
      for (const value of [1, 2]) simulation.apply({ kind: 'propose', value: `${key}${id}=${value}`, server: id });
  }
  simulation.pass(200_000);
  simulation.apply({ kind: 'heal' });
  assertNone(complaints('three leaders', simulation.scenario(), simulation.timeUs + 300_000));
});

test('each kind of caption has occurred above, and is false at some other moment', (t) => {
  const moments = [...checked.values()].flatMap((claims) => claims.slice(0, 1).map(({ now }) => now));
  const canFail = (claim: Sentence & Context): boolean =>
    moments.some((now) => now.servers.length >= claim.now.servers.length && !isTrue({ ...claim, now }));
  t.diagnostic(`${[...checked.values()].flat().length} sentences of ${checked.size} kinds`);
  assertNone(
    [...checked]
      .filter(([, claims]) => !claims.some(canFail))
      .map(([kind, { length }]) => `${kind}: ${length} sentences`),
  );
});
