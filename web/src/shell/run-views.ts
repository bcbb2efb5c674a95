/** The views that every run needs after its first frames. They load as one script, which the classic script includes. */

import { MessageLabels, StoreValues } from '../stage/log-extras';
import '../stage/paint-fault-badges';
import type { Stage } from '../stage/stage';

export * as eventLines from '../views/events/event-lines';
export { entryNote } from '../views/logs/entry-note';
export { LogTable } from '../views/logs/log-table';
export * from '../views/timeline/timeline-views';
export { MessageLegend } from './message-legend';

/** Lets the stage show the labels of messages and the servers' values. */
export function completeStage(stage: Stage): void {
  stage.labels = new MessageLabels();
  stage.stores = new StoreValues();
}
