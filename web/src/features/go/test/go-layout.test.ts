/** Finding a Raft's fields, and marking its code, without Go. tests/go/variants.mjs has whole programs. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { functionAt } from '../engine/go-text';
import { instrumented, reportingSaves } from '../engine/instrument';
import { encodeLayout, findLayout, type Sample, type Survey } from '../engine/layout';
import { marksOf } from '../engine/marks';
import { type Build, CALLERS, REPORT, type Site } from '../engine/protocol';

interface Truth {
  readonly term: number;
  readonly vote: number;
  readonly applied: number;
  readonly snapshot: number;
  /** The entries after the snapshot. */
  readonly entries: readonly { index: number; term: number; command: string }[];
}

/** A survey of server 0, which leads term 2 and then follows server 3. `fields` turns the truth into its own fields. */
function survey(fields: (truth: Truth) => Sample['fields']): Survey {
  const all = Array.from({ length: 9 }, (_, i) => ({ index: i + 1, term: i < 3 ? 2 : 5, command: `survey ${i + 1}` }));
  const sample = (term: number, vote: number, applied: number, last: number, snapshot = 0): Sample => ({
    fields: fields({ term, vote, applied, snapshot, entries: all.slice(snapshot, last) }),
    ...{ me: 0, term, applied, snapshot },
  });
  const voting = [sample(2, 0, 0, 0), sample(5, 3, 1, 2)].map((one, i) => ({ ...one, vote: 3 * i }));
  const resting = [
    sample(2, 0, 1, 3),
    sample(5, 3, 6, 6),
    sample(5, 3, 6, 6, 4),
    sample(5, 3, 8, 8, 4),
    sample(5, 3, 9, 9, 7),
  ];
  return {
    samples: [sample(0, -1, 0, 0), ...voting, ...resting],
    started: new Map(all.map((entry) => [entry.command, entry])),
  };
}

const rows = ({ entries }: Truth): Record<string, number | string>[] =>
  entries.map(({ term, command }) => ({ '0 A': term, '1 B': command }));
const plain = (truth: Truth): Sample['fields'] => ({
  '0 me': 0,
  '1 a': truth.entries.at(-1)?.index ?? truth.snapshot,
  '2 lastApplied': truth.applied,
  '3 b': truth.term,
  '4 c': truth.vote,
  '5 d': truth.applied,
  '6 e': truth.snapshot,
  '7 f': rows(truth),
});

test('fields are found by their behaviour, whatever their names', () => {
  assert.deepEqual(findLayout(survey(plain)), {
    term: { key: '3 b', offset: 0 },
    vote: { key: '4 c', offset: 0 },
    commit: { key: '5 d', offset: 0 },
    commands: { table: '7 f', column: '1 B' },
    terms: { table: '7 f', column: '0 A' },
    firstIndex: 1,
    firstAfterBase: 1,
    bases: [{ key: '6 e', offset: 0, initial: 0, row: undefined }],
    hidesNoops: false,
  });
});

test('counting from 0, votes from 1, and a placeholder that holds the offset are recognised', () => {
  const layout = findLayout(
    survey((truth) => ({
      ...plain(truth),
      '4 c': truth.vote + 1,
      '5 d': truth.applied - 1,
      '6 e': 0,
      '7 f': [{ '1 B': truth.snapshot }, ...rows(truth)],
    })),
  );
  assert.deepEqual(
    [layout?.vote?.offset, layout?.commit.offset, layout?.firstIndex, layout?.bases],
    [-1, 1, 0, [{ key: '1 B', offset: 0, initial: 0, row: 0 }]],
  );
});

test('`me` is not taken for a missing vote, nor lastApplied for a missing commit index', () => {
  const without = (key: string): unknown => findLayout(survey((truth) => ({ ...plain(truth), [key]: 7 })));
  assert.deepEqual([without('4 c'), without('5 d')], [{ ...findLayout(survey(plain)), vote: undefined }, undefined]);
  assert.deepEqual(encodeLayout(undefined), [0]);
});

test('a field is the end of the log only if rows remain after it', () => {
  const { samples, started } = survey(plain);
  const withRows = (applied: number, end: number, count: number): Sample => {
    const entries = Array.from({ length: count }, (_, i) => ({ index: i + 1, term: 2, command: '' }));
    const truth = { term: 5, vote: 3, applied, snapshot: 0, entries };
    return { term: 5, applied, snapshot: 0, me: 0, fields: { ...plain(truth), '1 a': end } };
  };
  const endAfter = (...more: Sample[]): unknown => findLayout({ samples: [...samples, ...more], started })?.end;
  assert.equal(endAfter(withRows(1, 7, 7)), undefined);
  assert.deepEqual(endAfter(withRows(1, 7, 7), withRows(6, 6, 7)), { key: '1 a', offset: 0 });
});

const CODE = `package raft

var names = map[int]string{
	1: "a",
}

func (rf *Raft) lead(args *Args) {
	rf.votedFor, rf.log[rf.me].Term = -1, 2 // rf.hidden = 1
	text := \`
	rf.quoted = 1\`
	if rf.a &&
		rf.b == text {
		atomic.StoreInt32(&rf.dead, 1)
	}
	for rf.waits() {
		rf.count++
	}
	for i := 0; i < 3; i++ {
	}
}
`;

test('assignments to fields and open loops are marked, and no line moves', () => {
  const sites: Site[] = [];
  const marked = instrumented('raft.go', CODE, sites);
  assert.deepEqual(
    sites.map(({ place, fields }) => `${place} ${fields.join()}`),
    ['raft.go:8 votedFor,log,Term', 'raft.go:13 dead', 'raft.go:15 ', 'raft.go:16 count'],
  );
  assert.equal(marked.replace(/playground(At|Turn)\(\d\); /g, ''), CODE);
  assert.match(marked, /for rf\.waits\(\) \{playgroundTurn\(2\)/);
  assert.deepEqual(
    [functionAt(CODE, 16), functionAt(CODE, 4)],
    [{ name: 'lead', line: 7, isAccessor: false }, undefined],
  );
});

test('an assignment in a helper is marked with the call that led there, if that is known', () => {
  const sites: Site[] = [];
  const code = ['func (rf *Raft) set() {', 'rf.term = 1', '}', 'func (rf *Raft) run() {', 'rf.set()', 'log.set()', '}'];
  instrumented('raft.go', code.join('\n'), sites);
  const placesAfter = (...ran: number[]): unknown => {
    const report = { kind: REPORT.sites, numbers: [], data: new Uint8Array(Uint16Array.from(ran).buffer) };
    return marksOf({ sites, layout: undefined } as unknown as Build, [report], ['term'], false)[0];
  };
  assert.equal(sites.length, 2);
  assert.deepEqual(placesAfter(1, 0), { role: 'term', places: ['raft.go:2', 'raft.go:5'] });
  assert.deepEqual(placesAfter(1, 0, 0), { role: 'term', places: ['raft.go:2'] });
});

test('another field of the struct around the entries is no change of the log', () => {
  const sites: Site[] = [];
  instrumented('raft.go', 'func (rf *Raft) run() {\nrf.log.entries = nil\nrf.log.isPending = true\n}', sites);
  const report = { kind: REPORT.sites, numbers: [], data: new Uint8Array(Uint16Array.from([0, 1]).buffer) };
  const build = { sites, layout: { commands: { table: '5.0 log.entries' } } } as unknown as Build;
  assert.deepEqual(marksOf(build, [report], ['log'], false), [{ role: 'log', places: ['raft.go:2'] }]);
});

test('a handler that never ran is not marked', () => {
  const sites: Site[] = [];
  instrumented('raft.go', 'func (r *Raft) Step() {\nr.handleHeartbeat()\n}', sites);
  const names = {
    kind: REPORT.places,
    numbers: [CALLERS.handler],
    data: new TextEncoder().encode('handleHeartbeat Step'),
  };
  const call = { kind: REPORT.sites, numbers: [], data: new Uint8Array(2) };
  const marks = [[names], [names, call]].flatMap((step) => marksOf({ sites } as unknown as Build, step, [], false));
  assert.deepEqual(
    marks,
    ['Step', 'handleHeartbeat'].map((name) => ({ role: 'handler', name })),
  );
});

test('the term of a message or an entry is no part of the state', () => {
  const sites: Site[] = [];
  instrumented('raft.go', 'func (r *Raft) run() {\nr.Term++\nm.Term = r.Term\nadded[0].Term = r.Term\n}', sites);
  assert.deepEqual(
    sites.map(({ fields }) => fields),
    [['Term'], [], []],
  );
});

test('only the methods of the Persister that assign its content report a save', () => {
  const method = (type: string, body: string): string => `func (p *${type}) F() {\n\t${body}\n}\n`;
  const reports = (text: string): boolean => reportingSaves(text).includes('playgroundSaved(p.raftstate, p.snapshot)');
  const texts = [
    method('Persister', 'p.snapshot = x'),
    method('Persister', 'q.snapshot = p.snapshot'),
    method('Raft', 'p.snapshot = x'),
  ];
  assert.deepEqual(texts.map(reports), [true, false, false]);
});
