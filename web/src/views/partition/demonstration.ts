/** Shows the gesture once: a dot circles the leader. It changes nothing in the run. */

import { html, render } from 'lit';
import type { UiController } from '../../controller/ui-controller';
import { later } from '../../engine/scheduler';
import type { Stage } from '../../stage/stage';
import styles from '../../styles/demonstration.css';
import { adopt } from '../../ui/adopt-styles';

const LOOK_EVERY_MS = 250;

/** Waits for a leader. The first press or key ends it, and so does any other run on the stage. */
export function demonstrate(ui: UiController, stage: Stage): void {
  const holder = document.createElement('div');
  holder.className = 'demonstration';
  const listeners = new AbortController();

  function lookLater(): void {
    // A hidden tab gets no frames, so nothing repeats there.
    later(() => requestAnimationFrame(look), LOOK_EVERY_MS);
  }

  function look(): void {
    if (ui.disposed || ui.lesson || ui.recording || ui.sceneTitle || ui.anyCut) end();
    if (listeners.signal.aborted) return;
    draw();
    lookLater();
  }

  function end(): void {
    listeners.abort();
    holder.remove();
  }

  function draw(): void {
    const leader = stage.scene.leader();
    if (!leader) return;
    const { radius, width } = stage.layout;
    const { y } = leader;
    const size = Math.min(radius * 1.75, y - 4, leader.x - 4, width - leader.x - 4);
    render(
      html`<svg aria-hidden="true">
        <g transform="translate(${leader.x} ${y})">
          <circle class="loop" r=${size} pathLength="1" />
          <circle class="finger" cx=${size} r="11" />
        </g>
      </svg>`,
      holder,
    );
    if (!holder.isConnected) stage.root.append(holder);
  }

  adopt(ui.renderRoot, styles);
  lookLater();
  holder.addEventListener('animationend', end);
  for (const type of ['pointerdown', 'keydown']) ui.element.addEventListener(type, end, { signal: listeners.signal });
}
