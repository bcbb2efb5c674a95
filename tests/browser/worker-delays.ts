/** With `RAFT_TEST_DELAYS=SEED`, the workers' answers arrive late, so that races appear on a fast machine. */
import type { BrowserContext } from '@playwright/test';

/** An init script, so it must not refer to anything outside itself. */
function installDelays(seed: number): void {
  const DELAY_MS_MAX = 400;
  // A test may replace the clock later.
  const realTimeout = window.setTimeout.bind(window);

  let state = seed;
  /** Most delays are short, so that a chain of requests still ends soon. */
  function nextDelayMs(): number {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return DELAY_MS_MAX * (state / 2 ** 32) ** 4;
  }

  window.Worker = class extends Worker {
    /** One worker's messages keep their order. */
    private delivered: Promise<unknown> = Promise.resolve();
    private isTerminated = false;

    constructor(address: string | URL, options?: WorkerOptions) {
      super(address, options);
      // As the first listener, it gets each message before the page does. Its own copies are not trusted.
      this.addEventListener('message', (event) => event.isTrusted && this.postpone(event));
    }

    override terminate(): void {
      this.isTerminated = true;
      super.terminate();
    }

    private postpone(event: MessageEvent): void {
      event.stopImmediatePropagation();
      const isDue = new Promise((resolve) => realTimeout(resolve, nextDelayMs()));
      // Each message gets a task of its own, as it has without a delay.
      const ownTask = (): Promise<unknown> => new Promise((resolve) => realTimeout(resolve));
      this.delivered = Promise.all([this.delivered, isDue])
        .then(ownTask)
        .then(() => this.isTerminated || this.dispatchEvent(new MessageEvent('message', { data: event.data })));
    }
  };
}

export async function delayWorkers(context: BrowserContext): Promise<void> {
  const seed = process.env['RAFT_TEST_DELAYS'];
  if (!seed) return;
  if (!/^\d+$/.test(seed)) throw new Error(`RAFT_TEST_DELAYS is ${JSON.stringify(seed)}; expected a whole number.`);
  await context.addInitScript(installDelays, Number(seed));
}
