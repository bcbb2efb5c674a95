/** The views that every run needs after its first frames. They load as one script, which the classic script includes. */

import { MessageLabels, ReplacedEntries, StoreValues } from '../stage/log-extras';
import '../stage/paint-fault-badges';
import type { Stage } from '../stage/stage';

export * as eventLines from '../views/events/event-lines';
export { LogGrid } from '../views/logs/grid';
export * from '../views/timeline/timeline-views';
export { MessageLegend } from './message-legend';

/** Lets the stage show the labels of messages, the servers' values and replaced entries. */
export function completeStage(stage: Stage): void {
  stage.labels = new MessageLabels();
  stage.stores = new StoreValues();
  stage.replaced = new ReplacedEntries();
}
