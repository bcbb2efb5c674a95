/** Answers questions about typed logs. It needs the search module beside the script. */

import type { FeatureNames } from '../../controller/feature';

export const solver: FeatureNames = { name: 'solver', section: 'practise', fragment: '#logs=' };
