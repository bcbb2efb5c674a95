/** The first screen. Its questions are the titles of their scenes, which load later. */

import { spoken } from '../registry';

export const FIRST_SCREEN = spoken('firstScreen', {
  head: 'Five servers keep one list in agreement, even when some of them fail.',
  invitation: 'That is Raft. Watch it for a minute, then try to break it.',
  start: 'Start the one-minute tour',
  ways: {
    learn: ['Learn Raft', 'A course: predict, then try it'],
    explore: ['Break it', 'Crash servers, cut links, disable rules'],
    build: ['Build your own Raft', 'Twelve stages in JavaScript or Python'],
    own: ['Bring your own Raft', 'Your raft.go, a trace or logs'],
  },
  /** In a build without lessons. */
  scenes: 'Short stories, and the paper’s figures',
  or: 'Or go straight to a question',
  questions: {
    'leader-dies': 'What if the leader dies?',
    'two-leaders': 'Can there be two leaders?',
    'split-vote': 'What if the vote is split?',
    'majority-dies': 'What if 3 of 5 servers die?',
    'cut-off-leader': 'What happens to a value written to a cut-off leader?',
    'ask-follower': 'What if a client asks a follower?',
  },
});
