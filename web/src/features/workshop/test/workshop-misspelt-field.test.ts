import assert from 'node:assert/strict';
import { test } from 'node:test';
import { misspeltField } from '../misspelt-field';

test('a field with wrong capitals or underscores is named with its line', () => {
  for (const [language, text, found, meant] of [
    ['javascript', '  this.votedfor = this.id;', 'votedfor', 'votedFor'],
    ['javascript', 'this.current_term++;', 'current_term', 'currentTerm'],
    ['python', '    self.votedFor = self.id', 'votedFor', 'voted_for'],
  ] as const)
    assert.deepEqual(misspeltField({ language, source: `\n${text}\n` }), { line: 2, found, meant });
});

test('right names, own fields, comparisons and comments are no misspellings', () => {
  for (const source of [
    'this.votedFor = 1;',
    'this.votes = 1;',
    'this._log = [];',
    'this.votedfor === 1',
    '// this.votedfor = 1',
  ])
    assert.equal(misspeltField({ language: 'javascript', source }), undefined, source);
});
