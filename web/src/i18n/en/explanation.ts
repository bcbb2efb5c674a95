/** The list of causes that "Why?" opens. */

import { spoken } from '../registry';

export const EXPLANATION = spoken('explanation', {
  head: 'Why?',
  back: 'All events',
  diagram: 'On the diagram',
  diagramTells: 'the same steps, numbered, on the space-time diagram',
  because: 'Because:',
  also: 'Earlier:',
  ends: {
    input: 'This was a manual action: the causes end here.',
    other: 'The causes end here: earlier events are not needed to explain it.',
  },
  before: 'None of the last 10 000 events up to this moment caused it: it was already the case.',
  none: 'This has not happened yet.',
});
