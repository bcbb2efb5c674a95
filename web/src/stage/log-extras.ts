/** The drawing that logs need only after a fault. The first script does without it. */

import { faultPainters } from './paint-signs';
import { placeStrips } from './strip-places';

export { ReplacedEntries } from './replaced-entries';

faultPainters.placeStrips = placeStrips;
