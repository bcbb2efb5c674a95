/** Sorts events by weight: decisive ones stand out, and the same event at several servers is folded into one line. */

import type { EventRecord } from '../../engine/types';
import { because, type Fields, n } from '../../i18n/event-fields';

export interface Weight {
  readonly decisive?: boolean;
  /** The colour of its bar in the list. */
  readonly tone?: 'good' | 'warning';
  /** Each movement of a dragged wall is an event. Of a row of events with the same number here, only the last is listed. */
  readonly dragged?: number;
  /** Events with the same kind and key are echoes of each other. */
  readonly echo?: { readonly kind: 'learn' | 'copy' | 'refuse' | 'vote'; readonly key: string };
}

const DECISIVE = new Set(['became_leader', 'commit_withheld', 'restarted', 'partition', 'heal', 'remove_wall']);

export function weightOf(record: EventRecord): Weight {
  const event = (record.kind === 'input_applied' ? record['input'] : (record['event'] ?? record)) as Fields;
  const key = (...names: string[]): string => names.map((name) => `${name} ${n(event[name])}`).join();
  switch (event['kind']) {
    case 'committed':
      return because(event).because === 'quorum_holds'
        ? { decisive: true, tone: 'good' }
        : { echo: { kind: 'learn', key: key('from', 'to') } };
    case 'append_accepted':
      return { echo: { kind: 'copy', key: key('leader', 'appended', 'match_index') } };
    case 'append_refused':
      return { echo: { kind: 'refuse', key: `${key('leader')} ${JSON.stringify(because(event))}` } };
    case 'vote_granted':
      return { echo: { kind: 'vote', key: key('candidate') } };
    case 'election_timed_out':
      return { tone: 'warning' };
    case 'entries_removed':
    case 'crashed':
    case 'violated':
      return { decisive: true, tone: 'warning' };
    case 'wall':
      return { decisive: true, dragged: n(event['wall']) };
    default:
      return { decisive: DECISIVE.has(String(event['kind'])) };
  }
}

/** A later repetition is news of its own, such as a server catching up after a restart. */
const ECHO_US_MAX = 100_000;

/** Groups a list that is sorted newest first. A group starts with its oldest event and takes that event's place. */
export function foldEchoes<T extends Weight & { readonly timeUs: number; readonly servers: readonly number[] }>(
  list: readonly T[],
): [T, ...T[]][] {
  const groups: [T, ...T[]][] = [];
  for (const event of [...list].reverse()) {
    const group = event.echo && groups.find(([first]) => first.echo?.key === event.echo?.key);
    if (
      group &&
      event.timeUs - group[0].timeUs <= ECHO_US_MAX &&
      group.every(({ servers }) => servers[0] !== event.servers[0])
    )
      group.push(event);
    else groups.unshift([event]);
  }
  return groups;
}
