/** Ordinary logs, opened in the page: the leaderships, their reasons, and recorded failures. */
import { axeViolations } from '../axe';
import { expect, type Playground, test } from '../page';

const line = (time: string, message: string): string => `2025-06-${time}Z [INFO]  raft: ${message}\n`;

/** The lines of a hashicorp/raft server that wins an election after a timeout. */
const election = (minute: string, host: number, term: number): string =>
  line(`${minute}:05.000`, 'heartbeat timeout reached, starting election: last-leader-addr= last-leader-id=') +
  line(`${minute}:05.001`, `entering candidate state: node="Node at 10.0.0.${host}:8300 [Candidate]" term=${term}`) +
  line(`${minute}:06.500`, `election won: term=${term} tally=2`) +
  line(`${minute}:06.500`, `entering leader state: leader="Node at 10.0.0.${host}:8300 [Leader]"`);

function drop(playground: Playground, files: Record<string, string>): Promise<void> {
  return playground.call((element, files) => {
    const dataTransfer = new DataTransfer();
    for (const [name, content] of Object.entries(files)) dataTransfer.items.add(new File([content], name));
    element.dispatchEvent(new DragEvent('drop', { dataTransfer }));
  }, files);
}

async function leaders(playground: Playground): Promise<number[]> {
  const { servers } = await playground.state();
  return servers.filter(({ role }) => role === 'leader').map(({ id }) => id);
}

test('a log opens on its leaderships, which lead to their moments and to the lines of their causes', async ({
  playground,
  page,
}) => {
  const { host } = playground;
  await drop(playground, { 'a.log': election('10T02:00', 1, 4), 'b.log': election('16T09:30', 2, 5) });
  const rows = host.locator('tr.leadership');
  await expect(rows).toHaveText([/2025-06-10 02:00:06\.500\s*4\s*S1/, /2025-06-16 09:30:06\.500\s*5\s*S2.*timeout/s], {
    timeout: 60_000,
  });
  await expect.poll(() => leaders(playground)).toEqual([1]);

  await host.getByRole('slider', { name: 'Leaders over time' }).press('ArrowRight');
  await expect(host.locator('.transport .time')).toContainText('2025-06-16 09:30:06.500');
  await expect.poll(() => leaders(playground)).toEqual([2]);

  await rows.last().getByRole('button', { name: /^Why/ }).click();
  await expect(host.locator('tr.reasons')).toContainText('heartbeat timeout reached');
  expect(await axeViolations(page)).toEqual([]);
  await host.locator('tr.reasons').getByRole('button', { name: 'b.log:1', exact: true }).click();
  await expect(host.locator('.recording-file li[aria-current]')).toContainText('heartbeat timeout reached');

  await rows.first().click();
  await expect(host.locator('.transport .time')).toContainText('2025-06-10 02:00:06.500');
});

test('a panic stands in place of the verdict, as text', async ({ playground }) => {
  await drop(playground, { 'a.log': `${election('10T02:00', 1, 4)}panic: log <b>not</b> found\n` });
  const bar = playground.host.locator('.recording-bar');
  await expect(bar).toContainText(/records a failure.*log <b>not<\/b> found/s, { timeout: 60_000 });
  await expect(bar).not.toContainText('No violation found');
});
