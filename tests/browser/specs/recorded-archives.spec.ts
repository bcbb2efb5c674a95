/** Logs as people are sent them, dropped onto the page: gzip, zip, folders and exports. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, type Playground, test } from '../page';

const line = (time: string, message: string, fields = {}): string =>
  JSON.stringify({ level: 'info', ts: `2026-08-11T07:${time}Z`, caller: 'a.go:1', msg: message, ...fields });

const member = (minute: string, name: string, id: string, term: number): string[] => [
  line(`${minute}:00.000`, 'starting an etcd server', { name }),
  line(`${minute}:00.100`, 'restarting local member', { 'cluster-id': 'c1', 'local-member-id': id }),
  line(`${minute}:03.100`, `${id} became candidate at term ${term}`),
  line(`${minute}:03.130`, `${id} became leader at term ${term}`),
];
const [OSLO, RIGA] = [member('00', 'oslo', 'a1', 2), member('09', 'riga', 'b2', 3)];
const LEADERS = [/2\s*S1\s*oslo/, /3\s*S2\s*riga/];
const text = (lines: readonly string[]): string => `${lines.join('\n')}\n`;

/** An archive of one file. A member of gzip has the deflated bytes, their checksum and their size. */
function zip(name: string, contents: string): Buffer {
  const packed = gzipSync(contents);
  const data = packed.subarray(10, -8);
  const numbers = (bytes: number, ...values: number[]): Buffer[] =>
    values.map((value) => Buffer.from(new Uint32Array([value]).buffer, 0, bytes));
  const sizes = [packed.subarray(-8, -4), ...numbers(4, data.length), packed.subarray(-4)];
  const fields = [...numbers(2, 20, 0, 8, 0, 0), ...sizes, ...numbers(2, name.length, 0)];
  const entry = Buffer.concat([Buffer.from('PK\x03\x04'), ...fields, Buffer.from(name), data]);
  const record = Buffer.concat([Buffer.from('PK\x01\x02\x14\0'), ...fields, Buffer.alloc(14), Buffer.from(name)]);
  const end = [...numbers(2, 0, 0, 1, 1), ...numbers(4, record.length, entry.length), Buffer.alloc(2)];
  return Buffer.concat([entry, record, Buffer.from('PK\x05\x06'), ...end]);
}

function drop(playground: Playground, name: string, bytes: Buffer | string): Promise<void> {
  return playground.call(
    (element, { name, base64 }) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([Uint8Array.from(atob(base64), (sign) => sign.charCodeAt(0))], name));
      element.dispatchEvent(new DragEvent('drop', { dataTransfer }));
    },
    { name, base64: Buffer.from(bytes).toString('base64') },
  );
}

const ALL = [...OSLO, ...RIGA];
for (const [name, bytes] of Object.entries({
  'members.gz': Buffer.concat([gzipSync(text(OSLO)), gzipSync(text(RIGA))]),
  'table.zip': zip('logs.csv', text(['id,message', ...ALL.map((one) => `1,"${one.replaceAll('"', '""')}"`)])),
  'pages.json': text(
    [OSLO, RIGA].map((page) => JSON.stringify({ events: page.map((message) => ({ message })) }, null, 2)),
  ),
  'array.json': JSON.stringify(
    ALL.map((one) => ({ line: one })),
    null,
    2,
  ),
})) {
  test(`${name} opens on the leaderships of its lines`, async ({ playground }) => {
    await drop(playground, name, bytes);
    await expect(playground.host.locator('tr.leadership')).toHaveText(LEADERS, { timeout: 60_000 });
  });
}

test('a dropped folder opens with its subfolders, and its other files are named', async ({
  playground,
  page,
}, info) => {
  const folder = info.outputPath('sent');
  for (const [path, bytes] of Object.entries({
    'about.json': '{\n  "ticket": 7\n}\n',
    core: Buffer.from('7f454c4602010100000003003e0001', 'hex'),
    'n1/etcd.log': text(OSLO),
    'n2/etcd.log.gz': gzipSync(text(RIGA)),
  })) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), bytes);
  }
  const { host } = playground;
  const { x, y } = (await host.boundingBox()) ?? { x: 0, y: 0 };
  const session = await page.context().newCDPSession(page);
  const data = { items: [], files: [folder], dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await session.send('Input.dispatchDragEvent', { type, x: x + 200, y: y + 200, data });
  // Each server is named after its folder.
  await expect(host.locator('tr.leadership')).toHaveText([/2\s*S1\s*n1/, /3\s*S2\s*n2/], { timeout: 60_000 });
  await host.getByRole('tab', { name: 'File' }).click();
  await expect(host.locator('.recording-file')).toContainText(/sent\/core:1\W+the file is not text/);
  await expect(host.locator('.recording-file')).toContainText('S1 = n1 (a1)');
});

test('JSON with a time in it is a scenario if the scenario’s reader takes it, and else a log or a broken scenario', async ({
  playground,
}) => {
  const title = 'The outage at 10:15:30';
  await drop(playground, 'outage.json', JSON.stringify({ title, servers: 3 }));
  await expect(playground.notice).toContainText('outage.json is open');
  expect((await playground.state()).servers).toHaveLength(3);
  await drop(playground, 'typo.json', JSON.stringify({ title, sevrers: 3 }));
  await expect(playground.notice).toContainText('sevrers is no known field');
  await drop(playground, 'line.json', OSLO[3] ?? '');
  await expect(playground.host.locator('tr.leadership')).toHaveCount(1);
});

test('a file that unpacks to more than the limit is refused', async ({ playground }) => {
  const megabyte = gzipSync('a line\n'.repeat(150_000));
  await drop(playground, 'large.gz', Buffer.concat(Array<Buffer>(400).fill(megabyte)));
  await expect(playground.host.getByRole('alert').filter({ hasText: 'large.gz' })).toContainText('more than 100 MB', {
    timeout: 60_000,
  });
});

for (const indent of [0, 2]) {
  test(`an answer of a search with indent ${indent} is refused by its name`, async ({ playground }) => {
    const hits = ALL.map((message) => ({ _source: { message } }));
    await drop(playground, 'answer.json', JSON.stringify({ took: 3, hits: { hits } }, null, indent));
    const alert = playground.host.getByRole('alert').filter({ hasText: 'answer.json' });
    await expect(alert).toContainText('an answer of Elasticsearch', { timeout: 60_000 });
  });
}
