/** Shows the processes of the `raft-sim cluster` that serves the site. */

import type { FeatureNames } from '../../controller/feature';

export const cluster: FeatureNames = { name: 'cluster', section: 'code', parameters: ['cluster'] };
