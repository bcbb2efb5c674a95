/** The texts of the clients' lanes, which come when somebody opens their tab. */

import { timeText } from '../format';
import { spoken } from '../registry';

const nothing = 'nothing';

export const CLIENTS = spoken('clients', {
  name: 'Clients’ operations',
  kind: 'lanes over time',
  about: 'Arrow keys go back and forth in time and from operation to operation, + and − zoom, Enter goes to the marked one, End to the present.',
  /** Whose lane it is; the second name is the short one. */
  who: (client: number, slot: number, isRecorded: boolean): readonly [string, string] =>
    isRecorded || client > 1 ? [`Client ${client}`, `client ${client}`] : client === 1 ? ['Your client', 'yours'] : [slot > 0 ? `You, directly (${slot + 1})` : 'You, directly', 'direct'],
  legend: { write: 'write', read: 'read', unknown: 'no answer', open: 'waits', stale: 'wrong' },
  none: 'No client requests yet. Write a value, or read.',
  gone: 'Earlier operations are not kept.',
  /** What is written in a bar. */
  text: ({ kind, key, value, outcome }: Operation): string => (kind !== 'read' ? `${key}${value}` : outcome === 'answered' ? `${key} → ${value ?? nothing}` : `${key}?`),
  did: ({ kind, key, value, outcome }: Operation): string =>
    kind === 'write' ? `write ${key}${value ?? ''}` : kind === 'append' ? `append ${key}${value ?? ''}` : outcome === 'answered' ? `read ${key} → ${value ?? nothing}` : `read ${key}`,
  outcomes: { open: 'waiting for an answer', answered: 'answered', unknown: 'no answer: the client cannot know whether it succeeded', unseen: 'outcome not recorded: the simulation ran too fast' },
  stale: 'wrong: no order of the operations explains it',
  named: (who: string, did: string) => `${who}: ${did}`,
  /** `ended` and `what` may be empty; it was asked so many times. */
  story: (us: number, ended: string, tries: number, what: string, time = timeText) => `Asked at ${time(us)}${ended ? `, ${ended}` : ''}${tries > 1 ? `, asked ${tries} times` : ''}${what ? `; ${what}` : ''}.`,
  answered: (us: number, by: number, time = timeText) => `answered at ${time(us)}${by > 0 ? ` by S${by}` : ''}`,
  ended: (us: number, time = timeText) => `ended at ${time(us)}`,
  table: { head: 'Operations, the latest first; times in ms', who: 'Client', what: 'Operation', when: 'Asked', until: 'Answered', outcome: 'Outcome' },
  goTo: (what: string, us: number, time = timeText) => `Go to ${what}, asked at ${time(us)}`,
  latest: (count: number) => `The latest ${count}.`,
});

/** The fields of a client operation that the texts use. */
interface Operation {
  readonly kind: 'write' | 'append' | 'read';
  readonly key: string;
  readonly value: string | null;
  readonly outcome: 'open' | 'answered' | 'unknown' | 'unseen';
}
