/** A saved run as the fragment of an address: `#go=` and the deflated JSON. */

import type { SavedRun } from '../../engine/go/saved-run';
import { LINKS } from '../../i18n/en/links';
import { toText } from '../../storage/format-link';
import { BadLink, LINK_CHARACTERS_MAX, toBytes } from '../../storage/parse-link';

const PREFIX = '#go=';

export async function writeRunLink(run: SavedRun): Promise<string> {
  const packed = new Response(JSON.stringify(run)).body?.pipeThrough(new CompressionStream('deflate'));
  return PREFIX + toText(new Uint8Array(await new Response(packed).arrayBuffer()));
}

/** The result still has to be validated. */
export async function readRunLink(hash: string): Promise<unknown> {
  if (hash.length > LINK_CHARACTERS_MAX) throw new BadLink(LINKS.tooLong(hash.length, LINK_CHARACTERS_MAX));
  const text = new Response(toBytes('go', hash.slice(PREFIX.length)).slice()).body?.pipeThrough(
    new DecompressionStream('deflate'),
  );
  return new Response(text).json().catch(() => Promise.reject(new BadLink(LINKS.cutShort('go'))));
}
