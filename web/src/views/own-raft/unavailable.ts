/** Replaces open.ts in the classic script, the single file and the widget. */

import type { UiController } from '../../controller/ui-controller';
import { OWN } from '../../i18n/en/own-raft';

export const openOwnRaft = (ui: UiController): void => ui.tell(OWN.needsSite);
