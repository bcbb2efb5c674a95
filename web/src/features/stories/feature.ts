/** "Break Raft": what goes wrong without each rule, or with a change. `?break` opens the list, and `?break=NAME` one entry. */

import type { FeatureNames } from '../../controller/feature';

export const stories: FeatureNames = {
  name: 'stories',
  section: 'practise',
  parameters: ['break'],
  plainPages: /^\?break=?$/,
};
