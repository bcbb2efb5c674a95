/** The page "Code": the ways to write a Raft, or to test one's own. */

import type { FeatureNames } from '../../controller/feature';

export const code: FeatureNames = { name: 'code', section: 'code', parameters: ['code'], plainPages: /^\?code/ };
