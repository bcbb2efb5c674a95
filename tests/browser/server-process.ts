/** Runs another program's web server for the length of a test. */
import { spawn, type SpawnOptions } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect } from '@playwright/test';

export async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

/** Starts `command`, calls `work` once it answers on `port`, and then ends it with its child processes. */
export async function withServer(
  command: string,
  options: SpawnOptions,
  port: number,
  work: (url: string) => Promise<void>,
): Promise<void> {
  const windows = process.platform === 'win32';
  const child = spawn(command, { ...options, shell: true, detached: !windows });
  const closed = once(child, 'close');
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream?.on('data', (data) => (output += data));
  const url = `http://127.0.0.1:${port}/`;
  try {
    await expect
      .poll(
        () =>
          fetch(url, { method: 'HEAD' }).then(
            () => true,
            () => child.exitCode !== null,
          ),
        { timeout: 240_000, intervals: [200] },
      )
      .toBe(true);
    expect(child.exitCode, 'the server is running').toBeNull();
    await work(url);
  } catch (error) {
    console.error(`${command}\n${output}`);
    throw error;
  } finally {
    if (child.pid && child.exitCode === null) {
      if (windows) spawn('taskkill', ['/pid', String(child.pid), '/t', '/f']);
      else process.kill(-child.pid);
    }
    await closed;
  }
}
