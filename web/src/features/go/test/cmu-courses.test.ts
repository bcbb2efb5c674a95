/** What is read from the text of a solution for one of CMU's courses. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { cmu736 } from '../../../../go/courses/cmu736/course';
import { variablesFilledBy } from '../engine/go-text';
import { selectRaft } from '../engine/sources';

test('a function with the same name does not make a project a course’s Raft', () => {
  const unrelated = [
    'func NewPeer(address string) *Peer {}',
    'func NewRaftPeer(id, port, timeout int) *Peer {}',
    'func Make(size int) *Queue {}',
    '/*\nfunc NewPeer(peers []*rpc.ClientEnd, me int, applyCh chan ApplyCommand) {}\n*/',
  ];
  for (const text of unrelated) assert.throws(() => selectRaft({ 'a.go': text }), { failure: { kind: 'no_raft' } });
});

test('the names of a remote method’s parameters and results are passed to the adapter', () => {
  const declared = (results: string): string =>
    cmu736.declarations?.(`func (p *Peer) Vote(\n\tid, term int,\n) (${results} remote.RemoteObjectError) {}`) ?? '';
  assert.match(declared('int, bool,'), /\{"Vote", "id term ?", ""\}/);
  assert.match(declared('granted bool, _'), /"granted _"\}/);
});

test('a package variable in which peers register is found', () => {
  const code = 'var ports []int\nvar debug bool\nfunc New(p int) {\n\tdebug = true\n\tports = append(ports, p)\n}';
  assert.deepEqual(variablesFilledBy('New', code), ['ports']);
});
