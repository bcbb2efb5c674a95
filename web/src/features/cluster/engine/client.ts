/** The HTTP requests to `raft-sim cluster`, and its stream with reconnection. */

import { refuse } from '../../../engine/refusal';
import { sleep } from '../../../engine/scheduler';
import type { Input } from '../../../engine/types';
import { refusalText } from '../../../i18n/engine-text';
import { CLUSTER } from '../texts/en';
import type { Status, StreamLine } from './protocol';

const RETRY_MS = 1_000;
const TOKEN = /^[\w-]+$/;

/** Why there is no stream. Only `lost` can end by itself. */
export type Outage = 'lost' | 'token' | 'absent';

export interface StreamListener {
  /** A new stream begins. It does not continue the previous one. */
  connected(status: Status): void;
  line(line: StreamLine): void;
  interrupted(outage: Outage): void;
}

class Unreachable extends Error {
  /** Makes it a `Refusal`, which the page shows as a notice. */
  readonly refusal = {};

  constructor(readonly outage: Outage) {
    super(CLUSTER.outages[outage]);
  }
}

/** Browsers report a failed connection as a plain `TypeError`, which would count as a bug. */
const orLost = <T>(request: Promise<T>): Promise<T> =>
  request.catch(() => {
    throw new Unreachable('lost');
  });

export class ClusterClient {
  private readonly closing = new AbortController();

  /** `base` is the address of the page. */
  constructor(
    private readonly base: string,
    private readonly token: string,
  ) {}

  get isClosed(): boolean {
    return this.closing.signal.aborted;
  }

  close(): void {
    this.closing.abort();
  }

  async status(): Promise<Status> {
    const response = await this.request('status');
    // A static host may answer every path with a page.
    if (!response.headers.get('Content-Type')?.includes('json')) throw new Unreachable('absent');
    return orLost(response.json() as Promise<Status>);
  }

  /** Rejects with a refusal if the cluster does not accept the input. */
  async send(input: Input): Promise<void> {
    await orLost((await this.request('input', input)).text());
  }

  async setSlowdown(slowdown: number): Promise<void> {
    await orLost((await this.request('slowdown', { slowdown })).text());
  }

  /** Passes on the stream until the client is closed, or until connecting again cannot help. */
  async listen(listener: StreamListener): Promise<void> {
    while (!this.isClosed) {
      const outage = await this.stream(listener);
      if (this.isClosed) return;
      listener.interrupted(outage);
      if (outage !== 'lost') return;
      await sleep(RETRY_MS);
    }
  }

  private async stream(listener: StreamListener): Promise<Outage> {
    try {
      const status = await this.status();
      const reader = (await this.request('stream')).body?.getReader();
      if (!reader) return 'absent';
      listener.connected(status);
      const decoder = new TextDecoder();
      for (let rest = ''; ;) {
        const { done, value } = await orLost(reader.read());
        if (done || this.isClosed) return 'lost';
        const texts = (rest + decoder.decode(value, { stream: true })).split('\n');
        rest = texts.pop() ?? '';
        for (const text of texts) if (text) listener.line(JSON.parse(text) as StreamLine);
      }
    } catch (error) {
      if (error instanceof Unreachable) return error.outage;
      throw error;
    }
  }

  private async request(route: string, body?: object): Promise<Response> {
    if (!TOKEN.test(this.token)) throw new Unreachable('token');
    const response = await orLost(
      fetch(new URL(`cluster/${route}`, this.base), {
        headers: { Authorization: `Bearer ${this.token}`, ...(body && { 'Content-Type': 'application/json' }) },
        cache: 'no-store',
        signal: this.closing.signal,
        ...(body && { method: 'POST', body: JSON.stringify(body) }),
      }),
    );
    if (response.ok) return response;
    if (response.status === 401 || response.status === 403) throw new Unreachable('token');
    if (response.status !== 400 || !body) throw new Unreachable(response.status < 500 ? 'absent' : 'lost');
    const { error, text } = await orLost(response.json() as Promise<{ error: object | null; text: string }>);
    const refusal = refuse(RangeError, refusalText(error, text));
    Object.assign(refusal.refusal, error);
    throw refusal;
  }
}
