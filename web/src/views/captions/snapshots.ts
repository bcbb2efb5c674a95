/** The captions of snapshots. Each lasts while the server has that snapshot. */

import { CAPTIONS } from '../../i18n/en/captions';
import { type EntryId, n } from '../../i18n/event-fields';
import type { ServerItem } from '../../stage/scene';
import type { KeyEvent } from './recent-events';
import type { Caption } from './sentences';
import type { Situation } from './situation';

const isCurrent = ({ fields }: KeyEvent, server: ServerItem): boolean =>
  server.up && server.snapshotIndex === (fields['last_included'] as EntryId).index;

export function snapshotTaken(event: KeyEvent, now: Situation, server: ServerItem): Caption | undefined {
  // All servers take their automatic snapshots at about the same time, and the leader's stands for them.
  if (!isCurrent(event, server) || (server.role !== 'leader' && !now.isRequested(event))) return undefined;
  const words = CAPTIONS.snapshot;
  return { text: words.taken(server.id, server.snapshotIndex), detail: words.takenDetail, why: words.why };
}

export function snapshotInstalled(event: KeyEvent, _now: Situation, server: ServerItem): Caption | undefined {
  if (!isCurrent(event, server)) return undefined;
  const words = CAPTIONS.snapshot;
  const text = words.installed(server.id, n(event.fields['leader']));
  return { text, detail: words.installedDetail(server.snapshotIndex), why: words.why };
}
