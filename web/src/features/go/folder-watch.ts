/** Watches a folder on the user's disk, where the browser allows that. */

import { sleep } from '../../engine/scheduler';
import type { Sources } from './engine/sources';

const POLL_MS = 1_000;
const FILES_MAX = 5_000;

type Folder = FileSystemDirectoryHandle & { values(): AsyncIterable<FileSystemDirectoryHandle | FileSystemFileHandle> };
const picker = globalThis as { showDirectoryPicker?: () => Promise<Folder> };

export const canWatch = (): boolean => picker.showDirectoryPicker !== undefined;

async function goFilesIn(folder: Folder, path: string, files: Map<string, File>): Promise<Map<string, File>> {
  for await (const entry of folder.values()) {
    if (entry.name.startsWith('.') || files.size >= FILES_MAX) continue;
    // The root of a file system has no name.
    const inner = path ? `${path}/${entry.name}` : entry.name;
    if (entry.kind === 'directory') await goFilesIn(entry as Folder, inner, files);
    else if (/\.go$|^go\.mod$/.test(entry.name)) files.set(inner, await entry.getFile());
  }
  return files;
}

/**
 * Asks for a folder, and passes its sources at once and after each change. Call it within a click.
 * It ends when `isWanted` becomes false, or if the user picks no folder.
 */
export async function watchFolder(
  read: (files: File[]) => Promise<Sources>,
  changed: (sources: Sources, isFirst: boolean) => Promise<void>,
  isWanted: () => boolean,
): Promise<void> {
  const folder = await picker.showDirectoryPicker?.().catch(() => undefined);
  for (let known: string | undefined; folder && isWanted(); await sleep(POLL_MS)) {
    try {
      const files = [...(await goFilesIn(folder, folder.name, new Map()))];
      const version = files
        .map(([path, { lastModified, size }]) => [path, lastModified, size].join())
        .sort()
        .join();
      if (version === known) continue;
      const sources = await read(files.map(([path, file]) => new File([file], path)));
      if (isWanted()) await changed(sources, known === undefined);
      known = version;
    } catch (error) {
      // An editor may replace a file while it is being read.
      if (known === undefined || !(error instanceof DOMException) || error.name === 'NotAllowedError') throw error;
    }
  }
}
