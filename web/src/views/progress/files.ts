/** Saves and loads this browser's progress file, and words the result. */

import { Refusal } from '../../engine/refusal';
import { PROGRESS } from '../../i18n/en/progress';
import { RECORDING } from '../../i18n/en/recording';
import { WORDS } from '../../i18n/format';
import { browserStorage } from '../../storage/code/records';
import { saveAs } from '../../storage/download';
import { readProgressFile, writeProgressFile } from '../../storage/progress/file';
import type { Added } from '../../storage/progress/merge';
import { addRecords, collectRecords } from '../../storage/progress/transfer';

export interface LoadReport {
  readonly isLoaded: boolean;
  readonly text: string;
}

export function saveProgress(): void {
  saveAs(
    new Blob([writeProgressFile(collectRecords(browserStorage))], { type: 'application/json' }),
    'raft-progress.json',
  );
}

/** Each file is loaded or refused by itself. */
export async function loadProgress(files: readonly File[]): Promise<LoadReport> {
  const reports: LoadReport[] = [];
  for (const file of files) reports.push(await loadFile(file));
  return { isLoaded: reports.every(({ isLoaded }) => isLoaded), text: reports.map(({ text }) => text).join('\n') };
}

async function loadFile(file: File): Promise<LoadReport> {
  const name = file.name || RECORDING.pasted;
  try {
    const added = addRecords(browserStorage, await readProgressFile(file));
    return { isLoaded: true, text: [PROGRESS.loaded(name), ...describe(added)].join(WORDS.sign.gap) };
  } catch (error) {
    if (error instanceof DOMException)
      return { isLoaded: false, text: PROGRESS.refused(name, PROGRESS.errors.unreadable) };
    if (error instanceof Refusal) return { isLoaded: false, text: PROGRESS.refused(name, error.message) };
    throw error;
  }
}

function describe({ counts, hasOtherCode, hasOtherText, skippedLessons }: Added): string[] {
  const kinds = (Object.keys(counts) as (keyof typeof counts)[]).filter((kind) => counts[kind] > 0);
  const sentences = kinds.length > 0 ? kinds.map((kind) => PROGRESS.added[kind](counts[kind])) : [PROGRESS.nothingNew];
  if (hasOtherCode) sentences.push(PROGRESS.otherCode);
  if (hasOtherText) sentences.push(PROGRESS.otherText);
  if (skippedLessons.length > 0) sentences.push(PROGRESS.skipped(skippedLessons.join(', ')));
  return sentences;
}
