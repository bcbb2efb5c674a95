/** Failures of the build and of the running servers, in words. */

import { HOSTED } from '../../i18n/en/hosted';
import { WORDS } from '../../i18n/format';
import { secondsText } from '../../i18n/numbers';
import { type Doubt, type Problem, RUN_LIMITS } from './engine/protocol';
import { type JobFailure, LOOP_SECONDS } from './engine/worker-messages';
import { OWN } from './texts/en';

export const STATE_METHOD = `func (rf *Raft) PlaygroundState(entry func(term int, command interface{})) (term, votedFor, commitIndex, snapshotIndex int) {
	for _, e := range rf.log[1:] {
		entry(e.Term, e.Command)
	}
	return rf.currentTerm, rf.votedFor, rf.commitIndex, 0
}
`;

export interface Explained {
  readonly headline: string;
  readonly advice: string;
  /** Compiler output, or a method to copy. */
  readonly code?: string;
  /** Its cause is shown instead of the advice. */
  readonly failedDownload?: Error;
}

export function doubtText(server: number, doubt: Doubt): string {
  if (doubt.kind === 'format') return OWN.refusals.ownFormat;
  return 'index' in doubt ? OWN.doubts[doubt.kind](server, doubt.index) : OWN.doubts[doubt.kind](doubt.name);
}

export function explain(problem: Problem | Exclude<JobFailure, { kind: 'cancelled' | 'download' }>): Explained {
  const { problems: words, advice } = OWN;
  switch (problem.kind) {
    case 'no_raft':
      return { headline: words.no_raft, advice: advice.folder };
    case 'several':
      return { headline: words.several(WORDS.list([...problem.folders])), advice: advice.folder };
    case 'package':
      return { headline: words.package(problem.file, problem.name), advice: advice.package };
    case 'compile':
      return { headline: words.compile, advice: advice.compile, code: problem.text };
    case 'memory':
      return { headline: words.memory, advice: advice.memory };
    case 'loop':
      return { headline: words.loop(problem.server, problem.us), advice: advice.loop(LOOP_SECONDS) };
    case 'flood':
      return { headline: words.flood(problem.server, RUN_LIMITS.messages), advice: advice.flood };
    case 'limit':
      return { headline: words.limit(RUN_LIMITS.lines, RUN_LIMITS.us / 1e6), advice: HOSTED.refusals.ended };
    case 'panic':
      return {
        headline: words.panic(problem.server, problem.us),
        advice: advice.panic,
        code: [...problem.places.slice(0, 1), problem.text].join(': '),
      };
    case 'stuck':
      return {
        headline: words.stuck(problem.server, problem.sinceUs),
        advice: problem.places.length > 0 ? advice.stuck(WORDS.list([...problem.places])) : '',
      };
    case 'diverged':
      return { headline: words.diverged(problem.server, problem.other, problem.index), advice: advice.diverged };
    case 'skipped':
      return { headline: words.skipped(problem.server, problem.index, problem.other), advice: advice.skipped };
    case 'lost_snapshot':
    case 'wrong_snapshot':
    case 'resumed_elsewhere':
      return {
        headline: words[problem.kind](problem.server, problem.index, problem.held),
        advice: problem.isUnread ? advice.unreadSnapshot : advice[problem.kind],
      };
    case 'stall': {
      const repeats = problem.pattern ? WORDS.sign.gap + HOSTED.stall.pattern(problem.pattern) : '';
      return {
        headline: HOSTED.stall.what(problem.stall),
        advice: advice.stall(secondsText(problem.waited_us / 1_000)) + repeats,
      };
    }
    case 'doubt': {
      const reason = doubtText(problem.server, problem.doubt);
      if (problem.doubt.kind === 'format') return { headline: words.doubt, advice: reason };
      return problem.guessed
        ? { headline: words.doubt, advice: reason + WORDS.sign.gap + advice.method, code: STATE_METHOD }
        : { headline: reason, advice: advice.ownMethod };
    }
  }
}
