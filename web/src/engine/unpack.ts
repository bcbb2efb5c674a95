import { fromBase64 } from './base64';

/** The page's module out of a script that holds it as text: base64 of what deflate makes of it. */
export async function unpack(text: string): Promise<WebAssembly.Module> {
  const stream = new Blob([fromBase64(text)]).stream().pipeThrough(new DecompressionStream('deflate-raw'));
  return WebAssembly.compile(await new Response(stream).arrayBuffer());
}
