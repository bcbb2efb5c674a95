/** Accessibility checks with axe. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { expect, type Page } from '@playwright/test';
import type Axe from 'axe-core';

const SOURCE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
/** A shared page keeps axe for the following tests. */
const LOAD = `(window.recycler?.adopt ?? ((load) => load()))(() => {${SOURCE}\n})`;

/**
 * Runs axe's default rules and returns a line per violation. Passed checks are not collected, which saves time.
 * `part` is a selector within the playground; without it, the whole page is checked.
 */
export async function axeViolations(page: Page, part?: string): Promise<string[]> {
  expect(page.frames().length, 'axe is loaded into the main frame only').toBe(1);
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(LOAD);
  return page.evaluate(async (selector) => {
    const { axe } = window as unknown as { axe: typeof Axe };
    const context: Axe.ElementContext = selector ? { fromShadowDom: ['raft-playground', selector] } : document;
    const { violations } = await axe.run(context, { resultTypes: ['violations'] });
    return violations.flatMap(({ id, nodes }) =>
      nodes.map((node) => `${id}: ${node.target.join(' ')}: ${node.failureSummary ?? ''}`),
    );
  }, part);
}
