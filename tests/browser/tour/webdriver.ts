/** A session of the W3C WebDriver protocol. Playwright can drive only its own builds of Firefox and WebKit. */
import { expect } from '@playwright/test';
import type { Point } from '../geometry';

/** The limit of each wait. It only ends a test that has failed, so it allows for a very busy machine. */
export const PATIENCE_MS = 120_000;
export const POLLING = { timeout: PATIENCE_MS, intervals: [50, 100, 200] };

const KEY_CODES: Readonly<Record<string, string>> = {
  Enter: '\uE007',
  Shift: '\uE008',
  Control: '\uE009',
  Escape: '\uE00C',
  Meta: '\uE03D',
};

async function request<T>(method: string, url: string, body?: object): Promise<T> {
  const response = await fetch(url, {
    method,
    headers: { 'content-type': 'application/json' },
    body: body ? JSON.stringify(body) : null,
    signal: AbortSignal.timeout(PATIENCE_MS),
  }).catch((cause: unknown) => Promise.reject(new Error(`No answer to ${method} ${url}`, { cause })));
  const { value } = (await response.json()) as { value: T & { error?: string; message?: string } };
  if (!response.ok) throw new Error(`${method} ${url}: ${value.error}: ${value.message}`);
  return value;
}

export class Session {
  private constructor(private readonly url: string) {}

  /** Waits for the server at `url` and opens the browser. */
  static async open(url: string, capabilities: object): Promise<Session> {
    await expect(() => request('GET', `${url}/status`)).toPass(POLLING);
    // WebKit may never answer a command that overlaps a navigation, so the page itself reports its load: see site.ts.
    const alwaysMatch = { ...capabilities, pageLoadStrategy: 'none', timeouts: { script: PATIENCE_MS } };
    const { sessionId } = await request<{ sessionId: string }>('POST', `${url}/session`, {
      capabilities: { alwaysMatch },
    });
    return new Session(`${url}/session/${sessionId}`);
  }

  close(): Promise<void> {
    return request('DELETE', this.url);
  }

  post<T = void>(command: string, body: object): Promise<T> {
    return request('POST', `${this.url}/${command}`, body);
  }

  /** Presses the mouse button at the first point and releases it at the last. */
  mouse(first: Point, ...path: Point[]): Promise<void> {
    const move = ({ x, y }: Point): object => ({
      type: 'pointerMove',
      x: Math.round(x),
      y: Math.round(y),
      duration: 0,
    });
    const actions = [
      move(first),
      { type: 'pointerDown', button: 0 },
      ...path.map(move),
      { type: 'pointerUp', button: 0 },
    ];
    return this.post('actions', { actions: [{ type: 'pointer', id: 'mouse', actions }] });
  }

  /** Presses the keys together. */
  press(...keys: string[]): Promise<void> {
    const values = keys.map((key) => KEY_CODES[key] ?? key);
    const actions = [
      ...values.map((value) => ({ type: 'keyDown', value })),
      ...values.reverse().map((value) => ({ type: 'keyUp', value })),
    ];
    return this.post('actions', { actions: [{ type: 'key', id: 'keyboard', actions }] });
  }

  async type(text: string): Promise<void> {
    for (const character of text) await this.press(character);
  }
}
