/** The page and the command show the same table of leaderships for every log fixture. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { raftSim } from '../cli';
import { expect, type Playground, test } from '../page';

const FIXTURES = resolve(import.meta.dirname, '../../../raft-sim/tests/fixtures');

/** The cells of each row, and the sentences about the totals. */
interface Table {
  readonly rows: string[][];
  readonly summary: string;
}

const logsIn = (folder: string): string[] =>
  readdirSync(folder)
    .filter((name) => name.includes('.log'))
    .sort()
    .map((name) => join(folder, name));

/** Each log alone, and together with those of its cluster. In `cases` and `traces`, the names show the clusters. */
function inputsIn(folder: string): string[][] {
  const logs = logsIn(folder);
  const clusterOf = (log: string): string => basename(log).replace(/[-.]?n?\d\.log$|\.log.*/, '');
  const clusters = [...new Set(logs.map(clusterOf))].map((name) => logs.filter((log) => clusterOf(log) === name));
  return [...logs.map((log) => [log]), ...clusters.filter((cluster) => cluster.length > 1)];
}

function outputOfCheck(logs: readonly string[]): string {
  try {
    return raftSim('check', ...logs);
  } catch (error) {
    // A violation, a panic or an empty table. An error prints nothing here.
    const { stdout } = error as { stdout: string };
    if (stdout) return stdout;
    throw error;
  }
}

function tableOfCommand(logs: readonly string[]): Table {
  const [summary = '', ...parts] = outputOfCheck(logs).split('\n\n');
  const [head = '', ...lines] = parts.find((part) => part.includes('  without a leader\n'))?.split('\n') ?? [];
  const starts = [0, ...['term', 'leader', 'cause', 'without'].map((title) => head.indexOf(title))];
  const cells = (line: string): string[] => starts.map((start, at) => line.slice(start, starts[at + 1]));
  const isRow = (line: string): boolean => / {2}/.test(line);
  return { rows: lines.filter(isRow).map(cells), summary };
}

const drop = (playground: Playground, files: readonly (readonly [name: string, text: string])[]): Promise<void> =>
  playground.call((element, files) => {
    const dataTransfer = new DataTransfer();
    for (const [name, content] of files) dataTransfer.items.add(new File([content], name));
    element.dispatchEvent(new DragEvent('drop', { dataTransfer }));
  }, files);

async function tableOfPage(playground: Playground, logs: readonly string[]): Promise<Table> {
  const files = logs.map((log) => [basename(log), readFileSync(log, 'utf8')] as const);
  await drop(playground, files);
  const view = playground.host.locator('.leaderships');
  await expect(view).toBeVisible();
  for (const folded of await view.locator('.leaderships-head .fold[aria-expanded=false]').all()) {
    await folded.click();
    await expect(view.locator('table')).toBeVisible();
  }
  const table = await view.evaluate((view) => ({
    rows: [...view.querySelectorAll('tr.leadership')].map((row) => [...row.children].map((cell) => cell.textContent)),
    summary: view.querySelector('.leaderships-head')?.textContent ?? '',
  }));
  await playground.host.getByRole('button', { name: 'Back to the simulation' }).click();
  await expect(view).toBeHidden();
  return table;
}

test('on a laptop, the etcd example shows all rows, and whole warnings', async ({ playground }) => {
  const { host } = playground;
  const logs = logsIn(join(FIXTURES, 'logs/etcd')).filter((log) => /n\d\.log$/.test(log));
  await drop(
    playground,
    logs.map((log) => [basename(log), readFileSync(log, 'utf8')]),
  );
  for (const row of [host.locator('tr.leadership').first(), host.locator('tr.leadership').last()])
    await expect(row).toBeInViewport({ ratio: 0.9 });
  await host.getByRole('button', { name: /^Warnings/ }).click();
  const wording = host.locator('.unused-lines summary code').first();
  await expect(wording).toContainText('leader is overloaded');
  expect(await wording.evaluate((code) => code.scrollWidth <= code.clientWidth)).toBe(true);
});

const matches = (text: string, pattern: RegExp): string => (text.replace(/\s+/g, ' ').match(pattern) ?? []).join(' ');

const DURATIONS = /\?|(under |at least |at most )?\d[\d.]* (ms|s|min|h|d)\b/g;

/** What both must agree on. The page omits a single date, and has other words for what is unknown or inferred. */
function facts({ rows, summary }: Table): string[] {
  const row = ([time = '', term = '', leader = '', cause = '', length = '']: string[]): string[] => [
    matches(time, /before|after|\d\d:\d\d:\d\d(\.\d+)?/g),
    matches(term, /\d+|\?/g),
    matches(leader.replace('*', 'inferred'), /^S\d+|none|(?<=^S.*)inferred/g),
    matches(cause.replace('*', 'inferred'), /start|timeout|transfer|quorum|term|stop|inferred/g),
    matches(length, DURATIONS),
    matches(length, /seen by S\d+/g),
  ];
  const totals = /(outages( below)?|One outage) took.*/s.exec(summary)?.[0] ?? '';
  return [...rows.map((cells) => row(cells).join(' | ')), matches(totals, DURATIONS)];
}

test('the headline is what happened to the leader, and a log without times has no lengths', async ({ playground }) => {
  const lines = ['a1 became leader at term 2', 'a1 stepped down to follower since quorum is not active'];
  const bar = playground.host.locator('.recording-bar');
  await drop(playground, [['a.log', readFileSync(join(FIXTURES, 'logs/etcd/n1.log'), 'utf8')]]);
  await expect(bar).toContainText(/The last known leader is S2.*outages took/s);
  await expect(bar.locator('tr.leadership').last()).toHaveAttribute('aria-current', 'true');
  // The next log replaces the totals too.
  await drop(playground, [['a.log', `${lines.join('\n')}\n`]]);
  await expect(bar.locator('h2')).toHaveText('At the end of its log, S1 has no leader');
  await expect(bar).toContainText('The lines have no times');
  await expect(bar).toContainText('This is only the view of S1.');
  await expect(bar).not.toContainText(/\d\sms/);
});

test('a log that ends without a leader opens without a crown', async ({ playground }) => {
  const lines = [
    '[WARN] raft: Failed to contact b:1 in 500ms',
    '[ERR] raft: peer b:1 has newer term, stopping replication',
    '[INFO] raft: Node at a:1 [Follower] entering Follower state (Leader: "")',
  ];
  await drop(playground, [['a.log', lines.map((line, at) => `2016/08/03 18:27:0${at} ${line}\n`).join('')]]);
  await expect(playground.host.locator('.recording-bar h2')).toContainText(/no leader/i);
  expect((await playground.state()).servers.map(({ role }) => role)).not.toContain('leader');
});

test('the page reads a log with an unrelated clock if the reader asks for it', async ({ playground }) => {
  const win = (at: string): string =>
    `[1] 2026/03/04 00:00:${at} [INF] Self is new JetStream cluster metadata leader\n`;
  await drop(playground, [
    ['a.log', win('03.827000')],
    ['b.log', win('31.722000')],
  ]);
  await expect(playground.host.locator('.leaderships-head')).toContainText('no lines show how its clock compares');
  await playground.host.getByRole('button', { name: 'all servers share one clock' }).click();
  await expect(playground.host.locator('tr.leadership')).toHaveCount(2);
});

test('on a phone, the clock covers no name of the timeline', async ({ playground, page }) => {
  await drop(playground, [['a.log', readFileSync(join(FIXTURES, 'logs/cases/lost-disk.log'), 'utf8')]]);
  const name = playground.host.locator('.ticks').getByText('violation');
  await expect(name).toBeVisible();
  await page.setViewportSize({ width: 360, height: 740 });
  await expect(name).toBeHidden();
  await expect(playground.host.locator('.controls .time')).toBeVisible();
});

const clusters = readdirSync(join(FIXTURES, 'logs')).filter((name) => !name.includes('.'));

for (const folder of ['traces', ...clusters.map((name) => `logs/${name}`)]) {
  test(`the page has the command's rows and durations for ${folder}`, async ({ playground }) => {
    let rows = 0;
    for (const logs of inputsIn(join(FIXTURES, folder))) {
      const expected = tableOfCommand(logs);
      expect.soft(facts(await tableOfPage(playground, logs)), logs.join(' ')).toEqual(facts(expected));
      rows += expected.rows.length;
    }
    expect(rows).toBeGreaterThan(3);
  });
}
