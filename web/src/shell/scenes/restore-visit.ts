import type { UiController } from '../../controller/ui-controller';
import { PLAYING } from '../../storage/last-visit';
import { arrive, scenarioOf } from '../../storage/open-link';
import { readFragment } from '../../storage/parse-link';
import { isExpected } from '../../ui/errors';

/** Once the engine is ready, returns to a stored visit: a speed followed by the fragment of a link. Invalid data is ignored. */
export function restoreVisit(ui: UiController, visit: string): void {
  const restore = async (): Promise<void> => {
    const live = ui.running();
    const link = readFragment(visit.slice(visit.indexOf('#')), Infinity);
    if (!link) return;
    ui.speed = parseFloat(visit);
    ui.open(scenarioOf(live, link));
    ui.tell((await arrive(live, link, ui)) ?? '');
    const wasPlaying = visit.includes(`${PLAYING}#`);
    if (wasPlaying && ui.isFree && !matchMedia('(prefers-reduced-motion: reduce)').matches) ui.play();
  };
  ui.element.addEventListener(
    'ready',
    () => void restore().catch((error: unknown) => isExpected(error) || ui.reportBug(error)),
    { once: true },
  );
}
