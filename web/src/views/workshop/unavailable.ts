/** Replaces open.ts in the classic script, the single file and the widget. */

import type { UiController } from '../../controller/ui-controller';
import { refuse } from '../../engine/refusal';
import { OWN_UNAVAILABLE } from '../../i18n/en/own-raft-unavailable';

export const openWorkshop = (ui: UiController): void => ui.tell(OWN_UNAVAILABLE.build);

export function openFromAttribute(): never {
  throw refuse(Error, OWN_UNAVAILABLE.build);
}
