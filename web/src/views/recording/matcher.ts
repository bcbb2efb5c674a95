import workerAddress from 'worker:views/recording/worker';
import { beside } from '../../engine/compile';
import { refuse } from '../../engine/refusal';
import { trusted } from '../../engine/trusted-types';
import { RECORDING } from '../../i18n/en/recording';
import type { Block } from '../../storage/source-text';
import { messageOf } from '../../ui/errors';
import type { Match } from './worker';

const BLOCK_SECONDS_MAX = 10;

/** Matches lines against the user's regular expression, in a worker. */
export class Matcher {
  matched = 0;
  private readonly pattern: RegExp;
  private worker: Worker | undefined;

  constructor(pattern: string) {
    try {
      // Go and Python write named groups with a P.
      this.pattern = new RegExp(pattern.replaceAll('(?P<', '(?<'));
    } catch (error) {
      throw refuse(TypeError, RECORDING.errors.badPattern(messageOf(error)));
    }
    if (!this.pattern.source.includes('(?<server>')) throw refuse(TypeError, RECORDING.errors.noGroup);
  }

  async match({ line, text }: Block, signal: AbortSignal): Promise<Match[]> {
    signal.throwIfAborted();
    const worker = (this.worker ??= startWorker());
    let timer: ReturnType<typeof setTimeout> | undefined;
    const matches = await new Promise<Match[]>((resolve, reject) => {
      timer = setTimeout(
        () => reject(refuse(RangeError, RECORDING.errors.slowPattern(BLOCK_SECONDS_MAX))),
        BLOCK_SECONDS_MAX * 1_000,
      );
      signal.onabort = () => reject(signal.reason);
      worker.onmessage = ({ data }: MessageEvent<Match[]>) => resolve(data);
      worker.onerror = (event) => {
        event.preventDefault();
        reject(refuse(Error, event.message ? RECORDING.errors.badPattern(event.message) : RECORDING.errors.noWorker));
      };
      worker.postMessage({ pattern: this.pattern, line, text });
    }).finally(() => clearTimeout(timer));
    this.matched += matches.length;
    return matches;
  }

  dispose(): void {
    this.worker?.terminate();
  }
}

function startWorker(): Worker {
  try {
    return new Worker(trusted(beside(workerAddress)), { type: 'module' });
  } catch {
    throw refuse(Error, RECORDING.errors.noWorker);
  }
}
