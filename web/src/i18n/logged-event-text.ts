/** Sentences for the events of an ordinary log, where they differ from those of a trace. A term of 0 is unknown. */

import type { Clue, ReasonKind } from '../engine-data';
import type { EventRecord } from '../raft-playground';
import { LOG } from './en/log-recording';

type States = Clue | ReasonKind | 'started_empty' | 'exited' | 'follower' | 'vote_from' | 'leader_is' | 'leader_lost';

/** What a line of `server` states about `other`, which may be 0. */
export function statedText(states: States, server: number, other: number): string {
  const text: (server: number, other: number) => string = LOG.states[states];
  return text(server, other);
}

/** The role before a step-down. A log may not show it. */
export const roleBefore = (record: EventRecord): unknown => (record['event'] as { from?: unknown } | undefined)?.from;

/** Undefined if the sentence of a trace fits. */
export function loggedText(record: EventRecord): string | undefined {
  const words = LOG.events;
  const n = (field: string): number => Number(record[field] ?? 0);
  const [server, term] = [n('server'), n('term')];
  const kind = record['trace'];
  switch (kind) {
    case 'gap':
      return (record['restarts'] ? words.gapToRestart : words.gap)(server);
    case 'term':
      return n('previous') === 0 || term === 0 ? words.term(server, term) : undefined;
    case 'leader':
      if (record['assumed']) return words.inferredLeader(server, term);
      return term === 0 ? words.leader(server) : undefined;
    case 'candidate':
      return term === 0 ? words.candidate(server) : undefined;
    case 'step_down':
      // A candidate often gives up for a higher term, which its line may not state.
      if (roleBefore(record) === 'candidate') return LOG.states.follower(server);
      return term === 0 ? words.step_down(server) : undefined;
    case 'restart':
      return record['states'] === 'started_empty' ? LOG.states.started_empty(server) : words.start(server, term);
    case 'crash':
      return record['states'] === 'panicked' ? LOG.states.panicked(server) : words.crash(server);
    case 'note': {
      const states = (record['states'] ?? record['reason']) as States | null;
      return states ? statedText(states, server, n('other')) : undefined;
    }
    default:
      return undefined;
  }
}
