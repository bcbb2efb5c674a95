/** The listed changes of the base Raft. tests/workshop/whatif-stories.slow.test.mjs replays their stories. */

import stored from './cases.json';
import type { Edit, Quorums, Story } from './types';

export type Group = 'elections' | 'logs' | 'commits' | 'disks' | 'snapshots' | 'quorums';
export type Expected = 'unsafe' | 'stalls' | 'slower' | 'harmless';

export interface Case {
  readonly id: string;
  readonly group: Group;
  readonly expected: Expected;
  /** The sizes of the clusters that the question is about. */
  readonly servers: readonly number[];
  /** The numbers from which `quorumEdits` makes its edits. */
  readonly quorums?: Quorums;
  readonly edits: readonly Edit[];
  readonly story: Story;
}

export const CASES = stored as unknown as readonly Case[];
