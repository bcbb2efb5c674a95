/** Draws the messages, and what else appears only with an election. The first script does without it. */

import { paintMessages } from './paint-messages';
import { faultPainters } from './paint-signs';
import { paintStripes } from './paint-stripes';

export { MessageLabels } from './message-labels';
export { StoreValues } from './store-values';

Object.assign(faultPainters, { paintMessages, paintStripes });
