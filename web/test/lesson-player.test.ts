import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import type { AnyGlue } from '../src/engine/instance';
import type { Lesson, LessonGlue, Work } from '../src/engine/lessons/types';
import { Refusal } from '../src/engine/refusal';
import { type Listener, Session } from '../src/engine/session';
import type { Glue, Input, Instance } from '../src/engine/types';
import { ClipPlayer, type Playback } from '../src/shell/lessons/clip-player';
import { StepPlayer } from '../src/shell/lessons/step-player';

async function instantiate<T extends AnyGlue>(name: string): Promise<Omit<Instance, 'glue'> & { glue: T }> {
  const glue = (await import(pathToFileURL(`pkg/${name}.js`).href)) as T;
  return {
    glue,
    memory: glue.initSync({ module: new WebAssembly.Module(readFileSync(`pkg/${name}_bg.wasm`)) }).memory,
    said: [],
  };
}

const simulator = await instantiate<Glue>('raft_wasm');
const { glue } = await instantiate<LessonGlue>('raft_wasm_lesson');
const FRAME_MS = 100;
const fileOf = (folder: string): string => `../lessons/${folder}/${basename(folder)}.lesson.md`;

function load(folder: string): Lesson {
  const text = readFileSync(fileOf(folder), 'utf8');
  return new glue.Lesson(
    text,
    glue.Lesson.scene_files(text).map((name) => readFileSync(`../lessons/${folder}/${name}`, 'utf8')),
  );
}

/** A step on a page without DOM, with animations and a simulated clock. */
class Page {
  readonly live = new Session(
    () => simulator,
    { version: 1 },
    new Proxy({} as Listener, { get: () => () => ({ servers: { count: 0 } }) }),
  );
  readonly clips: ClipPlayer;
  readonly player: StepPlayer;
  work: Work | undefined;
  private nowMs = 0;

  constructor(lesson: Lesson, step: number) {
    const { live } = this;
    const ui: Playback = {
      running: () => live,
      open: (scenario) => live.restart(scenario),
      play: () => live.player.play(),
      pause: () => live.player.pause(),
      beforeScene: {},
      started: {},
    };
    this.clips = new ClipPlayer(ui, () => false);
    this.player = new StepPlayer(ui, this.clips, lesson, step, {
      answered: () => undefined,
      changed: () => undefined,
      finished: (work) => (this.work = work),
    });
    this.player.begin(true);
    this.wait();
  }

  act(input: Input): void {
    let applied = true;
    this.clips.protectBranch();
    try {
      this.live.input(input);
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      applied = false;
    }
    this.player.dispatched([input], applied);
  }

  /** Runs frames until time stands. */
  wait(): void {
    const untilMs = this.nowMs + 12_000;
    do {
      this.live.frame((this.nowMs += FRAME_MS));
      this.player.frame(false);
      assert.ok(this.nowMs < untilMs, 'the learner waits too long');
    } while (this.live.player.playing);
  }
}

test('every shipped task ends when the learner makes its inputs wherever the page pauses', () => {
  const folders = readdirSync('../lessons', { recursive: true, encoding: 'utf8' }).filter((folder) =>
    existsSync(fileOf(folder)),
  );
  const unfinished: string[] = [];
  assert.ok(folders.includes('figure-8'));
  for (const folder of folders) {
    const lesson = load(folder);
    for (const step of lesson.outline().steps.keys()) {
      const { mode, answer, inputs } = lesson.plan(step);
      if (mode !== 'act' && mode !== 'run') continue;
      const page = new Page(lesson, step);
      if (answer !== null) page.player.answer(answer);
      if (mode === 'run') page.live.player.play();
      page.wait();
      for (const { input } of inputs) {
        if (!page.work) page.act(input);
        page.wait();
      }
      if (page.player.phase !== 'done') unfinished.push(`${folder}, step ${step + 1}`);
      page.live.ownSimulation.dispose();
    }
    lesson.free();
  }
  assert.deepEqual(unfinished, []);
});

test('a drag is judged only when it ends', () => {
  const page = new Page(load('partition'), 0);
  page.act({
    kind: 'partition',
    groups: [
      [1, 2],
      [3, 4, 5],
    ],
  });
  page.player.frame(true);
  assert.equal(page.player.phase, 'task');
  page.wait();
  assert.equal(page.player.phase, 'done');
});

test('an input before the prediction is a detour, and the way back restores the moment', () => {
  const page = new Page(load('partition'), 1);
  const { fingerprint } = page.live.cluster.state();
  page.act({ kind: 'crash', server: 1 });
  assert.ok(page.player.ownWay);
  page.player.back();
  assert.deepEqual(
    [page.player.phase, page.live.cluster.state().fingerprint, page.live.cluster.branches().length],
    ['question', fingerprint, 2],
  );
});

test('a second prediction replays the learner’s run and keeps their work', () => {
  const page = new Page(load('partition'), 1);
  const answer = page.player.plan.answer ?? 0;
  page.player.answer(answer === 0 ? 1 : 0);
  page.live.pass(700_000);
  page.act({ kind: 'time_out', server: 5 });
  page.wait();
  assert.equal(page.player.phase, 'missed');
  page.player.retry();
  page.player.answer(answer);
  page.wait();
  assert.deepEqual(
    page.work?.inputs?.map(({ input }) => input),
    [{ kind: 'time_out', server: 5 }],
  );
  assert.equal(page.live.cluster.server(5)?.role, 'leader');
});

test('in free play after "Show me", a new branch drops the scene’s later inputs', () => {
  const page = new Page(load('partition'), 1);
  const { live, player } = page;
  player.perform({ shown: true });
  page.wait();
  const { servers } = live.cluster.state();
  page.clips.makeInputsManual();
  assert.deepEqual(live.cluster.state().servers, servers);
  assert.ok(live.undo());
  live.input({ kind: 'crash', server: 2 });
  live.pass(1_000_000);
  assert.equal(live.cluster.server(3)?.role, 'follower');
});
