/** The texts of replaying a link. The classic script has them from its start, unlike those of sharing. */

import { timeText } from '../format';
import { spoken } from '../registry';

export const OPEN_LINK = spoken('openLink', {
  earlierRaft: 'This run keeps the Raft of an earlier release. Reset, in Setup, starts a new run on the current one.',
  newer: (version: number, known: number) =>
    `it may come from a newer Playground; its run has version ${version}, and this page supports version ${known}`,
  living: (us: number) => `Replaying the run up to ${timeText(us)} …`,
  tooFar: (us: number, to: number) =>
    `Replaying this run is slow. It is at ${timeText(us)} of ${timeText(to)}: press Play to continue.`,
});
