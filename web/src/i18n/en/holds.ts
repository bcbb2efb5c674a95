/** The errors of `holds()`, which loads late. */

import { spoken } from '../registry';

export const HOLDS = spoken('holds', {
  expressionType: (type: string) => `expression has the type ${type}; expected a text such as leaders = 1`,
  noEvaluator: (why: string) => `holds() could not load the WebAssembly module that evaluates expressions: ${why}`,
});
