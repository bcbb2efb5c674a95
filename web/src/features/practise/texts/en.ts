/** The page Practise, and "Ten questions". */

import { translatable } from '../../../i18n/feature-texts';

export const PRACTISE = translatable({
  lead: 'Test what you know about Raft, or check an exercise of your own.',
  unknown: (name: string) => `No exercise is called “${name}”. Choose one on this page.`,
  missed: (count: number) => `${count} to try again`,
  exercises: {
    server: {
      title: 'Be the server',
      about: 'Ten messages arrive. Accept or refuse each one, and update your term, log and commitIndex.',
    },
    break: {
      title: 'Break Raft',
      about: 'All changes to Raft’s rules, by chapter. Guess the worst that can happen, and then watch it.',
    },
    quiz: {
      title: 'Log quiz',
      about: 'Can Raft produce these logs? Who can win the next election? Which entries survive?',
    },
    reads: {
      title: 'Read quiz',
      about: 'Three clients write and read at once. Which values can a linearizable read return?',
    },
    own: {
      title: 'Your own change',
      about: 'Edit a working Raft in JavaScript. A search looks for a run in which your change does harm.',
    },
    logs: {
      title: 'Solve an exam question',
      about:
        'Paste logs, a history or a message. See who can win, whether it is linearizable, or what the server does.',
    },
    review: {
      title: 'Review the lessons',
      about: 'Try again the questions that you missed in lessons.',
    },
  },
});

export const ROUND = translatable({
  name: 'Ten questions',
  about: 'A mix of changes to Raft and log quizzes. Questions that you missed come first, then new ones.',
  aboutChanges: 'Guess what ten changes do to Raft. Questions that you missed come first, then new ones.',
  start: 'Start ten questions',
  restart: 'Start a new round',
  resume: (number: number, count: number) => `Continue: ${number} of ${count}`,
  last: (score: string) => `Last round: ${score}`,
  position: (number: number, count: number) => `${number} of ${count}`,
  foreign: 'This browser does not have that round, so a new one starts. To send someone a question, use Share.',
  missing: 'This question did not load. You can go on without it.',
  finish: 'See the result',
  summary: 'Result of ten questions',
  score: (right: number, count: number) => `${right} of ${count} right`,
  missedFirst: 'The next round asks missed questions first.',
  again: 'Ten more questions',
  outcomes: { right: 'right', wrong: 'wrong', skipped: 'skipped' },
  quiz: {
    unanswered: 'Log quiz',
    possible: 'Log quiz: are the logs possible?',
    winners: 'Log quiz: who can win?',
    certain: 'Log quiz: which entries survive?',
    doomed: 'Log quiz: which entries are doomed?',
  },
});
