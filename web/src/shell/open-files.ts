/** Opens dropped, picked and pasted files. Those that no feature takes are a scenario. */

import { checkStart } from '../controller/impossible-start';
import { closePage } from '../controller/navigation';
import { openFeature, openRefusedFiles } from '../controller/open-feature';
import type { UiController } from '../controller/ui-controller';
import { refuse } from '../engine/refusal';
import { WRONG } from '../i18n/en/argument-errors';
import { RECORDING } from '../i18n/en/recording';
import { SHARE } from '../i18n/en/share';
import { leaveAddress } from '../storage/address';
import { headOf, readScenario } from '../storage/file';
import { isExpected } from '../ui/errors';

const FOLDER_FILES_MAX = 5_000;

/** `entries` are those of a drop, which may include folders. */
export async function openFiles(
  ui: UiController,
  files: readonly File[],
  entries: readonly (FileSystemEntry | null)[] = [],
): Promise<void> {
  try {
    if (ui.running().bounds.readonly) throw refuse(Error, WRONG.readonly);
    await open(ui, entries.some((entry) => entry?.isDirectory) ? await filesIn(entries) : files);
  } catch (error) {
    ui.showError(error instanceof DOMException ? refuse(Error, RECORDING.errors.unreadable) : error, (why) =>
      SHARE.badFile(files[0]?.name || RECORDING.pasted, why.replace(/[.。]$/, '')),
    );
  }
}

async function open(ui: UiController, files: readonly File[]): Promise<void> {
  const [first] = files;
  if (!first) throw refuse(Error, RECORDING.errors.noFiles);
  const signal = ui.activity.begin();
  if (/"raft_progress"\s*:/.test(await headOf(first)))
    return (await import('../views/progress/view')).openProgressFiles(ui, files);
  if (signal.aborted) return;
  if (await openFeature(ui, { kind: 'files', files })) return;
  try {
    const scenario = await readScenario(first);
    if (signal.aborted) return;
    ui.open(scenario);
  } catch (error) {
    if (!isExpected(error)) throw error;
    return openRefusedFiles(ui, files, error, signal);
  }
  closePage(ui);
  leaveAddress(ui.ownsPage);
  ui.tell(SHARE.opened(first.name || RECORDING.pasted, ui.bookmarked.length), true);
  checkStart(ui);
}

/** Collects the files of folders, except hidden ones. Each is named by its path. */
async function filesIn(entries: readonly (FileSystemEntry | null)[], files: File[] = []): Promise<File[]> {
  for (const entry of entries) {
    if (!entry || entry.name.startsWith('.')) continue;
    if (entry.isFile) {
      const file = await new Promise<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject));
      if (files.push(new File([file], entry.fullPath.slice(1))) > FOLDER_FILES_MAX)
        throw refuse(RangeError, RECORDING.errors.tooMany(FOLDER_FILES_MAX));
      continue;
    }
    const reader = (entry as FileSystemDirectoryEntry).createReader();
    const nextBatch = (): Promise<FileSystemEntry[]> =>
      new Promise((resolve, reject) => reader.readEntries(resolve, reject));
    for (let batch = await nextBatch(); batch.length > 0; batch = await nextBatch()) await filesIn(batch, files);
  }
  return files;
}
