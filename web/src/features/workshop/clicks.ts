/** Finds the server, the entry or the message under a click on the stage or in the table of logs. */

import { spotAt } from '../../commands/hit-test';
import type { UiController } from '../../controller/ui-controller';
import { localPoint } from '../../ui/local-point';
import type { Subject } from './code-marks';

/** A longer move between press and release is a drag. */
const DRAG_PX = 6;

/** Calls `clicked` until the signal aborts. */
export function watchClicks(ui: UiController, signal: AbortSignal, clicked: (subject?: Subject) => void): void {
  const stage = ui.renderRoot.querySelector<HTMLElement>('.stage');
  let press: { event: PointerEvent; subject: Subject | undefined } | undefined;
  // Messages move on while the button is down, so the press decides.
  const pressed = (event: PointerEvent): void => {
    const isPlain = event.button === 0 && !(event.target as Element).closest('[data-control]');
    press = isPlain ? { event, subject: subjectAt(ui, event) } : undefined;
  };
  const released = ({ clientX, clientY }: PointerEvent): void => {
    if (press && Math.hypot(clientX - press.event.clientX, clientY - press.event.clientY) <= DRAG_PX)
      clicked(press.subject);
    press = undefined;
  };
  stage?.addEventListener('pointerdown', pressed, { signal });
  stage?.addEventListener('pointerup', released, { signal });
  // The table of logs has made its selection when the click arrives here.
  const selected = ({ target }: Event): void => {
    const [server] = ui.chosen;
    if (server && (target as Element).closest('.logs-row')) clicked(ui.entry ?? { server });
  };
  ui.renderRoot.addEventListener('click', selected, { signal });
}

function subjectAt({ stage }: UiController, event: PointerEvent): Subject | undefined {
  if (!stage) return undefined;
  const { x, y } = localPoint(stage.root, event);
  const spot = spotAt(stage, x, y, event.pointerType !== 'mouse');
  const message = spot.kind === 'message' ? stage.scene.message(spot.id) : undefined;
  if (message) return { server: message.from, message: { id: message.id, to: message.to, reply: message.reply } };
  return spot.kind === 'server' ? { server: spot.id } : undefined;
}
