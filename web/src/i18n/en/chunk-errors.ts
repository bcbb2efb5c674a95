/** What is wrong with the scripts beside the classic one: whoever put them there can put it right, and the run goes on meanwhile. */

import { spoken } from '../registry';

export const PIECES = spoken('pieces', {
  missing: (file: string, where: string) => `${file} could not be loaded from ${where}, beside raft-playground.iife.js. The run continues; once the file is there, try again.`,
  otherBuild: (file: string, where: string) => `${file} in ${where} is from a different build than raft-playground.iife.js: copy both from one folder and reload the page. The run continues.`,
  alone: (file: string) => `This needs ${file}, but raft-playground.iife.js has no URL to load it from: put both into the page. The run continues.`,
  refused: (file: string) => `The page’s policy blocks ${file}; expected raft-playground-worker among its trusted-types. The run continues.`,
});
