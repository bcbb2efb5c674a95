/** The records that a progress file carries, by their storage keys without `raft-playground.` (docs/formats.md). */

import type { Parse } from '../code/records';
import { parseFlag, parsePassed, parsePlace, parseVersion } from '../code/store';
import { type Fields, parseDraft, parseSource } from '../code/values';
import { parseLesson } from './lessons';
import { KINDS, MARK_FIELDS, parseMark } from './marks';
import { parseRound } from './rounds';

/** Valid records by key. */
export type ProgressRecords = Readonly<Record<string, Fields>>;

interface RecordKind {
  readonly key: RegExp;
  readonly parse: Parse<unknown>;
  /** For the message about a damaged record. */
  readonly fields: readonly string[];
}

const RECORD_KINDS: readonly RecordKind[] = [
  { key: new RegExp(`^progress\\.(${KINDS.join('|')})\\.`), parse: parseMark, fields: MARK_FIELDS },
  { key: /^lesson\./, parse: parseLesson, fields: ['id', 'step', 'done', 'answers', 'missed', 'work'] },
  { key: /^build\.place$/, parse: parsePlace, fields: ['language', 'stage'] },
  { key: /^build\.code\.(javascript|python)$/, parse: parseSource, fields: ['source'] },
  { key: /^build\.passed\.(javascript|python)$/, parse: parsePassed, fields: ['stages'] },
  { key: /^build\.passed-new-tests\.(javascript|python)$/, parse: parseFlag, fields: ['on'] },
  {
    key: /^build\.version\.(javascript|python)\./,
    parse: parseVersion,
    fields: ['language', 'source', 'stage', 'reason', 'time_ms'],
  },
  { key: /^change\.draft\./, parse: parseDraft, fields: ['source', 'time_ms'] },
  { key: /^text\.(?!damaged\.)/, parse: parseSource, fields: ['source'] },
  { key: /^round\.\d+$/, parse: parseRound, fields: ['seed', 'questions', 'time_ms'] },
];

export const kindOfRecord = (key: string): RecordKind | undefined => RECORD_KINDS.find((kind) => kind.key.test(key));
