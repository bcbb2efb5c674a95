import { expect, test } from '../page';
import { twoLeaders } from '../runs';

test('a violation is shown where it is, and only there', async ({ playground }) => {
  await twoLeaders(playground);
  const violated = await playground.time();
  await expect(playground.violationCard).toBeVisible();
  await playground.call((element) => element.seek(1));
  await expect(playground.violationCard).toHaveCount(0);
  expect(await playground.call((element) => element.jump('violation'))).toBe(true);
  expect(await playground.time()).toBe(violated);
  await expect(playground.violationCard).toBeVisible();
  await playground.call((element) => element.seek(1));
  await playground.call((element) => element.advance(500));
  expect(await playground.time()).toBe(violated);
  await expect(playground.violationCard).toBeVisible();
});
