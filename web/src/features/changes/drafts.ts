/** The user's changes, saved in the browser (docs/formats.md). Each is a record of its own, so none replaces another. */

import {
  browserStorage,
  type Parse,
  type Records,
  recordsOf,
  type Storing,
  uniqueName,
  type WriteResult,
} from '../../storage/code/records';
import { WorkshopStore } from '../../storage/code/store';
import { isObject, parseDraft, STAGE_COUNT } from '../../storage/code/values';

export interface Draft {
  /** Undefined until its first edit. */
  readonly id?: string | undefined;
  readonly source: string;
  /** The Raft that it is compared with, unless that is the reference. */
  readonly base?: string | undefined;
}

export interface SavedDraft extends Draft {
  readonly id: string;
  /** Milliseconds since 1970. */
  readonly time_ms: number;
}

const WARNING = 'warning';
const parseWarning: Parse<true> = ({ accepted }) => accepted === true || undefined;

export class Drafts {
  private readonly records: Records;
  private readonly course: WorkshopStore;

  constructor(storing: Storing = browserStorage) {
    this.records = recordsOf('change', storing);
    this.course = new WorkshopStore(storing);
  }

  /** Newest first. */
  all(): SavedDraft[] {
    const drafts = this.records.names('draft.').flatMap((id) => {
      const draft = this.records.read(id, parseDraft);
      return draft ? { ...draft, id } : [];
    });
    return drafts.sort((a, b) => b.time_ms - a.time_ms);
  }

  /** Saves an edit of `before`. If another tab has changed that draft, the edit becomes a new one. */
  save(before: Draft, source: string): readonly [Draft, WriteResult] {
    const { id: known, base } = before;
    const isOwn = known !== undefined && this.records.read(known, parseDraft)?.source === before.source;
    const id = isOwn ? known : `draft.${uniqueName()}`;
    return [{ id, source, base }, this.records.write(id, { source, base, time_ms: Date.now() }, parseDraft)];
  }

  /** The result of the latest attempt to store a draft. Undefined before its first edit. */
  saving({ id }: Draft): WriteResult | undefined {
    return id === undefined ? undefined : (this.records.refusal(id) ?? 'saved');
  }

  /** Whether the browser holds this very text. */
  isSaved({ id, source }: Draft): boolean {
    const stored = id === undefined ? undefined : this.records.stored(id, parseDraft);
    return stored?.kind === 'valid' && stored.value.source === source;
  }

  /**
   * A draft that a history entry has kept. If that text was saved or is still held, later edits of the draft replace it.
   * A story has no `wasSaved`, because it needs its very text.
   */
  restored(kept: unknown, wasSaved: unknown): Draft | undefined {
    if (!isObject(kept)) return undefined;
    const id = typeof kept['id'] === 'string' ? kept['id'] : undefined;
    const wasRefused = id !== undefined && wasSaved === false;
    const hasRecord = id !== undefined && (wasSaved === true || (wasRefused && this.records.refusal(id)));
    const latest = hasRecord ? this.records.read(id, parseDraft) : undefined;
    const draft = latest ?? parseDraft({ ...kept, time_ms: 0 });
    if (!draft) return undefined;
    const { source, base } = draft;
    if (latest || !wasRefused) return { id, source, base };
    // After a reload, only the entry has this text. As a record, it is guarded and goes into a saved file.
    return (
      this.all().find((own) => own.source === source && own.base === base) ?? this.save({ source, base }, source)[0]
    );
  }

  remove({ id }: SavedDraft): void {
    this.records.remove(id);
  }

  /** The user's JavaScript that has passed the course's last stage. */
  get ownRaft(): string | undefined {
    const versions = this.course.versions('javascript');
    return versions.find(({ reason, stage }) => reason === 'passed' && stage === STAGE_COUNT)?.source;
  }

  /** Whether the reference would spoil the course for this user, who has not been told so yet. */
  get needsWarning(): boolean {
    const hasPassed = (['javascript', 'python'] as const).some((it) => this.course.passed(it).includes(STAGE_COUNT));
    return !hasPassed && !this.records.read(WARNING, parseWarning);
  }

  acceptWarning(): void {
    this.records.write(WARNING, { accepted: true }, parseWarning);
  }
}
