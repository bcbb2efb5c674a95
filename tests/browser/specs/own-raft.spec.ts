import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { BUGS, editedRaftFiles, raftFiles } from '../../go/fixture.mjs';
import { DIST } from '../dist';
import { axeViolations } from '../axe';
import { CHROMIUM_ARGS, headlessShellPath } from '../browser.mjs';
import { replaceCode } from '../editor';
import { LONG } from '../long';
import { type ClusterState, committedOf, expect, leaderOf, type Playground, test } from '../page';
import { applyDeadlines } from '../scheduler';

const BUILD = { timeout: 400_000 };
test.describe.configure({ timeout: 900_000 });
// By default, Chromium spends longer on optimizing Go's compiler than on running it. The long run measures that default.
if (!LONG) {
  const args = [...CHROMIUM_ARGS, '--js-flags=--wasm-tiering-budget=100000000'];
  test.use({ launchOptions: { executablePath: headlessShellPath(), args } });
}

/** Compiles faster than the fixture, for a test in which the servers need not do anything. */
const SKELETON = `package raft

import "6.824/labrpc"

type ApplyMsg struct{ CommandValid bool; Command interface{}; CommandIndex int }
type Raft struct{}

func (rf *Raft) GetState() (int, bool) { return 0, false }
func (rf *Raft) Start(command interface{}) (int, int, bool) { return 0, 0, false }
func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft { return &Raft{} }
`;

const part = (playground: Playground, name: string) => playground.host.locator(`[data-part="${name}"]`);

function drop(playground: Playground, files: Record<string, string>): Promise<void> {
  return playground.call((element, texts) => {
    const dataTransfer = new DataTransfer();
    for (const [name, text] of Object.entries(texts)) dataTransfer.items.add(new File([text], name));
    element.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  }, files);
}

function write(playground: Playground, files: Record<string, string>): Promise<void> {
  return playground.page.evaluate(async (texts) => {
    const folder = await navigator.storage.getDirectory();
    for (const [name, text] of Object.entries(texts)) {
      const file = await (await folder.getFileHandle(name, { create: true })).createWritable();
      await file.write(text);
      await file.close();
    }
  }, files);
}

/** The browser animates a native progress bar in every frame, which takes processor time from the compiler. */
function stopProgressAnimation(playground: Playground): Promise<void> {
  return playground.call((element) => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync('progress { appearance: none }');
    element.shadowRoot?.adoptedStyleSheets.push(sheet);
  });
}

async function start(playground: Playground, files: Record<string, string>): Promise<void> {
  await stopProgressAnimation(playground);
  await drop(playground, files);
  await expect(playground.host.locator('.own-opening progress')).toBeVisible();
  await expect(playground.host.locator('.own-opening')).toBeHidden(BUILD);
  await playground.call((element) => element.pause());
}

/** The servers run in a worker, so the page must get turns between the steps. */
async function runUntil(playground: Playground, wanted: (state: ClusterState) => unknown): Promise<ClusterState> {
  await expect
    .poll(async () => Boolean(wanted(await playground.advance(100).then(() => playground.state()))), {
      intervals: [10],
      timeout: BUILD.timeout,
    })
    .toBe(true);
  return playground.state();
}

async function download(playground: Playground, name: string): Promise<string> {
  const [file] = await Promise.all([playground.page.waitForEvent('download'), part(playground, name).click()]);
  return file.path();
}

test('dropped Go servers survive a wall and a crash, go back in time, and give the trace that Node gives', async ({
  playground,
}) => {
  const { host } = playground;
  await start(playground, raftFiles());
  const first = leaderOf(await runUntil(playground, leaderOf))?.id ?? 0;
  const wall = await playground.wallAround([first]);
  await playground.dragByMouse(wall.from, wall.to);
  await expect(playground.host.locator('.group-label.stuck b')).toHaveText(/^1 of \d: no majority$/);
  await runUntil(playground, (state) => (leaderOf(state)?.id ?? first) !== first);
  await playground.typeValue('x=7');
  await playground.valueField.press('Enter');
  await playground.action('heal').click();
  await runUntil(playground, ({ servers }) => servers.every((server) => committedOf(server).includes('x=7')));

  await playground.server(first).click();
  await playground.action('crash').click();
  await runUntil(playground, ({ servers }) => !servers[first - 1]?.up);
  await playground.action('restart').click();
  const { time_ms } = await runUntil(playground, ({ servers }) =>
    servers.every(({ up, last_applied }) => up && last_applied === 1),
  );
  await playground.action('step-back').click();
  expect(await playground.time()).toBeLessThan(time_ms);

  await host.locator('#tab-faults').click();
  await host.getByRole('button', { name: 'Flaky' }).click();
  await runUntil(playground, (state) => state.time_ms > time_ms + 500);
  expect(await playground.call((element) => element.branches().present)).toBe(1);
  await expect(host.locator('.recording-verdict')).toContainText('Not tested yet');
  await expect(host.locator('.recording-verdict .good')).toBeHidden();

  await host.locator('#tab-file').click();
  await part(playground, 'own-view-output').click();
  await expect(host.locator('.own-code')).toContainText(`S${first} (me = ${first - 1}) peer ${first - 1} leads term`);
  await part(playground, 'own-view-run').click();
  const saved = await download(playground, 'own-save');
  const inNode = execFileSync(process.execPath, ['../go/own-raft-check.mjs', '--trace', saved], { encoding: 'utf8' });
  expect(readFileSync(await download(playground, 'own-trace'), 'utf8')).toBe(inNode);
  for (let repeat = 0; repeat < (LONG ? 20 : 1); repeat += 1) {
    await playground.call((element) => element.seek(0));
    await drop(playground, { 'run.json': readFileSync(saved, 'utf8') });
    await expect.poll(() => playground.time(), BUILD).toBeGreaterThan(0);
    await part(playground, 'own-view-run').click();
    expect(readFileSync(await download(playground, 'own-trace'), 'utf8')).toBe(inNode);
  }
});

test('"Find a bug" names the property and its line, its link shows it again, and an edit mends it; a compile error and an endless loop are explained', async ({
  playground,
  page,
}) => {
  const { host } = playground;
  const files = raftFiles({ layout: 'raft1', bug: 'no-up-to-date-check' });
  await start(playground, files);
  await part(playground, 'find-bug').click();
  await expect(host.locator('.recording-verdict .bad')).toContainText('Leader Completeness', BUILD);
  await expect.poll(async () => (await playground.state()).violation?.property, BUILD).toBe('Leader Completeness');
  const { violation } = await playground.state();
  await expect(host.locator('.own-finding button:visible')).toHaveText([/^Go to raft.go:\d+, in RequestVote$/]);
  await expect(host.locator('.own-line').first()).toContainText(/The vote was set by\s*raft.go:\d+\s*in RequestVote/);
  const code = host.getByRole('textbox', { name: 'raft.go' });
  const marked = code.locator('.cm-chosen');
  await expect(marked).toBeInViewport();
  await expect(marked).toContainText('rf.votedFor, reply');
  const markedNumber = Number(await host.locator('.cm-chosen-number').textContent());
  expect(String(files['raft.go']).split('\n')[markedNumber - 1]).toContain('rf.votedFor, reply');
  // Only highlighted words have an element of their own.
  await expect(marked.getByText('true', { exact: true })).toBeVisible();
  expect(await axeViolations(page)).toEqual([]);
  await expect(part(playground, 'cause').first()).toContainText(/Likely cause: S\d voted for S\d, whose log/);
  await host.locator('#tab-checks').click();
  await expect(host.locator('.properties')).toContainText('This run does not record');
  await expect(host.locator('.properties')).not.toContainText('events to examine');
  await host.locator('#tab-file').click();
  const violatedAt = await playground.time();
  await part(playground, 'own-more').click();
  await part(playground, 'go-to-cause').click();
  await expect.poll(() => playground.time()).toBeLessThan(violatedAt);
  await part(playground, 'next-violation').click();
  await expect.poll(() => playground.time()).toBe(violatedAt);
  await part(playground, 'own-view-run').click();
  await part(playground, 'own-link').click();
  await expect(page).toHaveURL(/#go=/);

  await page.route('**/go/*.gz', (route) => route.abort());
  await page.reload();
  await expect(host.locator('.own-opening')).toContainText('This run needs the code');
  await start(playground, files);
  expect((await playground.state()).violation).toEqual(violation);

  await host.locator('#tab-file').click();
  const mended = String(files['raft.go']).replace('true || ', '');
  await expect(part(playground, 'own-rerun')).toBeHidden();
  await replaceCode(code, mended);
  await expect(host.locator('.recording-verdict')).toContainText('Your edits are not tested yet');
  await host.locator('#tab-checks').click();
  await expect(host.getByText('Your edits are not tested yet')).toHaveCount(2);
  await expect(host.locator('.properties')).toBeHidden();
  // The edit outlasts a reload.
  await page.reload();
  await host.locator('.own-opening, #tab-file').first().waitFor();
  await stopProgressAnimation(playground);
  await host.locator('#tab-file').click(BUILD);
  expect(readFileSync(await download(playground, 'own-download'), 'utf8')).toBe(mended);
  await expect(host.locator('.recording-verdict')).toContainText('Your edits are not tested yet');
  await part(playground, 'own-rerun').click();
  await expect(host.locator('.recording-verdict')).toContainText('The run that failed now passes', BUILD);

  // The browser's private folder stands in for one on the disk.
  await page.evaluate(() => Object.assign(window, { showDirectoryPicker: () => navigator.storage.getDirectory() }));
  await write(playground, { ...files, 'util.go': 'package raft\n\nfunc f() { unused := 1 }\n' });
  await part(playground, 'own-view-run').click();
  await part(playground, 'own-open').click();
  await part(playground, 'watch-folder').click();
  await expect(host.locator('.own-problem')).toContainText(/util.go:3:12: .*not used/, BUILD);

  const loop = '\tfor i := 0; command == "loop"; i++ {}\n$&';
  const looping = mended.replace('\trf.log = append(rf.log, ', loop);
  await write(playground, { 'raft.go': looping, 'util.go': 'package raft\n' });
  await code.waitFor(BUILD);
  await code.press('ControlOrMeta+f');
  await page.keyboard.type('command == "loop"');
  await page.keyboard.press('Enter');
  await expect(code.locator('.cm-searchMatch-selected').first()).toBeInViewport();
  const leader = leaderOf(await runUntil(playground, leaderOf));
  await applyDeadlines(page);
  await playground.call((element) => element.propose('loop'));
  await expect(host.locator('.own-problem')).toContainText(`S${leader?.id} entered a loop that never waits`, BUILD);
});

test('a finding says whether it loses a write, and the harmful run can be watched', async ({ playground, page }) => {
  const harm = part(playground, 'own-harm');
  const laptop = page.viewportSize();
  const headlineColour = () =>
    playground.host.locator('.recording-verdict h2').evaluate((headline) => getComputedStyle(headline).color);
  await start(playground, raftFiles({ bug: 'entries-not-persisted' }));
  await page.setViewportSize({ width: 390, height: 800 });
  await part(playground, 'find-bug').click();
  const risk = part(playground, 'risk').first();
  await expect(risk).toContainText('Without it, Raft can lose an acknowledged write.', BUILD);
  await expect(playground.host.locator('.own-moments')).toBeAttached();
  await part(playground, 'own-more').click();
  await expect(risk).toBeInViewport();
  if (laptop) await page.setViewportSize(laptop);
  await expect(risk.getByRole('link')).toHaveAttribute('href', /\?break=entries_persisted_before_ack$/);
  await part(playground, 'show-harm').click();
  await expect(harm).toContainText(
    /This loses a write\. The client was told that \S+ is stored\. A later leader applied another entry in its place/,
    BUILD,
  );
  const warningColour = await headlineColour();
  expect(await axeViolations(page)).toEqual([]);

  const [, lost = ''] = /told that (\S+) is/.exec((await harm.textContent()) ?? '') ?? [];
  await expect.poll(async () => (await playground.state()).violation, BUILD).toBeTruthy();
  const violatedAt = await playground.time();
  await part(playground, 'watch-harm').click();
  const restsLater = async (): Promise<boolean> =>
    (await playground.time()) > violatedAt && !(await playground.call((element) => element.playing));
  await expect.poll(restsLater, BUILD).toBe(true);
  const { servers } = await playground.state();
  const [leader] = servers.filter(({ role }) => role === 'leader').sort((a, b) => b.current_term - a.current_term);
  expect(leader?.log.map(({ command }) => command)).not.toContain(lost);
  await expect(harm).toContainText('This loses a write.');
  await part(playground, 'own-view-run').click();
  await expect(playground.host.locator('.own-code')).toContainText('turn the bug into harm');

  // A term that is saved only with the next vote or entry is in no promise.
  await start(playground, editedRaftFiles([['term, -1, Follower\n\t\trf.persist()', 'term, -1, Follower']]));
  // While the old failure is tried on the new code, the button stops that.
  await expect(playground.host.locator('.recording-verdict')).toContainText(/now passes|still fails/, BUILD);
  await expect(harm).toBeHidden();
  await part(playground, 'find-bug').click();
  await part(playground, 'show-harm').waitFor({ state: 'attached', ...BUILD });
  // This cause is in the step of its violation.
  await expect(part(playground, 'cause').first()).toBeVisible();
  await part(playground, 'own-more').click();
  await part(playground, 'show-harm').click();
  await expect(harm).toContainText('40 random runs showed no harm. The fault still needs a fix.', BUILD);
  await expect(risk).toContainText('The term is on disk before a message is sent in it.');
  await expect(part(playground, 'watch-harm')).toBeHidden();
  expect(await headlineColour()).toBe(warningColour);

  await part(playground, 'own-view-run').click();
  await playground.host.getByRole('button', { name: 'New run' }).click();
  await expect(playground.host.locator('.recording-verdict')).toContainText('The search has found a failure', BUILD);
});

test('other code replaces edits only after a question, unless it contains them', async ({ playground, page }) => {
  const files = { 'raft.go': SKELETON };
  const edited = `// my edit\n${files['raft.go']}`;
  const code = playground.host.getByRole('textbox', { name: 'raft.go' });
  const panel = playground.host.locator('.own-opening');
  await start(playground, files);
  await playground.host.locator('#tab-file').click();
  await replaceCode(code, edited);

  await drop(playground, files);
  await expect(panel).toContainText('would replace the edits that you made here in raft.go');
  await panel.locator('[data-part="cancel"]').click();
  await expect(part(playground, 'own-rerun')).toBeVisible();

  await page.evaluate(() => Object.assign(window, { showDirectoryPicker: () => navigator.storage.getDirectory() }));
  await write(playground, files);
  await part(playground, 'own-view-run').click();
  await part(playground, 'own-open').click();
  await part(playground, 'watch-folder').click();
  expect(readFileSync(await download(playground, 'own-download-edits'), 'utf8')).toBe(edited);
  await part(playground, 'own-replace').click();
  await expect(panel).toBeHidden(BUILD);
  await playground.host.locator('#tab-file').click();
  await expect(code).toBeVisible();
  await expect(part(playground, 'own-rerun')).toBeHidden();

  const again = `// another edit\n${files['raft.go']}`;
  await replaceCode(code, again);
  await start(playground, { ...files, 'raft.go': again.replaceAll('\n', '\r\n') });
});

test('"Find a bug" compiles the edits first, and their errors lead to their lines', async ({ playground }) => {
  const { host } = playground;
  const code = host.getByRole('textbox', { name: 'raft.go' });
  const problem = host.locator('.own-opening .own-problem');
  const editorTop = async () => (await host.locator('.own-source').boundingBox())?.y;
  await start(playground, { 'raft.go': SKELETON });
  await host.locator('#tab-file').click();
  const top = await editorTop();
  await replaceCode(code, SKELETON.replace('return 0, false', 'return term, false'));
  await expect(part(playground, 'own-rerun')).toBeVisible();
  expect(await editorTop()).toBe(top);

  await part(playground, 'find-bug').click();
  await expect(problem).toContainText('undefined: term', BUILD);
  await expect(problem).not.toContainText('folder');
  await problem.getByRole('button', { name: /^raft.go:8:/ }).click();
  await expect(code.locator('.cm-problem')).toContainText('return term');

  await replaceCode(code, SKELETON.replace('return 0, false', 'panic("edited")'));
  await expect(problem).toBeHidden();
  await part(playground, 'find-bug').click();
  await expect(host.locator('.own-problem')).toContainText('edited', BUILD);
});

test('code with only elections refuses a write, and says why', async ({ playground }) => {
  await start(
    playground,
    editedRaftFiles([['\tif rf.state != Leader {\n\t\treturn -1', '\tif true {\n\t\treturn -1']]),
  );
  await runUntil(playground, leaderOf);
  await playground.typeValue('x=7');
  await playground.valueField.press('Enter');
  await expect(playground.notice).toHaveText('Your Start() accepts no command yet.');
});

test('a scenario that is dropped later ends the compilation', async ({ playground, page }) => {
  // The compiler never arrives.
  await page.route('**/go/*.gz', () => undefined);
  await drop(playground, raftFiles());
  await expect(playground.host.locator('.own-opening progress')).toBeVisible();
  await drop(playground, { 'seven.json': '{"version": 1, "servers": 7}' });
  await expect(playground.server(7)).toBeVisible();
  await expect(playground.host.locator('.own-opening')).toBeHidden();
});

test('code of an unknown course is told the known ones at once', async ({ playground, page }) => {
  await page.route('**/go/*', () => undefined);
  await drop(playground, { 'server.go': 'package store\n\nfunc NewRaftServer() {}\n' });
  const problem = playground.host.locator('.own-problem');
  await expect(problem).toContainText(/MIT 6.5840.*TinyKV.*15-440.*14-736.*raft-sim test/);
  await expect(problem.getByRole('link')).toHaveAttribute('href', /manual\/docs\/any-language.html$/);
});

test('a saved TinyKV run of version 2 shows its bug, and keeps its setup when it is saved again', async ({
  playground,
}) => {
  test.skip(!LONG, 'needs RAFT_TEST_LONG=1');
  const read = (path: string) => readFileSync(new URL(`../../releases/70d2bd22/go/${path}`, import.meta.url), 'utf8');
  const names = ['log.go', 'raft.go', 'rawnode.go', 'storage.go'];
  const files = Object.fromEntries(names.map((name) => [name, read(`tinykv/raft/${name}`)]));
  await start(playground, { ...files, 'tinykv.go-run.json': read('tinykv.go-run.json') });
  await expect.poll(async () => (await playground.state()).violation?.property, BUILD).toBe('State Machine Safety');
  await playground.host.locator('#tab-file').click();
  await part(playground, 'own-view-run').click();
  const saved: unknown = JSON.parse(readFileSync(await download(playground, 'own-save'), 'utf8'));
  expect(saved).toMatchObject({ raft_go_run: 3, leaves_out: ['course_setup'] });
});

test('the single file says that it cannot run Go', async ({ playground, page }) => {
  await page.goto(`file://${DIST}/raft-playground.html`);
  await expect(playground.server(1)).toBeVisible();
  await drop(playground, raftFiles());
  await expect(playground.notice).toContainText('this build has no Go compiler');
});

if (LONG) {
  test('each of the ten bugs is found', async ({ playground }) => {
    test.setTimeout(1_800_000);
    // A deadline ends the shortening of a finding.
    await applyDeadlines(playground.page);
    for (const { name, properties } of BUGS) {
      const dropped = Date.now();
      await start(playground, raftFiles({ bug: name }));
      await runUntil(playground, leaderOf);
      const elected = Date.now();
      // New code first runs the schedule that failed before. Meanwhile, this button stops that check.
      await part(playground, 'find-bug').filter({ hasText: 'Find a bug' }).click(BUILD);
      const verdict = playground.host.locator('.recording-verdict .bad');
      await expect(verdict).toContainText(new RegExp(properties.join('|')), BUILD);
      const searchMs = Date.now() - elected;
      console.log(`${name}: leader ${elected - dropped} ms after the drop; found and shortened in ${searchMs} ms`);
    }
  });
}
