/** Fetches the toolchain once and keeps it in the browser's cache storage. */

import { fetchWhenBuilt } from '../../../engine/fetch-when-built';
import { DownloadError } from '../../../engine/load-error';
import { loadToolchain, type Manifest, type Toolchain } from './compiler';
import { JobError } from './worker-messages';

const CACHE = 'raft-playground-go';
const MANIFEST = 'manifest.json';

/** Undefined without HTTPS or permission. */
const openCache = async (): Promise<Cache | undefined> =>
  (globalThis.caches as CacheStorage | undefined)?.open(CACHE).catch(() => undefined);

/** Returns undefined if the site was built without Go. The cached manifest is used only if the host fails. */
export async function fetchManifest(folder: string, onWait: () => void): Promise<Manifest | undefined> {
  const cache = await openCache();
  const response = await fetchWhenBuilt(folder + MANIFEST, onWait, { cache: 'no-cache' })
    .then((answer) => (answer.status < 500 ? answer : Promise.reject(new DownloadError(MANIFEST, answer.status))))
    .catch(async (error: unknown) => (await cache?.match(folder + MANIFEST)) ?? Promise.reject(error));
  // Some hosts answer every unknown address with a page.
  const manifest = response.ok
    ? ((await response
        .clone()
        .json()
        .catch(() => undefined)) as Manifest | undefined)
    : undefined;
  if (!manifest) return undefined;
  for (const request of (await cache?.keys()) ?? []) {
    if (request.url.startsWith(folder) && !Object.values(manifest).includes(request.url.slice(folder.length)))
      await cache?.delete(request);
  }
  await cache?.put(folder + MANIFEST, response).catch(() => undefined);
  return manifest;
}

export async function fetchToolchain(
  folder: string,
  manifest: Manifest,
  progress: (share: number) => void,
): Promise<Toolchain> {
  const cache = await openCache();
  let received = 0;
  const count = (chunk: Uint8Array, stream: TransformStreamDefaultController<Uint8Array>): void => {
    progress((received += chunk.length) / manifest.bytes);
    stream.enqueue(chunk);
  };
  return loadToolchain(manifest, async (name) => {
    try {
      const cached = await cache?.match(folder + name);
      const response = cached ?? (await fetch(folder + name));
      if (!response.ok) throw new TypeError(String(response.status));
      const packed = await new Response(
        response.body?.pipeThrough(new TransformStream({ transform: count })),
      ).arrayBuffer();
      // A host that declares the file's encoding has had it unpacked already.
      const isPacked = new DataView(packed).getUint16(0) === 0x1f8b;
      const content = isPacked
        ? await new Response(new Response(packed).body?.pipeThrough(new DecompressionStream('gzip'))).arrayBuffer()
        : packed;
      if (!cached) await cache?.put(folder + name, new Response(packed)).catch(() => undefined);
      return content;
    } catch (error) {
      throw error instanceof TypeError ? new JobError({ kind: 'download', name }) : error;
    }
  });
}
