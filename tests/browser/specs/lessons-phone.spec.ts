/** On a short phone, each step of each lesson shows all logs, its question, all its answers and its buttons. */
import { readFileSync } from 'node:fs';
import { unreadableTexts, watchCanvases } from '../covered-texts';
import { jumpFromLearn } from '../learn';
import { LessonStrip } from '../lesson';
import { expect, Playground, test } from '../page';
import { paintedTexts } from '../painted-texts';

const read = <T>(file: string): T =>
  JSON.parse(readFileSync(new URL(`../../../lessons/${file}`, import.meta.url), 'utf8')) as T;
const { chapters } = read<{ chapters: { title: { en: string }; lessons: string[] }[] }>('course.json');
const { questions } = read<{ questions: string[] }>('questions.json');

test.use({
  contextOptions: { reducedMotion: 'reduce' },
  viewport: { width: 375, height: 667 },
  hasTouch: true,
  isMobile: true,
});

interface Findings {
  readonly hidden: string[];
  /** The number of answers and controls that were looked for. */
  readonly sought: number;
}

/** Runs in the page. It presses the marked button while there is one, and does other tasks by "Show me". */
async function walk(strip: HTMLElement): Promise<Findings> {
  const ACTIONS_MAX = 6;
  const root = strip.getRootNode() as ShadowRoot;
  const all = (selector: string): HTMLElement[] => [...root.querySelectorAll<HTMLElement>(selector)];
  const position = (): string => `${strip.ariaLabel}, step ${strip.dataset['step']}, ${strip.dataset['phase']}`;
  const hidden = new Set<string>();
  let sought = 0;

  const expectInView = (part: HTMLElement | undefined, name = part?.innerText): void => {
    const { left = 0, width = 0, top = 0, bottom = 0 } = part?.getBoundingClientRect() ?? {};
    const isUncovered = (y: number): boolean => part?.contains(root.elementFromPoint(left + width / 2, y)) ?? false;
    sought += 1;
    if (![top + 2, bottom - 2].every(isUncovered))
      hidden.add(`${position()}: "${name?.slice(0, 30)}" ends at ${Math.round(bottom)}`);
  };

  // The page draws its frames without the browser painting them.
  const { requestAnimationFrame: request } = window;
  const waiting: FrameRequestCallback[] = [];
  const draw = async (): Promise<void> => {
    for (let frame = 0; frame < 3; frame += 1) {
      await Promise.resolve();
      for (const callback of waiting.splice(0)) callback(performance.now());
      await Promise.resolve();
    }
  };

  const expectWholeLogs = async (): Promise<void> => {
    const cutOff = (): number => Math.max(0, ...all('.logs-scroll').map((it) => it.scrollHeight - it.clientHeight));
    // The table learns of a new size only in a frame of the browser.
    for (let frame = 0; frame < 3 && cutOff() > 0; frame += 1) await new Promise(request).then(draw);
    if (cutOff() > 0) hidden.add(`${position()}: ${cutOff()} px of the logs are cut off`);
  };

  /** Returns whether it has pressed one of the step's own buttons. */
  const followTask = async (): Promise<boolean> => {
    const help = all('.lesson-help')[0]?.innerText ?? '';
    // The laboratory is loaded on demand.
    while (/laboratory/.test(help) && all('.laboratory form').length === 0) await new Promise(request).then(draw);
    const buttons = all('[data-part="step-action"]');
    const [, label] = /press “(.+?)”/i.exec(help) ?? [];
    if (label) {
      const controls = all(':is(.controls, .lesson-row, .laboratory form) button');
      const isNamed = (it: HTMLElement): boolean =>
        it.checkVisibility() && `${it.innerText}${it.ariaLabel}`.includes(label);
      expectInView(controls.find(isNamed), label);
    }
    if (label || buttons.length > 0)
      for (const part of [...all('.lesson-now .lesson-prompt, .lesson-help'), ...buttons]) expectInView(part);
    if (new Set(buttons.map(({ offsetTop }) => offsetTop)).size > 2)
      hidden.add(`${position()}: three lines of buttons`);
    const marked = buttons.find((it) => it.matches('.next-action'));
    marked?.click();
    await draw();
    return marked !== undefined;
  };

  const forward = [
    '[data-answer][aria-disabled="false"]',
    ...['show', 'watch', 'skip', 'accept', 'next', 'return'].map((name) => `[data-part="lesson-${name}"]`),
  ];
  window.requestAnimationFrame = (callback): number => -waiting.push(callback);
  try {
    await new Promise(request).then(draw);
    for (let pressed: HTMLElement | undefined, actions = 0; strip.dataset['phase'] !== 'end';) {
      await expectWholeLogs();
      const before = position();
      for (const part of all('.lesson-now :is(.lesson-opening, .question-text, .choice)'))
        if (part.checkVisibility()) expectInView(part);
      if (strip.dataset['phase'] === 'task' && actions < ACTIONS_MAX && (await followTask())) {
        actions = position() === before ? actions + 1 : 0;
        continue;
      }
      if (actions > 0) hidden.add(`${position()}: its own buttons do not finish the task`);
      const [button] = all(forward.join());
      // The laboratory needs several frames for "Show me".
      if (button !== pressed || button?.dataset['part'] !== 'lesson-show') button?.click();
      pressed = button;
      await draw();
      if (position() === before) await new Promise(request).then(draw);
      else actions = 0;
    }
  } finally {
    window.requestAnimationFrame = request;
    for (const callback of waiting) request(callback);
  }
  return { hidden: [...hidden], sought };
}

for (const [title, names] of [
  ...chapters.map(({ title, lessons }) => [title.en, lessons] as const),
  ['Questions', questions] as const,
]) {
  test(`logs, questions, answers and buttons are in view: ${title}`, async ({ playground }) => {
    const { host } = playground;
    for (const name of names) {
      await jumpFromLearn(playground, `${title === 'Questions' ? 'answer' : 'lesson'}:${name}`);
      const strip = host.locator('.lesson[data-step="1"]');
      const { hidden, sought } = await strip.evaluate(walk);
      expect.soft(hidden, name).toEqual([]);
      expect(sought, name).toBeGreaterThan(2);
    }
  });
}

test('five servers and a wall leave room for the legend, and a result for its lost entries', async ({ page }) => {
  await page.goto('./?lesson=figure-8');
  const playground = new Playground(page);
  const strip = new LessonStrip(playground);
  await strip.expectAt(1, 'task');
  await expect.poll(() => paintedTexts(playground, '.logs')).toContain('committed');

  await page.goto('./?lesson=figure-8&steps=6');
  await strip.expectAt(1, 'task');
  await expect.poll(() => paintedTexts(playground, '.logs')).toContain('committed');
  await strip.button('show').tap();
  await strip.expectAt(1, 'done');
  await expect.poll(() => paintedTexts(playground, '.logs')).toEqual(expect.arrayContaining(['lost', 'committed']));
});

test('two answers that reach the client together do not cover each other', async ({ page }) => {
  await page.addInitScript(watchCanvases);
  await page.goto('./?lesson=lease&steps=6');
  const playground = new Playground(page);
  const strip = new LessonStrip(playground);
  await strip.answer('The read').tap();
  await strip.button('show').tap();
  await strip.expectAt(1, 'done');
  await playground.settled();
  expect(await playground.host.evaluate(unreadableTexts)).toEqual([]);
  expect(await paintedTexts(playground, '.stage')).toEqual(expect.arrayContaining(['OK', 'read x: 1']));
});

test('in a long step, the page scrolls to the play bar, and Next stays in view', async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 560 });
  await page.goto('./?lesson=who-knows-first&steps=3');
  const play = page.locator('.controls [data-action="play"]');
  const steps = page.locator('.guide-steps');
  const isCovered = async (): Promise<boolean> => {
    const [upper, lower] = [await play.boundingBox(), await steps.boundingBox()];
    return !upper || !lower || upper.y + upper.height > lower.y;
  };
  await page.locator('.lesson-now').hover();
  expect(await isCovered()).toBe(true);
  await page.mouse.wheel(0, 600);
  await expect.poll(isCovered).toBe(false);
  await expect(steps).toBeInViewport({ ratio: 0.98 });
});

test('Next never cuts the buttons of the play bar, and the focus brings them back', async ({ page }) => {
  await page.goto('./?lesson=who-knows-first&steps=3');
  const bar = page.locator('.controls');
  await page.locator('[data-part="lesson-show"]').tap();
  await expect(bar).toHaveCSS('opacity', '1');

  await page.setViewportSize({ width: 375, height: 560 });
  await expect(bar).toHaveCSS('opacity', '0');
  await expect(bar).toHaveCSS('pointer-events', 'none');
  await page.mouse.wheel(0, 600);
  await expect(bar).toHaveCSS('opacity', '1');

  await page.mouse.wheel(0, -600);
  await expect(bar).toHaveCSS('opacity', '0');
  await page.locator('[data-part="lesson-restart"]').focus();
  await page.keyboard.press('Tab');
  await bar.locator('[data-action="play"]').focus();
  await expect(bar).toHaveCSS('opacity', '1');
});

test.describe('at 360x640', () => {
  test.use({ viewport: { width: 360, height: 640 } });

  test('a line of help leaves the next button of the task above Next', async ({ page }) => {
    await page.goto('./?lesson=figure-8');
    const next = page.locator('.next-action');
    await next.tap();
    await expect(page.locator('.lesson-help')).toBeVisible();
    await expect(next).toHaveText('Time out S5');
    const [own, bar] = [await next.boundingBox(), await page.locator('.guide-steps').boundingBox()];
    expect((own?.y ?? NaN) + (own?.height ?? NaN)).toBeLessThanOrEqual(bar?.y ?? NaN);
  });

  test('a label of a step covers no server', async ({ page }) => {
    await page.addInitScript(watchCanvases);
    await page.goto('./?lesson=partition&steps=2');
    const playground = new Playground(page);
    await new LessonStrip(playground).expectAt(1, 'question');
    await playground.settled();
    await expect.poll(() => playground.host.evaluate(unreadableTexts)).toEqual([]);
  });

  test('a challenge has the ring, its sentence and Play on one screen', async ({ page }) => {
    await page.goto('./?lesson=partition');
    const playground = new Playground(page);
    const strip = new LessonStrip(playground);
    await strip.expectAt(1, 'task');
    await strip.showAll();
    await strip.button('challenge').tap();
    for (const part of [page.locator('.stage'), page.locator('.lesson-now'), playground.action('play')])
      await expect(part).toBeInViewport({ ratio: 0.98 });
    await expect(page.locator('.controls')).toHaveCSS('opacity', '1');
  });
});

test('the main menu has the links of the header, whose row the lesson takes', async ({ page }) => {
  await page.goto('./?lesson=terms');
  await page.locator('.lesson-now').waitFor();
  await page.locator('[data-part="menu"]').tap();
  await expect(page.locator('#menu [data-action="search"]')).toBeVisible();
  await page.locator('#menu').getByRole('link', { name: 'Practise' }).tap();
  await expect(page.getByRole('heading', { name: 'Practise' })).toBeVisible();
});
