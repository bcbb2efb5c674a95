/** What the guides share in which the user operates the cluster: the tour, scenes, lessons and the solver's playback. */

import { openPlain } from '../../controller/open-plain';
import { Pacer } from '../../controller/pacer';
import type { UiController } from '../../controller/ui-controller';
import { GUIDE } from '../../i18n/en/guide';
import { leaveAddress } from '../../storage/address';
import styles from '../../styles/hands-on.css';
import { adopt } from '../../ui/adopt-styles';
import { adoptFrame } from './frame';

/** The sheets for a `<section class="guide hands-on">`. */
export function adoptHandsOn(root: ParentNode): void {
  adoptFrame(root);
  adopt(root, styles);
}

/** Keeps the run up to this moment, without the guide's later inputs. */
export function takeOver(ui: UiController): void {
  const { timeUs, eventsOfNow } = ui.running().cluster;
  const { inputs = [], ...scenario } = ui.scenario();
  openPlain(ui, { ...scenario, inputs: inputs.filter(({ at_us }) => at_us <= timeUs) });
  new Pacer(ui).goTo({ time_us: timeUs, events: eventsOfNow });
  leaveAddress(ui.ownsPage);
  ui.tell(GUIDE.takenOver, true);
}
