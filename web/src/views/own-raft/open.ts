/** The entry point for running the user's Go code. */

import type { UiController } from '../../controller/ui-controller';
import { Workbench } from './workbench';

const workbenches = new WeakMap<UiController, Workbench>();

/** Opens Go sources, a saved run or both, or the fragment of a link. Without either, asks for the sources. */
export function openOwnRaft(ui: UiController, what: readonly File[] | string = []): void {
  const workbench = workbenches.get(ui) ?? new Workbench(ui);
  workbenches.set(ui, workbench);
  workbench.open(what);
}
