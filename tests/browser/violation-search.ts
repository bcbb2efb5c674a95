/** The panel of searches, as its tests use it. */

import type { Locator } from '@playwright/test';
import { expect, type Playground } from './page';

export class Panel {
  readonly root: Locator;
  readonly status: Locator;
  readonly stories: Locator;

  constructor(private readonly playground: Playground) {
    this.root = playground.host.locator('.hunt');
    this.status = this.root.locator('.hunt-status');
    this.stories = this.root.locator('.stories > li');
  }

  part(name: string): Locator {
    return this.root.locator(`[data-part="${name}"]`);
  }

  /** Opened with these rules switched off on the stage. */
  async open(...off: string[]): Promise<void> {
    await this.playground.call((element, rules_off) => element.reset({ options: { rules_off } }), off);
    await this.playground.press('B');
    await expect(this.part('start')).toBeVisible();
    if (off.length > 0) return;
    // The panel suggests a rule to disable.
    await expect(this.root.locator('.hunt-off li')).toHaveCount(1);
    await this.part('none-off').dispatchEvent('click');
  }

  /** Lifts the time limit, which a busy machine could reach. The focus stays where it is. */
  async allowTime(): Promise<void> {
    await this.root.locator('#hunt-seconds').evaluate((field: HTMLInputElement) => {
      field.value = field.max;
      field.dispatchEvent(new Event('input', { bubbles: true }));
    });
  }

  async find(): Promise<void> {
    await this.allowTime();
    await this.part('start').click();
    await expect(this.status).toHaveText(/^Found: /);
  }

  steps(): Promise<string[]> {
    return this.stories.first().locator('.steps li').allTextContents();
  }
}
