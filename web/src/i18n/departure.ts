/** The data from which each language words the likely cause of a violation. */

import type { Departure as Step, DepartureKind as Departure } from '../engine-data';

export type { Departure };

export type CauseFacts = Departure &
  Pick<Step, 'server'> & {
    /** The engine's sentence, in English. */
    readonly text: string;
  };
