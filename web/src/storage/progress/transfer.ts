/** Collects the records for a progress file, and stores those of a file: all of them, or none. */

import { refuse } from '../../engine/refusal';
import { PROGRESS } from '../../i18n/en/progress';
import { type Owner, OWNERS, Records, recordsOf, type Storing } from '../code/records';
import type { Fields } from '../code/values';
import { type Added, mergeRecords } from './merge';
import { kindOfRecord, type ProgressRecords } from './record-kinds';

/** Includes what only the tab holds. Leaves out settings, and damaged and newer records. */
export function collectRecords(storing: Storing): ProgressRecords {
  const collected: Record<string, Fields> = {};
  for (const owner of OWNERS) {
    const records = recordsOf(owner, storing);
    for (const name of records.names('')) {
      const key = `${owner}.${name}`;
      const fields = records.read(name, (stored) => stored);
      if (!fields || kindOfRecord(key)?.parse(fields) === undefined) continue;
      // The file has one version for all records.
      collected[key] = Object.fromEntries(Object.entries(fields).filter(([field]) => field !== `raft_${owner}`));
    }
  }
  return collected;
}

/** Throws a refusal if a record cannot be written. Storage is then as it was. */
export function addRecords(storing: Storing, theirs: ProgressRecords): Added {
  const { changed, added } = mergeRecords(collectRecords(storing), theirs);
  const transaction = new Transaction(storing);
  for (const [key, fields] of Object.entries(changed)) {
    // The tab's own records would hold a refused write, and so keep a part of the file.
    const records = new Records(ownerIn(key), () => transaction);
    const result = records.write(nameIn(key), fields, (stored) => kindOfRecord(key)?.parse(stored));
    if (result === 'saved') continue;
    transaction.rollBack();
    throw refuse(Error, PROGRESS.notStored[result]);
  }
  // These records include what the tab held in memory, which would now hide them.
  for (const key of Object.keys(changed)) recordsOf(ownerIn(key), storing).release(nameIn(key));
  return added;
}

const ownerIn = (key: string): Owner => key.slice(0, key.indexOf('.')) as Owner;
const nameIn = (key: string): string => key.slice(key.indexOf('.') + 1);

/** A storage whose changes can be taken back. */
class Transaction implements ReturnType<Storing> {
  private readonly replaced: [key: string, text: string | null][] = [];

  constructor(private readonly storing: Storing) {}

  get length(): number {
    return this.storing().length;
  }

  key(index: number): string | null {
    return this.storing().key(index);
  }

  getItem(key: string): string | null {
    return this.storing().getItem(key);
  }

  setItem(key: string, text: string | null): void {
    const before = this.getItem(key);
    this.put(key, text);
    this.replaced.push([key, before]);
  }

  removeItem(key: string): void {
    this.setItem(key, null);
  }

  /** In reverse order, each step returns to a state that has fitted into the storage before. */
  rollBack(): void {
    for (const [key, text] of this.replaced.splice(0).reverse()) this.put(key, text);
  }

  private put(key: string, text: string | null): void {
    if (text === null) this.storing().removeItem(key);
    else this.storing().setItem(key, text);
  }
}
