/** Closes what is on the screen, and opens what an address names. It knows nothing of the history. */

import { PLACES } from '../i18n/en/places';
import { SHARE } from '../i18n/en/share';
import { WORDS } from '../i18n/format';
import type { Link } from '../storage/format-link';
import { arrive, earlierRaftNotice, scenarioOf } from '../storage/open-link';
import { readFragment } from '../storage/parse-link';
import { isRunLink } from './addresses';
import { checkStart } from './impossible-start';
import { openFeature } from './open-feature';
import type { UiController } from './ui-controller';

/** Leaves a simulation without a guide on the stage. */
export function closePlace(ui: UiController): void {
  const { fullPage, place, lesson, narrator } = ui;
  ui.place = undefined;
  ui.activity.leave('fullPage', fullPage);
  ui.emit('placeLeft');
  fullPage?.close?.();
  const hadOwnRun = !ui.recording && (lesson?.ownsRun || (place && !fullPage && narrator));
  const hadRecording = ui.recording !== undefined;
  lesson?.close();
  ui.recording?.dispose();
  if (hadRecording) {
    const session = ui.running();
    session.show(session.ownSimulation);
    ui.chooseNothing();
    ui.emit('runReplaced');
    session.arrive();
  } else if (hadOwnRun) {
    ui.open(ui.beforeScene);
    ui.activity.leave('narrator', narrator);
  }
}

/** `address` is a result of `placeIn`. Rejects if it is refused. */
export async function openAddress(ui: UiController, address: string): Promise<void> {
  const { signal } = ui.activity;
  if (isRunLink(address)) return openRun(ui, readFragment(address) as Link, ui.presenting ? undefined : SHARE.arrived);
  if (address.startsWith('#')) return void (await openFeature(ui, { kind: 'link', hash: address }));
  const parameters = new URLSearchParams(address);
  const scene = parameters.get('scene');
  if (!scene) return void (await openFeature(ui, { kind: 'parameters', parameters }));
  const library = await ui.scenes.want();
  if (!library || signal.aborted) return;
  if (library.scenes.some(({ name }) => name === scene)) return void (await library.play(scene));
  await openFeature(ui, { kind: 'button', name: 'learn' });
  if (!signal.aborted) ui.tell(PLACES.noScene(scene.slice(0, 64)));
}

/** Throws if the run is refused, and nothing has changed then. A long way to the link's moment goes on in view. */
export function openRun(ui: UiController, link: Link, arrived?: (us: number) => string): void {
  const { signal } = ui.activity;
  const live = ui.running();
  const scenario = scenarioOf(live, link);
  ui.open(scenario);
  arrive(live, link, ui)
    .then((notice) => {
      if (signal.aborted) return;
      const news = arrived ? (arrived(live.cluster.timeUs) + WORDS.sign.gap + earlierRaftNotice(scenario)).trim() : '';
      ui.tell(notice ?? news, notice === null);
      checkStart(ui);
    })
    .catch((error: unknown) => ui.showError(error, SHARE.badLink));
}
