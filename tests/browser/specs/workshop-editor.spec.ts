// The editor of "Build your own Raft": completion, marks while typing, the size limit and the way out.
import { expect, FRESH, test } from '../page';
import { TESTED, Workshop } from '../workshop';

test('the editor completes, keeps its lines under an error, and can be left by keyboard', FRESH, async ({ page }) => {
  const workshop = await Workshop.open(page);
  const { keyboard } = page;
  const lines = workshop.code.locator('.cm-line');
  await workshop.write('class Raft extends Server {\n  onStart() { missing(); }\n}');
  await expect(workshop.code.locator('.cm-below').first()).toBeVisible(TESTED);

  await keyboard.press('ControlOrMeta+Home');
  await keyboard.press('ArrowDown');
  await keyboard.press('End');
  await keyboard.type(' x');
  await expect(lines).toHaveText(['class Raft extends Server {', '  onStart() { missing(); } x', '}']);

  await keyboard.type(' = this.commi');
  await expect(workshop.host.locator('.cm-completionInfo')).toContainText('known to be committed');
  await workshop.host.getByRole('option', { name: 'commitIndex' }).click();
  await expect(lines.nth(1)).toContainText('x = this.commitIndex');

  await keyboard.insertText('x'.repeat(100_000));
  await expect(workshop.host.locator('.cm-notice')).toContainText('at most 100000');
  await expect(lines.nth(1)).toHaveText(/this\.commitIndex$/);

  await keyboard.press('Escape');
  await keyboard.press('Tab');
  await expect(workshop.code).not.toBeFocused();
});
