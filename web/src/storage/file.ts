/** Runs as files. */

import { getBOMEncoding } from '@exodus/bytes/encoding-browser.js';
import type { Scenario } from '../engine/types';
import { FILES } from '../i18n/en/links';
import { refuse } from '../engine/refusal';

export const FILE_BYTES_MAX = 5_000_000;

export const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/** The decoder for a file that starts with `head`: UTF-8, unless a byte-order mark says UTF-16. */
export const decoderOf = (head: Uint8Array, options?: TextDecoderOptions): TextDecoder => new TextDecoder(getBOMEncoding(head) ?? 'utf-8', options);

/** The first 64 KiB of a file, as text. */
export async function headOf(file: Blob): Promise<string> {
  const bytes = new Uint8Array(await file.slice(0, 1 << 16).arrayBuffer());
  return decoderOf(bytes).decode(bytes);
}

/** A scenario is one JSON value, valid or not, and perhaps with comments or a code fence. Traces and logs are text, or have one object per line. */
export async function isScenario(file: Blob): Promise<boolean> {
  const head = (await headOf(file)).replace(/^(```|\/\/|#).*/gm, '');
  return /^\s*(\{\s*(["'}/]|\w+:|$)|\[\s*\])/.test(head) && !/^\s*\{("raft_trace"|\s*"events"|.*\}\r?\n\s*[^\s,\]}])/.test(head);
}

/** The text of a whole file. `Blob.text()` and `FileReader` would silently replace invalid bytes. */
export function decode(bytes: Uint8Array): string {
  try {
    const text = decoderOf(bytes, { fatal: true }).decode(bytes);
    // UTF-16 without a mark can be valid UTF-8.
    if (!text.includes('\0')) return text;
  } catch {
    // The refusal follows.
  }
  const startsWith = (...start: number[]): boolean => start.every((byte, at) => bytes[at] === byte);
  throw refuse(TypeError, startsWith(0x1f, 0x8b) || startsWith(0x50, 0x4b, 3, 4) ? FILES.compressed : FILES.encoding);
}

/** What stands in a file, for the door to look at. Throws an error that says what is wrong with it. */
export async function readScenario(file: Pick<File, 'size' | 'arrayBuffer'>): Promise<Scenario> {
  if (file.size > FILE_BYTES_MAX) throw refuse(RangeError, FILES.tooLarge(file.size, FILE_BYTES_MAX));
  return parseScenario(new Uint8Array(await file.arrayBuffer()));
}

export function parseScenario(bytes: Uint8Array): Scenario {
  const text = decode(bytes);
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (error) {
    throw refuse(TypeError, FILES.noJson(error instanceof Error ? error.message : String(error)));
  }
  if (typeof value !== 'object' || value === null || Array.isArray(value)) throw refuse(TypeError, FILES.noObject);
  return value as Scenario;
}
