/** Opens traces and logs. It needs the trace module beside the script. */

import type { FeatureNames } from '../../controller/feature';

export const recordings: FeatureNames = {
  name: 'recordings',
  section: 'code',
  parameters: ['trace'],
  takesOtherFiles: true,
};
