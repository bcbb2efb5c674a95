/** The only text about Go that a build without its compiler needs. */

import { spoken } from '../registry';

export const OWN_UNAVAILABLE = spoken('ownUnavailable', {
  needsSite: 'Go code runs only on the playground’s full site, because this build has no Go compiler.',
});
