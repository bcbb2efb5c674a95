/** `?trace=PATH` opens files of the same site. A bare `?trace` waits for the window that opened or framed the page. */

import { placeIn } from '../../controller/addresses';
import type { UiController } from '../../controller/ui-controller';
import { RECORDING } from '../../i18n/en/recording';
import { currentAddress } from '../../storage/address';
import { openerOf } from './opener';
import { TRACE_FILES } from './texts/en';

const listening = new WeakSet<UiController>();

export function openFromAddress(ui: UiController, parameters: URLSearchParams): void {
  const opener = openerOf(ui);
  const addresses = parameters.getAll('trace').filter(Boolean);
  const address = placeIn(ui, currentAddress());
  opener.enter(address);
  if (addresses.length > 0) return void opener.fetch(addresses, address);
  opener.progress(TRACE_FILES.opening.waiting);
  if (listening.has(ui)) return;
  listening.add(ui);
  addEventListener('message', ({ data, source, origin }: MessageEvent<unknown>) => {
    if (ui.disposed || !source || source === window || (source !== window.opener && source !== parent)) return;
    // A report that was opened from a disk has no origin to name.
    if (data === 'PING') source.postMessage('PONG', { targetOrigin: /^https?:/.test(origin) ? origin : '*' });
    if (typeof data !== 'object' || data === null || !('raftTrace' in data)) return;
    const files = [data.raftTrace].flat().map(fileOf);
    if (files.length > 0 && files.every((file) => file !== undefined)) void opener.openAt(address, files);
    else opener.fail(RECORDING.label, TRACE_FILES.errors.message);
  });
}

function fileOf(trace: unknown): File | undefined {
  const { buffer, title } = (trace ?? {}) as { buffer?: unknown; title?: unknown };
  const valid =
    typeof buffer === 'string' || buffer instanceof ArrayBuffer || buffer instanceof Blob || ArrayBuffer.isView(buffer);
  return valid
    ? new File([buffer as BlobPart], typeof title === 'string' ? title.slice(0, 200) : RECORDING.label)
    : undefined;
}
