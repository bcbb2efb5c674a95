/** Opening, saving and printing lessons. */

import { spoken } from '../registry';

export const TEACHING = spoken('teaching', {
  unknown: (attribute: string, found: string, names: string) => `${attribute} is ${found}; expected one of ${names}`,
});
