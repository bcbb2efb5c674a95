/** The page Learn: the catalogue by chapters. */

import type { FeatureNames } from '../../controller/feature';

export const learn: FeatureNames = {
  name: 'learn',
  section: 'learn',
  parameters: ['learn'],
  plainPages: /^\?learn(?!=laboratory)/,
};
