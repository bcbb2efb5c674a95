/** Replaces open.ts in the classic script, the single file and the widget. */

import type { UiController } from '../../controller/ui-controller';
import { OWN_UNAVAILABLE } from '../../i18n/en/own-raft-unavailable';

export const openOwnRaft = (ui: UiController): void => ui.tell(OWN_UNAVAILABLE.needsSite);
