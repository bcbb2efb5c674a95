/** Runs as files. */

import type { Scenario } from '../engine/types';
import { FILES } from '../i18n/en/links';
import { refuse } from '../engine/refusal';

export const FILE_BYTES_MAX = 5_000_000;

export const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/** The files start with an ASCII character, so a zero byte shows UTF-16 without a byte-order mark. */
export function encodingOf([first, second]: Uint8Array): string {
  return (first === 0xff && second === 0xfe) || second === 0 ? 'utf-16le' : (first === 0xfe && second === 0xff) || first === 0 ? 'utf-16be' : 'utf-8';
}

/** The first 64 KiB of a file, as text. */
export async function headOf(file: Blob): Promise<string> {
  const bytes = new Uint8Array(await file.slice(0, 1 << 16).arrayBuffer());
  return new TextDecoder(encodingOf(bytes)).decode(bytes);
}

/** A scenario is one JSON value, valid or not, and perhaps with comments or a code fence. Traces and logs are text, or have one object per line. */
export async function isScenario(file: Blob): Promise<boolean> {
  const head = (await headOf(file)).replace(/^(```|\/\/|#).*/gm, '');
  return /^\s*(\{\s*(["'}/]|\w+:|$)|\[\s*\])/.test(head) && !/^\s*\{("raft_trace"|\s*"events"|.*\}\r?\n\s*[^\s,\]}])/.test(head);
}

/** Decodes UTF-8 or UTF-16, by the same rules as the command (`raft-sim/trace/src/trace/load/decode.rs`). `Blob.text()` is specified for UTF-8 only. */
export function decode(bytes: Uint8Array): string {
  const startsWith = (...start: number[]): boolean => start.every((byte, at) => bytes[at] === byte);
  if (startsWith(0xff, 0xfe, 0, 0) || startsWith(0, 0, 0xfe, 0xff)) throw refuse(TypeError, FILES.encoding);
  if (startsWith(0x1f, 0x8b) || startsWith(0x50, 0x4b, 3, 4)) throw refuse(TypeError, FILES.compressed);
  const decoder = new TextDecoder(encodingOf(bytes), { fatal: true });
  try {
    return decoder.decode(bytes);
  } catch {
    throw refuse(TypeError, FILES.encoding);
  }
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
