/** The place of each item in the course. An item is in the chapter of its lesson, unless `BY_CHAPTER` lists it. */

import type { ChapterName, Kind } from '../../src/catalogue/catalogue';

export type NamesByKind = Readonly<Partial<Record<Kind, readonly string[]>>>;

/** The items on each lesson's idea. Answers and stages name their lesson in their own source. */
export const BY_LESSON: Readonly<Record<string, NamesByKind>> = {
  'one-order': { section: ['one-server', 'copies'], scene: ['introduction'] },
  'counting-copies': {
    section: ['when-to-say-ok'],
    scene: ['figure-6'],
    change: [
      'commit-on-append',
      'commit-needs-all',
      'elect-4-commit-2',
      'elect-3-commit-2',
      'elect-2-commit-4',
      'half-commits',
      'half-is-majority',
    ],
  },
  'who-knows-first': { change: ['wait-for-heartbeat'] },
  terms: {
    section: ['who-takes-over', 'terms'],
    scene: ['leader-dies'],
    change: [
      'vote-twice',
      'leader-resumes',
      'heartbeat-clears-vote',
      'own-vote-unrecorded',
      'loser-clears-vote',
      'vote-of-earlier-term',
      'leader-adopts-term',
      'terms-by-lock-service',
    ],
  },
  'two-of-five': { scene: ['majority-dies'], change: ['votes-as-number', 'no-own-vote', 'any-reply-is-vote'] },
  'split-vote': {
    section: ['breaking-ties'],
    scene: ['split-vote'],
    change: ['fixed-timeout', 'candidate-ignores-leader'],
  },
  timeouts: { change: ['one-short-timeout'] },
  'log-matching': { section: ['logs-that-disagree'], change: ['no-consistency-check', 'hang-on-conflict'] },
  'longer-is-not-newer': {
    section: ['who-may-lead'],
    change: ['vote-ignores-logs', 'longest-log-wins', 'vote-needs-longer-log', 'vote-ignores-length'],
  },
  'figure-7': {
    scene: ['figure-7'],
    change: [
      'corrupt-next-index',
      'corrupt-match-index',
      'refusal-names-log-end',
      'success-names-log-end',
      'one-entry-per-request',
      'hint-sets-match-index',
      'match-index-kept',
    ],
  },
  'late-message': { change: ['always-truncate', 'match-at-own-log-end', 'match-index-falls', 'reply-of-earlier-term'] },
  snapshot: {
    section: ['the-log-grows', 'too-far-behind'],
    change: ['install-any-snapshot', 'snapshot-not-installed', 'snapshot-discards-log', 'snapshot-without-members'],
  },
  'safe-to-apply': {
    change: ['no-op-on-winning', 'apply-before-check', 'commit-index-falls', 'commit-to-own-log-end'],
  },
  'figure-8': {
    section: ['the-trap'],
    scene: ['figure-8', 'figure-8-e', 'figure-8-without-rule'],
    change: ['count-older-term', 'older-term-on-all', 'commit-scan-upwards'],
  },
  'deposed-leader': { change: ['accept-older-term'] },
  partition: { scene: ['two-leaders', 'cut-off-leader'] },
  'lying-disk': {
    section: ['the-lost-disk'],
    change: [
      'save-after-reply',
      'save-commit-index',
      'vote-in-memory',
      'save-committed-only',
      'leader-saves-at-commit',
      'leader-resumes-unsaved',
      'saved-by-index',
      'term-saved-late',
      'term-from-last-entry',
      'save-on-winning',
      'vote-saved-before-term',
      'term-saved-before-vote',
    ],
  },
  'asked-twice': { section: ['the-client'], scene: ['ask-follower'] },
  reads: { section: ['cheaper-reads'], change: ['read-locally', 'read-on-winning', 'any-reply-confirms-read'] },
  lease: { section: ['leases'], change: ['lease-outlasts-transfer', 'lease-of-full-timeout'] },
  'pre-vote': { section: ['the-returning-server'], change: ['refusal-resets-timer', 'pre-vote-is-contact'] },
  'partial-links': { section: ['half-a-network'] },
  transfer: { section: ['a-planned-transfer'] },
  'joint-consensus': {
    section: ['two-majorities', 'joint-consensus'],
    scene: ['figure-10'],
    change: [
      'joint-new-majority',
      'members-change-at-commit',
      'deleted-configuration-stays',
      'overlapping-member-changes',
    ],
  },
  'bug-of-2015': { section: ['one-at-a-time'], scene: ['single-server-change'], change: ['member-change-on-winning'] },
  'joining-and-leaving': {
    section: ['joining-and-leaving'],
    change: ['learner-refuses-votes', 'removed-leader-counts', 'returning-member-keeps-match'],
  },
};

/** Stages build on each other, so they stay in order. The other items have no lesson, or one in another chapter. */
export const BY_CHAPTER: Readonly<Partial<Record<ChapterName, NamesByKind>>> = {
  elections: { stage: ['1', '2', '3', '4'], answer: ['two-leaders'], scene: ['two-leaders'] },
  logs: { stage: ['5', '6', '7', '8'] },
  commits: { stage: ['9', '10', '11', '12'], answer: ['after-restart'] },
  clients: { section: ['you-have-invented-raft'] },
  members: { section: ['the-lost-disk', 'before-you-go-on-call'] },
};
