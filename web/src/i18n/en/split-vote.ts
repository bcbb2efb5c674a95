/** The outcomes of the action "Split vote". */

import { spoken } from '../registry';

export const SPLIT_VOTE = spoken('splitVote', {
  timedOut: 'All servers time out together.',
  restarted: 'The leader restarts, and all time out together.',
  notAll: 'Not every server became a candidate, so one may still win.',
  tooFew: 'A split vote needs at least two running voters.',
  leases: 'Leases prevent a forced election. Switch lease reads off first.',
  notNow: 'The terms are too far apart. Heal the network and play first.',
});
