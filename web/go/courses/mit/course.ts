/** MIT 6.5840, formerly 6.824, and the courses that use its skeleton. */

import type { Course } from '../course';

export const mit: Course = {
  folder: 'mit',
  title: 'MIT 6.5840 (6.824)',
  entry: /^func Make\(([^)]*Persister|([^,)]+,){3}\s*\w)/m,
  // Students change raftapi and the Persister, so sources.ts takes those of this folder only if none were dropped.
  standIns: { kvtest: /\/kvtest1$/ },
  hasDisk: true,
  names: { make: 'Make', start: 'Start', id: 'me', firstId: 0 },
};
