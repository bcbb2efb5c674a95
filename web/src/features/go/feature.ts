/** Compiles and runs the user's raft.go. It needs the site's folder go/. */

import type { FeatureNames } from '../../controller/feature';

export const go: FeatureNames = {
  name: 'go',
  section: 'code',
  fragment: '#go=',
  recogniser: () => import('./recogniser'),
};
