/** Pages and saved runs of each release still work. See tests/releases/README.md. */
import { readFileSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { test as plainTest } from '@playwright/test';
import { serveFolders } from '../folder';
import { expect, Playground, type RaftPlayground, type Scenario, test } from '../page';

interface SavedRun {
  name: string;
  fragment: string;
  time_ms: number;
  fingerprint: string;
  state: Parameters<RaftPlayground['setState']>[0];
  file: string;
}

interface CheckResult {
  name?: string;
  why?: string;
  done?: boolean;
}

const RELEASES = resolve(import.meta.dirname, '../../releases');
const DIST = resolve(import.meta.dirname, '..', process.env['RAFT_TEST_DIST'] ?? '../../dist');

for (const { name: release } of readdirSync(RELEASES, { withFileTypes: true }).filter((entry) => entry.isDirectory())) {
  // The page provokes errors on purpose, so it runs without the fixture that fails on console messages.
  plainTest(`a page written against ${release} passes all its checks`, async ({ page, baseURL }) => {
    plainTest.setTimeout(150_000);
    const results: CheckResult[] = [];
    await page.exposeFunction('reportResult', (result: CheckResult) => results.push(result));
    await page.setViewportSize({ width: 1280, height: 1400 });
    await serveFolders(page, new URL(baseURL as string).origin, {
      '/': join(RELEASES, release, 'page'),
      '/dist/': DIST,
    });
    await page.goto('./');
    await expect.poll(() => results.at(-1), { timeout: 140_000 }).toEqual({ done: true });
    expect(results.filter(({ why }) => why)).toEqual([]);
    expect(results.length).toBeGreaterThan(1);
  });

  for (const run of JSON.parse(readFileSync(join(RELEASES, release, 'runs.json'), 'utf8')) as SavedRun[]) {
    test(`link, state and file of "${run.name}" from ${release} open with the same fingerprint`, async ({ page }) => {
      const playground = new Playground(page);
      const expected = { time_ms: run.time_ms, fingerprint: run.fingerprint };
      await page.goto(`./${run.fragment}`);
      await playground.ready();
      await expect.poll(() => playground.state(), 'link').toMatchObject(expected);

      await playground.call((element) => element.reset({ seed: 99 }));
      await playground.call((element, state) => element.setState(state), run.state);
      expect(await playground.state(), 'state').toMatchObject(expected);

      await playground.call((element, file) => element.reset(JSON.parse(file) as Scenario), run.file);
      await playground.advance(run.time_ms);
      expect(await playground.state(), 'file').toMatchObject(expected);
    });
  }
}
