import type { UiController } from '../../controller/ui-controller';
import { SCENE_CONTROLS } from '../../i18n/en/scene-controls';
import type { BuiltInScene, Step } from './story-steps';

/** The way of the client's message during each step of `ask-follower`, by server numbers; 0 is the client. */
const ROUTES: Readonly<Record<string, readonly [from: number, to: number]>> = { b: [0, 1], c: [1, 0], d: [0, 3] };
/** The part of its way that a message leaves free at either end, so that it covers no name. */
const MARGIN = 0.25;

/** The stage draws no clients. In the scene that is about one, this shows it amid the servers, with its request and the redirect. */
export class ClientMarker {
  private readonly client = Object.assign(document.createElement('span'), { className: 'scene-client' });
  private readonly message = Object.assign(document.createElement('span'), { className: 'scene-request' });

  constructor(private readonly ui: UiController) {}

  place(scene: BuiltInScene | undefined, step: Step | undefined, us: number): void {
    if (scene?.name !== 'ask-follower' || !step) {
      this.client.remove();
      this.message.remove();
      return;
    }
    const servers = this.ui.everyServer;
    const mean = (axis: 'x' | 'y'): number => servers.reduce((sum, server) => sum + server[axis], 0) / servers.length;
    const centre = { x: mean('x'), y: mean('y') };
    this.show(this.client, SCENE_CONTROLS.client, centre.x, centre.y);
    const [from, to] = (ROUTES[step.name] ?? []).map((id) => servers[id - 1] ?? centre);
    const next = scene.steps[scene.steps.indexOf(step) + 1];
    if (!from || !to || !next) return this.message.remove();
    const share = MARGIN + ((1 - 2 * MARGIN) * (us - step.at_us)) / (next.at_us - step.at_us);
    this.show(
      this.message,
      to === centre ? SCENE_CONTROLS.redirect : 'x=1',
      from.x + (to.x - from.x) * share,
      from.y + (to.y - from.y) * share,
    );
  }

  private show(label: HTMLElement, text: string, x: number, y: number): void {
    if (!label.isConnected) this.ui.renderRoot.querySelector('.stage')?.append(label);
    if (label.textContent !== text) label.textContent = text;
    label.style.translate = `${x}px ${y}px`;
  }
}
