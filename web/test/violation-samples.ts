/** A violation of each kind in raft-sim's table, with its `text` and the sentence that the command prints for it. */

import { readFileSync } from 'node:fs';
import type { ViolationKind } from '../src/engine-data';
import type { ViolationFacts } from '../src/i18n/engine-values';
import type { ClientOperation } from '../src/raft-playground';

const source = readFileSync('../raft-sim/src/checkers/violation_kind.rs', 'utf8').replace(/\\\r?\n\s*/g, '');
const ROW = /(\w+) \{([^{}]+)\} = \(\s*"([^"]+)",\s*"([^"]+)"/g;

type Sample = ViolationFacts & { details: ViolationKind; text: string; english: string };

function sample([, variant = '', fields = '', released = '', plain = '']: RegExpMatchArray): Sample {
  const details: Record<string, unknown> = { kind: variant.replace(/\B[A-Z]/g, '_$&').toLowerCase() };
  let [text, english] = [released.replace('$servers', 'S2, S3, S4'), plain.replace('$servers', 'S2, S3 and S4')];
  for (const [at, [, name = '', type]] of [...fields.matchAll(/(\w+): (\w+)/g)].entries()) {
    const value = (details[name] = 11 + at);
    text = text.replace('{}', String(value));
    english = english.replace(`{${name}}`, `${type === 'ServerId' ? 'S' : ''}${value}`);
  }
  return { details: details as ViolationKind, text, servers: [2, 3, 4], operations: [], english };
}

const operation = (client: number, kind: ClientOperation['kind'], value: string | null): ClientOperation => ({
  ...{ client, kind, key: 'k1', value },
  ...{ sequence: 1, asked_us: 0, answered_us: 1 },
});

const notLinearizable = (english: string, ...operations: ClientOperation[]): Sample => ({
  details: { kind: 'not_linearizable' },
  text: '',
  servers: [],
  operations,
  english: `${english} No order of the operations explains this read.`,
});

export const VIOLATION_SAMPLES = [
  ...[...source.matchAll(ROW)].map(sample),
  notLinearizable(
    'Client 7 completed the write k1=5. Client 8 then read k1 and got no value.',
    operation(7, 'write', '5'),
    operation(8, 'read', null),
  ),
  notLinearizable(
    'Your client completed the append k1+=5. You then read k1 and got “55”.',
    operation(1, 'append', '5'),
    operation(0, 'read', '55'),
  ),
  notLinearizable('Client 8 read k1 and got “6”.', operation(8, 'read', '6')),
];
