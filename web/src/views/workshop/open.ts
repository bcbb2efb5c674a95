/** The entry points of "Build your own Raft". */

import type { UiController } from '../../controller/ui-controller';
import { refuse } from '../../engine/refusal';
import { WRONG } from '../../i18n/en/argument-errors';
import { TEACHING } from '../../i18n/en/teaching';
import { WORKSHOP } from '../../i18n/en/workshop';
import { BUILD_PREFIX, readWorkshopLink, type WorkshopLink } from '../../storage/workshop-link';
import { isStage, STAGE_COUNT } from '../../storage/workshop-values';
import { Screen } from './screen';

/** The tests choose the runs and their moments, and the learner gives inputs. */
const CONFLICTING_TEXTS = ['src', 'scenario', 'start-at', 'range'];

/** A listener stays for the element's lifetime, so all its screens share one. */
const subscribed = new WeakSet<UiController>();

/** Opens the fragment of a link. A bare `#build=` returns to the learner's last stage. Throws a `BadLink`. */
export async function openWorkshop(ui: UiController, hash: string): Promise<void> {
  open(ui, hash === BUILD_PREFIX ? undefined : await readWorkshopLink(hash));
}

export function openFromAttribute(ui: UiController): void {
  const { element } = ui;
  const text = element.getAttribute('build') ?? '';
  const stage = Number(text);
  if (!isStage(stage)) throw refuse(RangeError, WORKSHOP.badStage(JSON.stringify(text.slice(0, 24)), STAGE_COUNT));
  const other = element.hasAttribute('readonly')
    ? 'readonly'
    : CONFLICTING_TEXTS.find((name) => element.getAttribute(name));
  if (other) throw refuse(TypeError, TEACHING.errors.conflict('build', other));
  open(ui, { stage });
}

function open(ui: UiController, link: WorkshopLink | undefined): void {
  if (ui.disposed) return;
  if (ui.running().bounds.readonly) throw refuse(Error, WRONG.readonly);
  const current = (): Screen | undefined => (ui.recording instanceof Screen ? ui.recording : undefined);
  if (!subscribed.has(ui))
    ui.subscribe({ tabShown: () => current()?.panelShown(), showFirstScreen: () => current()?.leave() });
  subscribed.add(ui);
  (current() ?? new Screen(ui)).open(link);
}
