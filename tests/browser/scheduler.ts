/** The tests' side of the page's scheduler: waiting until it is idle, lifting its deadlines, and counting frames. */
import type { BrowserContext, Frame, Page } from '@playwright/test';
import type { SchedulerState } from '../../web/src/engine/scheduler';
import { delayWorkers } from './worker-delays';

const KEY = 'raft-playground.scheduler';

/** Gives each page of the context a scheduler that the test can reach. No deadline passes there, and no notice expires. */
export async function controlScheduler(context: BrowserContext): Promise<void> {
  await context.addInitScript((key) => {
    const state: SchedulerState = { pending: new Set(), liftsDeadlines: true };
    Reflect.set(window, Symbol.for(key), state);
  }, KEY);
  await delayWorkers(context);
}

/** For a test of a deadline, such as a worker's watchdog. `page.clock` then skips the wait. */
export function applyDeadlines(page: Page): Promise<void> {
  return page.evaluate((key) => {
    const state: SchedulerState = Reflect.get(window, Symbol.for(key));
    state.liftsDeadlines = false;
  }, KEY);
}

/** Waits until no short timer, lazy load or worker request is left, and the result is drawn. */
export function settled(where: Page | Frame): Promise<void> {
  return where.evaluate(async (key) => {
    const state: SchedulerState | undefined = Reflect.get(window, Symbol.for(key));
    // Drawing may ask for another part, which has to be drawn in turn.
    do await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
    while (await state?.idle?.());
  }, KEY);
}

/** Also waits for the work that the page does in its spare time, which `settled` leaves out. */
export async function spareWorkDone(page: Page): Promise<void> {
  await page.evaluate(() => new Promise((done) => requestIdleCallback(done)));
  await settled(page);
}

/** Waits for animation frames. Playback advances in each, however slow the machine is. */
export function frames(where: Page | Frame, count = 10): Promise<void> {
  return where.evaluate(async (count) => {
    for (let frame = 0; frame < count; frame += 1) await new Promise(requestAnimationFrame);
  }, count);
}

/** Whether a number grows within some frames of the page. */
export async function grows(page: Page, read: () => Promise<number>, frameCount?: number): Promise<boolean> {
  const before = await read();
  await frames(page, frameCount);
  return (await read()) > before;
}
