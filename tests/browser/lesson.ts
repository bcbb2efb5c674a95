/** The lesson strip, for specs. */
import type { Locator } from '@playwright/test';
import { expect, type Playground } from './page';

export class LessonStrip {
  readonly root: Locator;
  readonly card: Locator;
  readonly note: Locator;
  readonly closing: Locator;

  constructor(private readonly playground: Playground) {
    this.root = playground.host.locator('.lesson');
    this.card = this.root.locator('.lesson-now');
    this.note = this.root.locator('.lesson-note');
    this.closing = playground.host.locator('dialog.closing');
  }

  button(name: string): Locator {
    return this.root.locator(`[data-part="lesson-${name}"]`);
  }

  answer(text: string): Locator {
    return this.root.locator('[data-answer]', { hasText: text });
  }

  /** Opens a lesson from the header's list. */
  async open(name: string): Promise<void> {
    const { host } = this.playground;
    await host.locator('[data-part="scenes"]').click();
    await host.locator(`[data-lesson="${name}"]`).click();
    await expect(this.card).toBeFocused();
  }

  async expectAt(step: number, phase: string): Promise<void> {
    await expect
      .poll(() => this.root.evaluate(({ dataset }) => `${dataset['step']} ${dataset['phase']}`), { intervals: [20] })
      .toBe(`${step} ${phase}`);
  }

  /** Records the steps whose stage has less than 60 % of the window's width or half of its height, until they are read. */
  async watchStageSize(): Promise<() => Promise<string[]>> {
    const watcher = await this.playground.stage.evaluateHandle((stage) => {
      const small = new Set<string>();
      const observer = new ResizeObserver(() => {
        const lesson = stage.parentElement?.querySelector<HTMLElement>('.lesson');
        const { clientWidth, clientHeight } = stage;
        // The laboratory replaces the stage.
        if (clientWidth > 0 && (clientWidth < 0.6 * innerWidth || clientHeight < 0.5 * innerHeight))
          small.add(`${lesson?.ariaLabel}, step ${lesson?.dataset['step']}: ${clientWidth} x ${clientHeight}`);
      });
      observer.observe(stage);
      return { small, observer };
    });
    return () => watcher.evaluate(({ small, observer }) => (observer.disconnect(), [...small]));
  }

  /** Plays to the end by the first answer and "Show me", within the page. Returns the distinct heights of the strip. */
  showAll(): Promise<number[]> {
    return this.root.evaluate(async (strip: HTMLElement) => {
      const selector = [
        '[data-answer]',
        ...['show', 'watch', 'skip', 'accept', 'next'].map((name) => `[data-part="lesson-${name}"]`),
      ].join();
      const heights = new Set<number>();
      for (let pressed: HTMLElement | null = null; strip.dataset['phase'] !== 'end';) {
        if (strip.dataset['phase'] === 'detour')
          throw new Error(`${strip.ariaLabel}: step ${strip.dataset['step']} reports a detour`);
        const button = strip.querySelector<HTMLElement>(selector);
        // The laboratory needs several frames for "Show me".
        if (button !== pressed || button?.dataset['part'] !== 'lesson-show') button?.click();
        pressed = button;
        await new Promise(requestAnimationFrame);
        heights.add([...strip.children].reduce((sum, part) => sum + part.clientHeight, 0));
      }
      return [...heights];
    });
  }
}
