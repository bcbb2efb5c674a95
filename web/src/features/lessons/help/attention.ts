/** Notices which device the learner uses, and when they have done nothing for a while. */

import { cancel, later, type Timer } from '../../../engine/scheduler';
import type { Device } from './controls';

/** Long enough to read a step's two or three sentences. */
const IDLE_MS = 6_000;

export class Attention {
  device: Device = matchMedia('(pointer: coarse)').matches ? 'touch' : 'mouse';
  private timer: Timer | undefined;

  constructor(
    root: EventTarget,
    private readonly changed: () => void,
  ) {
    // Not on the press: the help may change its height, and move the button from under the pointer.
    root.addEventListener('pointerup', (event) =>
      this.use((event as PointerEvent).pointerType === 'mouse' ? 'mouse' : 'touch'),
    );
    root.addEventListener('keydown', (event) => {
      const isTyping = event.target instanceof HTMLInputElement;
      const isModifier = ['Shift', 'Control', 'Alt', 'Meta'].includes((event as KeyboardEvent).key);
      if (!isTyping && !isModifier) this.use('keys');
    });
  }

  /** Calls `idle` after a while, unless this is called again first. */
  await(idle: (() => void) | undefined): void {
    cancel(this.timer);
    this.timer = idle && later(idle, IDLE_MS);
  }

  private use(device: Device): void {
    if (device === this.device) return;
    this.device = device;
    this.changed();
  }
}
