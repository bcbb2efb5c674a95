/** Labels of what a lesson points at, and the picker. */

import { spoken } from '../registry';

export const POINTING = spoken('pointing', {
  term: (term: number) => `term ${term}`,
  voted: (server: number) => `voted for S${server}`,
  notVoted: 'has not voted',
  commit: (index: number) => `commit index ${index}`,
  msLeft: (ms: number) => `${ms} ms left`,
  timerHeld: 'election timer: held',
  index: (indexes: string) => `index ${indexes}`,
  entry: (server: number, index: number) => `S${server}, index ${index}`,
  picker: 'Your selection',
  server: 'Server',
  how: 'Select here or in the picture.',
  picked: (name: string) => `Selected: ${name}`,
  removed: (name: string) => `Deselected: ${name}`,
});
