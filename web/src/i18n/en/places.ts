/** The page's titles, and the answers to an address that opens nothing. */

import { spoken } from '../registry';

export const PLACES = spoken('places', {
  sections: { play: 'Play', learn: 'Learn', practise: 'Practise', code: 'Code' },
  noScene: (name: string) => `There is no scene “${name}”. Choose one from the list.`,
  fileNotKept: 'The page does not store your files. Open them again to continue.',
});
