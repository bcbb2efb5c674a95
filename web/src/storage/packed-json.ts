/** JSON in a link: deflated, and written in URL-safe Base64. */

import { LINKS } from '../i18n/en/links';
import { toText } from './format-link';
import { BadLink, toBytes } from './parse-link';

export interface UnpackedLimit {
  readonly bytes: number;
  /** The message for data above the limit. */
  readonly text: string;
}

export async function packJson(value: unknown): Promise<string> {
  const packed = new Response(JSON.stringify(value)).body?.pipeThrough(new CompressionStream('deflate'));
  return toText(new Uint8Array(await new Response(packed).arrayBuffer()));
}

/** Throws a `BadLink` that names the parameter `name`. The result still has to be validated. */
export async function unpackJson(name: string, text: string, limit?: UnpackedLimit): Promise<unknown> {
  let size = 0;
  const isTooLarge = (): boolean => size > (limit?.bytes ?? Infinity);
  const counter = new TransformStream<Uint8Array, Uint8Array>({
    transform(chunk, output) {
      size += chunk.length;
      if (isTooLarge()) output.error();
      else output.enqueue(chunk);
    },
  });
  const unpacked = new Response(toBytes(name, text).slice()).body?.pipeThrough(new DecompressionStream('deflate'));
  try {
    return await new Response(unpacked?.pipeThrough(counter)).json();
  } catch {
    throw new BadLink(limit && isTooLarge() ? limit.text : LINKS.cutShort(name));
  }
}
