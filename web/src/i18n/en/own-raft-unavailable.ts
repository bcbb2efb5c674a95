/** The only texts about the user's code that a build without compiler and interpreters needs. */

import { spoken } from '../registry';

export const OWN_UNAVAILABLE = spoken('ownUnavailable', {
  needsSite: 'Go code runs only on the playground’s full site, because this build has no Go compiler.',
  build: '“Build your own Raft” needs the playground’s full site or its ES module.',
});
