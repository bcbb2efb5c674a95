/**
 * The page with a real `raft-sim cluster`. Real time passes here, and a slow machine has extra elections, so no step
 * relies on a particular leader, and an action that needs one is repeated until it has had its effect.
 */
import { exec } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Locator } from '@playwright/test';
import type { ServerState } from '../../../web/src/raft-playground';
import { axeViolations } from '../axe';
import { startRaftSim } from '../cli';
import { expect, FRESH, leaderOf, Playground, test as base } from '../page';
import { DIST } from '../dist';

/** Stretches the timeouts to seconds, which a busy machine can meet. */
const SLOWDOWN = 5;
/** The time for one attempt at an action that an election can spoil. */
const ATTEMPT = { timeout: 15_000 };

interface Cluster {
  readonly address: string;
  readonly home: string;
  stop(): Promise<void>;
}

const test = base.extend<{ cluster: Cluster }>({
  // eslint-disable-next-line no-empty-pattern -- Playwright reads a fixture's needs from this pattern.
  cluster: async ({}, use) => {
    const dir = mkdtempSync(join(tmpdir(), 'raft-cluster-'));
    const options = { servers: 3, dir, port: 0, page: DIST, slow: SLOWDOWN };
    const flags = Object.entries(options).flatMap(([name, value]) => [`--${name}`, String(value)]);
    const command = startRaftSim(['cluster', '--no-open', ...flags], dir);
    const closed = once(command, 'close');
    const stop = async (): Promise<void> => {
      command.kill('SIGINT');
      await closed;
    };
    let output = '';
    const address = await new Promise<string>((started, failed) => {
      for (const stream of [command.stdout, command.stderr])
        stream.on('data', (data) => {
          const [, found] = /(http:\S+\?cluster=\S+)\s/.exec((output += String(data))) ?? [];
          if (found) started(found);
        });
      void closed.then(() => failed(new Error(`raft-sim cluster has ended:\n${output}`)));
    });
    await use({ address, home: dir, stop });
    await stop();
    rmSync(dir, { recursive: true });
  },
});

// An election can make the cluster refuse an input, and the last step stops the command.
test.use({ expected: [/\/cluster\/|Failed to load resource/] });

const bar = (playground: Playground): Locator => playground.host.getByRole('region', { name: 'Real cluster' });
const processCell = (playground: Playground, id: number): Locator =>
  playground.host.locator(`.cluster-processes [data-server="${id}"] td`).first();

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

async function leader(
  playground: Playground,
  fits: (server: ServerState) => boolean = () => true,
): Promise<ServerState> {
  let found: ServerState | undefined;
  await expect.poll(async () => (found = leaderOf(await playground.state())) && fits(found)).toBe(true);
  return found as ServerState;
}

async function voters(playground: Playground): Promise<number[] | undefined> {
  const { configuration } = await leader(playground);
  return configuration?.old_voters ? undefined : configuration?.voters;
}

/** The servers that have committed a command. */
async function holders(playground: Playground, command: string): Promise<number[]> {
  const { servers } = await playground.state();
  const holds = ({ log, commit_index }: ServerState): boolean =>
    log.some((entry) => entry.command === command && entry.index <= commit_index);
  return servers.filter(holds).map(({ id }) => id);
}

async function select(playground: Playground, id: number): Promise<void> {
  await playground.press('Escape');
  await playground.clickAt(await playground.serverCentre(id));
}

/** Runs in the page. Until the event `release-ticks`, the stream has no ticks, so its history does not end. */
function withholdTicks(): void {
  const { fetch } = window;
  let [isHeld, rest] = [true, ''];
  addEventListener('release-ticks', () => (isHeld = false));
  const transform = (text: string, output: TransformStreamDefaultController<string>): void => {
    const lines = (rest + text).split('\n');
    rest = lines.pop() ?? '';
    for (const line of lines) if (!isHeld || !/^\{"us":\d+\}$/.test(line)) output.enqueue(`${line}\n`);
  };
  window.fetch = async (...request) => {
    const response = await fetch(...request);
    if (!response.url.endsWith('/cluster/stream') || !response.body) return response;
    const lines = response.body.pipeThrough(new TextDecoderStream()).pipeThrough(new TransformStream({ transform }));
    return new Response(lines.pipeThrough(new TextEncoderStream()), response);
  };
}

test('walls, crashes and changes of members act on real processes', FRESH, async ({ page, cluster }) => {
  const playground = new Playground(page);
  const token = new URL(cluster.address).searchParams.get('cluster') ?? '';
  await page.goto(cluster.address);
  await expect(bar(playground)).toContainText('3 processes');
  expect(page.url()).not.toContain(token);
  const first = await leader(playground);
  const others = [1, 2, 3].filter((id) => id !== first.id);

  await test.step('a wall around the leader, a new leader, and a write by HTTP', async () => {
    const { from, to } = await playground.wallAround([first.id]);
    await Promise.all([page.waitForResponse('**/cluster/input'), playground.dragByMouse(from, to)]);
    await expect(playground.host.locator('.group-label:not(.stuck) b')).toHaveText(/^\d of \d: majority$/);
    await leader(playground, ({ id, current_term }) => id !== first.id && current_term > first.current_term);
    await expect(async () => {
      const line = (await bar(playground).locator('code').innerText()).replace('-d 1', "-d 7 --fail --noproxy '*'");
      await promisify(exec)(line, { env: { ...process.env, HOME: cluster.home }, ...ATTEMPT });
    }).toPass();
    await expect.poll(() => holders(playground, 'x=7')).toEqual(others);
    const row = playground.logRow(others[0] as number);
    await expect(row.locator('.cell', { hasText: 'x=7' }).first()).toBeAttached();
    expect(await axeViolations(page, '.cluster-bar')).toEqual([]);
  });

  await test.step('a reloaded page catches up and has the wall; healing brings the write to the old leader', async () => {
    await page.addInitScript(withholdTicks);
    await page.reload();
    await expect(bar(playground)).toContainText('Catching up');
    await page.evaluate(() => dispatchEvent(new Event('release-ticks')));
    await expect(bar(playground)).toContainText('3 processes');
    await expect(playground.wall(1)).toBeAttached();
    await playground.action('heal').click();
    await expect.poll(() => holders(playground, 'x=7')).toEqual([1, 2, 3]);
  });

  await test.step('a crash ends the process, and a restart reads its disk', async () => {
    await playground.host.getByRole('tab', { name: 'Processes' }).click();
    const pid = Number(await processCell(playground, 2).innerText());
    expect(isRunning(pid)).toBe(true);
    await select(playground, 2);
    await playground.action('crash').click();
    await expect.poll(() => isRunning(pid)).toBe(false);
    await expect(processCell(playground, 2)).toHaveText('crashed');
    await playground.action('restart').click();
    await expect(processCell(playground, 2)).toHaveText(/^\d+$/);
    await expect.poll(() => holders(playground, 'x=7')).toEqual([1, 2, 3]);
  });

  await test.step('the past can be viewed but not changed', async () => {
    await playground.host.locator('.track').press('Home');
    await expect(bar(playground)).toContainText('This is the past');
    expect(await holders(playground, 'x=7')).toEqual([]);
    await playground.press('c');
    await expect(playground.notice).toContainText('cannot be changed');
    expect(await axeViolations(page, '.cluster-bar, .cluster-processes')).toEqual([]);
    await bar(playground).getByRole('button', { name: 'Return to now' }).click();
    await expect.poll(() => holders(playground, 'x=7')).toEqual([1, 2, 3]);
  });

  await test.step('a server joins and leaves', async () => {
    await playground.press('Escape');
    await expect(async () => {
      if ((await playground.state()).servers.length === 3) await playground.press('a');
      else await select(playground, 4).then(() => playground.press('j'));
      await expect.poll(() => voters(playground), ATTEMPT).toEqual([1, 2, 3, 4]);
    }).toPass();
    await expect.poll(() => holders(playground, 'x=7')).toEqual([1, 2, 3, 4]);
    await select(playground, 4);
    await expect(async () => {
      await playground.press('x');
      await expect.poll(() => voters(playground), ATTEMPT).toEqual([1, 2, 3]);
    }).toPass();
  });

  await test.step('the speed is the cluster’s, and no property is violated', async () => {
    await playground.press('-');
    const headers = { Authorization: `Bearer ${token}` };
    const status = async (): Promise<unknown> =>
      (await fetch(new URL('/cluster/status', cluster.address), { headers })).json();
    await expect.poll(status).toMatchObject({ slowdown: 2 * SLOWDOWN, violations: [] });
    await playground.host.getByRole('tab', { name: 'Checks' }).click();
    await expect(playground.host.locator('[data-property="committed_is_durable"]')).toHaveClass('is-holds');
    await expect(playground.host.locator('#tab-panel')).not.toContainText(/is violated|contradict/);
  });

  await test.step('a wrong token and a stopped command are reported', async () => {
    const other = await page.context().newPage();
    await other.goto(cluster.address.replace(token, 'wrong'));
    await expect(other.getByRole('alert')).toContainText('does not accept this page’s token');
    await other.close();
    await cluster.stop();
    await expect(bar(playground)).toContainText('There is no connection');
  });
});
