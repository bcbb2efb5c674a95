/** Decides whether a press on the stage means a message. */

import type { MessageRef, UserRequest } from '../engine/types';
import type { Target } from './pointer-input';
import type { Stage } from './stage';

export const messageOf = ({ client, number }: UserRequest): MessageRef => ({
  by: client === 0 ? 'event' : 'client',
  number,
});

/** `target` is what the press would otherwise take hold of. On a wall, only a press right on a message counts. */
export function messageUnder(
  stage: Stage,
  target: Target,
  x: number,
  y: number,
  touch: boolean,
): MessageRef | undefined {
  if (target.kind === 'server' || target.kind === 'end') return undefined;
  const request = stage.requestAt(x, y);
  if (request) return messageOf(request);
  const number = stage.messageAt(x, y, touch && target.kind === 'empty');
  return number > 0 ? { by: 'message', number } : undefined;
}
