/** Sentences for the events of a recording. A trace holds no reasons, so these state only what happened. */

import type { EventRecord } from '../raft-playground';
import { PROPERTIES, type Property } from './en/properties';
import { RECORDING } from './en/recording';
import type { Sentence, Subject } from './event-category';
import { excerpt, splitCommand } from './excerpt';
import { serverNames, WORDS } from './format';
import { loggedText, roleBefore } from './logged-event-text';

const QUIET = new Set(['send', 'receive', 'save', 'progress', 'apply', 'omitted']);
const SUBJECTS: readonly (readonly [Subject, RegExp])[] = [
  ['elections', /^(term|candidate|leader|step_down|vote|begin|gap)$/],
  ['messages', /^(send|receive|note)$/],
  ['snapshots', /^(snapshot|restore)$/],
  ['members', /^(configuration|join)$/],
  ['clients', /^(ask|answer|give_up|read|acknowledge)$/],
  ['done', /^(crash|restart)$/],
];

function textOf(kind: string, record: EventRecord): string {
  const words = RECORDING.events;
  const n = (field: string): number => Number(record[field] ?? 0);
  const names = (field: string): string => serverNames((record[field] ?? []) as number[]);
  const [server, name, value] = [n('server'), String(record['name'] || words.message), String(record['value'] ?? '')];
  const removed = n('removed') > 0 ? WORDS.sign.gap + words.replaces(n('removed')) : '';
  switch (kind) {
    case 'term':
      return words.term(server, n('previous'), n('term'));
    case 'begin':
    case 'candidate':
    case 'restart':
      return words[kind](server, n('term'));
    case 'step_down': {
      // Go's GetState does not tell a candidate from a follower, so that change is inferred.
      const wasLeader = roleBefore(record) === 'leader';
      return (wasLeader ? words.step_down : words.givesUp)(server, n('term'));
    }
    case 'leader':
      return names('voters') ? words.elected(server, n('term'), names('voters')) : words.leader(server, n('term'));
    case 'vote':
      return n('for') === server ? words.ownVote(server, n('term')) : words.vote(server, n('for'), n('term'));
    case 'send':
      return (
        (isVote(record) ? words.vote(server, n('vote'), n('term')) : words.send(server, name, n('to'))) +
        (record['unreceived'] ? WORDS.sign.gap + words.fateUnknown : '')
      );
    case 'receive':
      return n('from') > 0 ? words.receive(server, name, n('from')) : words.receiveUnknown(server);
    case 'append':
      if (n('count') === 0) return words.truncate(server, n('from'));
      if (record['follows_snapshot']) return words.afterSnapshot(server, n('from') + n('count') - 1);
      return (
        (n('count') === 1
          ? words.append(server, n('from'), n('term'))
          : words.appendMany(server, n('from'), n('from') + n('count') - 1)) + removed
      );
    case 'truncate':
      return words.truncate(server, n('from'));
    case 'commit':
    case 'snapshot':
    case 'apply':
    case 'restore':
    case 'acknowledge':
    case 'read':
      return words[kind](server, n('index'));
    case 'crash':
    case 'join':
    case 'save':
      return words[kind](server);
    case 'configuration':
      return words.configuration(server, WORDS.entry.members(names('voters'), names('old_voters'), names('learners')));
    case 'progress':
      return words.progress(server, n('follower'), n('match'));
    case 'ask': {
      // A read is recorded as its key and a question mark.
      if (record['reads']) return words.askRead(n('client'), value.slice(0, -1));
      const [key, written] = splitCommand(value);
      return words.askWrite(n('client'), key + excerpt(written));
    }
    case 'answer':
    case 'give_up':
      return words[kind](n('client'));
    case 'violated':
      return words.violated(PROPERTIES.list[record['property'] as Property][0]);
    case 'omitted':
      return words.omitted;
    default:
      return `S${server}${WORDS.sign.colon}${String(record['text'] ?? kind)}`;
  }
}

const isVote = (record: EventRecord): boolean => record['trace'] === 'send' && record['vote'] === record['to'];

/** Whether another event from the same line of a log says enough: it names the term, or starts the election. */
function isImplied({ trace, lanes, line_continues, server, for: candidate }: EventRecord): boolean {
  return lanes !== undefined && (trace === 'term' ? line_continues === true : trace === 'vote' && candidate === server);
}

export function recordedSentence(record: EventRecord): Sentence {
  const kind = String(record['trace']);
  const fields = ['server', 'for', 'follower', ...(kind === 'send' || kind === 'receive' ? ['from', 'to'] : [])];
  const index = Number((kind === 'append' ? record['from'] : record['index']) ?? 0);
  return {
    text: (record['lanes'] ? loggedText(record) : undefined) ?? textOf(kind, record),
    section: '',
    servers: [...new Set(fields.map((field) => Number(record[field] ?? 0)))].filter((server) => server > 0),
    quiet: (QUIET.has(kind) && !isVote(record)) || isImplied(record),
    subject:
      isVote(record) || (kind === 'note' && record['states'])
        ? 'elections'
        : (SUBJECTS.find(([, kinds]) => kinds.test(kind))?.[0] ?? 'log'),
    entry: index > 0 ? { index, term: 0 } : null,
  };
}
