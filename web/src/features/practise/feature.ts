/** `?practise` lists the kinds of exercise, and `?practise=ten` asks ten questions. */

import type { FeatureNames } from '../../controller/feature';

export const practise: FeatureNames = {
  name: 'practise',
  section: 'practise',
  parameters: ['practise'],
  plainPages: /^\?practise=?$/,
};
