import type { Run } from '../../engine/run';
import type { EventRecord } from '../../engine/types';
import { because, type Fields, n } from '../../i18n/event-fields';

/** An event record that a caption may report or refer to. Decisions and inputs are unwrapped. */
export interface KeyEvent {
  readonly number: number;
  readonly timeUs: number;
  readonly cause: number;
  readonly kind: string;
  readonly server: number;
  readonly fields: Fields;
}

/** The client that sends the user's requests. */
export const USER_CLIENT = 1;

export const sameOperation = (a: KeyEvent, b: KeyEvent): boolean =>
  a.fields['client'] === b.fields['client'] && a.fields['sequence'] === b.fields['sequence'];

const NETWORK_INPUTS = new Set(['wall', 'remove_wall', 'set_wall', 'move', 'partition', 'cut', 'uncut', 'heal']);
const KINDS = new Set([
  'became_candidate',
  'became_leader',
  'entries_appended',
  'entries_removed',
  'commit_withheld',
  'log_compacted',
  'snapshot_installed',
  'server_appeared',
  'catch_up_started',
  'catch_up_abandoned',
  'crashed',
  'restarted',
  'propose',
  'compact',
  'set_members',
  'leave_joint',
  'client_requested',
  'client_retries',
  'input_refused',
]);
const KEPT_MAX = 300;

function keyEvent(record: EventRecord): KeyEvent | undefined {
  const fields = (record.kind === 'input_applied' ? record['input'] : (record['event'] ?? record)) as Fields;
  const kind = String(fields['kind']);
  const byLeader =
    (kind === 'committed' && because(fields).because === 'quorum_holds') ||
    (kind === 'became_follower' && fields['from'] === 'leader');
  const network = NETWORK_INPUTS.has(kind);
  if (!byLeader && !network && !KINDS.has(kind)) return undefined;
  return {
    number: record.number,
    timeUs: record.time_us,
    cause: n(record.cause),
    kind: network ? 'network' : kind,
    server: n(record['server']),
    fields,
  };
}

/** The key events that led to the current moment of one branch, oldest first and without gaps. */
export class RecentEvents {
  list: KeyEvent[] = [];
  /** The records after `from` and up to `upTo` have been read. */
  private from = 0;
  private upTo = 0;

  /** Reads at most `recordsMax` records. */
  update(run: Pick<Run, 'eventCount' | 'notableEvents'>, recordsMax: number): void {
    const count = run.eventCount;
    const tooShort = this.from > 0 && count - this.from < recordsMax / 2;
    if (tooShort || count - this.upTo > recordsMax) {
      this.list = [];
      this.from = this.upTo = Math.max(0, count - recordsMax);
    }
    if (count < this.upTo) this.list = this.list.filter(({ number }) => number <= count);
    for (const record of count > this.upTo ? run.notableEvents(this.upTo, count - this.upTo) : []) {
      const event = keyEvent(record);
      if (event) this.list.push(event);
    }
    this.upTo = count;
    this.from = this.list.splice(0, this.list.length - KEPT_MAX).pop()?.number ?? this.from;
  }
}
