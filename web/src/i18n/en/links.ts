/** What is wrong with a link or a file that is opened. */

import { spoken } from '../registry';

/** `name` is the part of the address of a run: r, t or n. */
export const LINKS = spoken('links', {
  letters: (name: string, found: string, at: number) => `${name} holds ${found} at character ${at}; expected letters, digits, - and _`,
  empty: (name: string) => `${name} is empty; expected a run`,
  cutShort: (name: string) => `${name} ends in the middle of a byte; expected the whole link`,
  tooLong: (found: number, most: number) => `its data has ${found} characters; expected at most ${most}`,
  unknown: (found: string) => `it has the unknown parameter ${found}; expected r, t and n`,
  twice: (name: string) => `it has ${name} twice; expected it once`,
  noRun: 'r, the run, is missing; expected the whole link',
  noTime: 't, the time, is missing; expected the whole link',
});

export const FILES = spoken('files', {
  tooLarge: (found: number, most: number) => `it has ${found} bytes; expected at most ${most}`,
  noJson: (why: string) => `it is not JSON: ${why}`,
  encoding: 'its encoding is neither UTF-8 nor UTF-16 with a byte-order mark; save it as UTF-8',
  compressed: 'it is compressed; unpack it first',
  noObject: 'it is not an object; expected a scenario, { "servers": 5, … }',
});
