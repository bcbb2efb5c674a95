/** The token of `?cluster=TOKEN`. It moves from the address into the history entry, where no link or bookmark has it. */

import { currentAddress, currentEntry, replaceAddress } from '../../storage/address';

export const ADDRESS = '?cluster=';

/** Returns an empty text if there is none. Back and a reload find the token again. */
export function takeToken(parameters: URLSearchParams): string {
  const clusterToken = parameters.get('cluster') || currentEntry().clusterToken || '';
  replaceAddress(currentAddress(), { clusterToken });
  return clusterToken;
}
