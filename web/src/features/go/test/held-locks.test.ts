import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assignsParameter } from '../engine/go-text';
import { exitsUnderLock, isUnderLock } from '../engine/held-locks';

const CODE = `func (rf *Raft) loop() {
	for {
		rf.mu.Lock()
		if rf.dead {
			rf.mu.Unlock()
			return
		}
		if rf.leads {
			continue // kept
		}
		for range rf.peers {
			continue
		}
		go func() {
			wait() // free
			return
		}()
		wait() // held
		rf.mu.Unlock()
		wait() // free
	}
}

func (rf *Raft) reset(term, vote int) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.vote = vote // copied
	rf.lead = None
	wait() // held
	return
}`;
const linesWith = (text: string): number[] => CODE.split('\n').flatMap((line, i) => (line.includes(text) ? i + 1 : []));

test('an Unlock in a branch releases no later line, and a new goroutine holds no lock', () => {
  assert.deepEqual(
    linesWith('wait()').filter((line) => isUnderLock(CODE, line)),
    linesWith('// held'),
  );
});

test('only an exit that passes its Unlock keeps the lock', () => {
  assert.deepEqual(exitsUnderLock(CODE), linesWith('// kept'));
});

test('a line that copies a parameter is told from one that chooses a value', () => {
  assert.deepEqual(
    linesWith(' = ').filter((line) => assignsParameter(CODE, line)),
    linesWith('// copied'),
  );
});
