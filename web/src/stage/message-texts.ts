/** What a message's label says. It states only what the frame proves, and a recording's frame has less. */

import { MESSAGE_FLAG } from '../engine/recording/types';
import { LOGS } from '../i18n/en/logs';
import { MESSAGE_LABELS } from '../i18n/en/message-labels';
import { WORDS } from '../i18n/format';
import { signOf } from './message-signs';
import type { MessageItem, MessageKind, Scene } from './scene';

const NAMES: Readonly<Record<MessageKind, string>> = {
  vote: 'RequestVote',
  append: 'AppendEntries',
  pre_vote: 'PreVote',
  timeout_now: 'TimeoutNow',
  snapshot: 'InstallSnapshot',
  read: 'ReadIndex',
};

/** The value of an append's last entry, or the word for its kind; empty if its sender's log does not show it. */
export function lastEntryOf({ from, term, lastIndex, value }: MessageItem, scene: Scene): string {
  const sender = scene.server(from);
  // In a later term, the sender may have replaced the entries that it sent.
  if (value || lastIndex === 0 || sender?.term !== term) return value;
  const slot = lastIndex - sender.tailFirst;
  if (slot >= sender.tailCount) return '';
  if (sender.entryMembers[slot]) return LOGS.members;
  const isGiven = scene.givenTerms?.has(sender.entryTerms[slot] ?? 0);
  return sender.entryNoOps[slot] && !isGiven ? LOGS.noOp : '';
}

function requestTexts(message: MessageItem, scene: Scene): string[] {
  const { kind, term, entries } = message;
  const words = MESSAGE_LABELS;
  if (kind === 'append' && entries > 0) {
    // A step that hides the logs is not about the entries.
    if (scene.picture?.logs === false) return [NAMES.append];
    const last = lastEntryOf(message, scene);
    if (!last) return [`${NAMES.append}${WORDS.sign.comma}${words.entries(entries)}`, words.entries(entries)];
    const carried = entries > 1 ? words.entriesUpTo(entries, last) : last;
    return [`${NAMES.append}${entries > 1 ? WORDS.sign.comma : ' '}${carried}`, carried];
  }
  const name = signOf(message) === 'heartbeat' ? words.signs.heartbeat : NAMES[kind];
  // A PreVote has its sender's term in some implementations, and the next term in others.
  return kind === 'pre_vote' || term === 0 ? [name] : [words.inTerm(name, term), name];
}

function replyTexts({ kind, verdict, term, to }: MessageItem, scene: Scene): string[] {
  const words = MESSAGE_LABELS;
  // It may answer a separate heartbeat, which has the same kind.
  if (verdict === 0 && kind === 'append') return [words.signs.reply];
  if (verdict === 0 || kind === 'timeout_now') return [words.reply(NAMES[kind])];
  if (verdict === 1) return [words.yes[kind]];
  // The term is given only where it is the reason: the request came from a server that is still in an older one.
  const asker = scene.server(to);
  const isStale = kind !== 'pre_vote' && asker && !asker.unknown && asker.term < term;
  return isStale ? [words.refusedInTerm(term), words.no[kind]] : [words.no[kind]];
}

/** The full text, then a shorter one for tight places. */
export function messageTexts(message: MessageItem, scene: Scene): string[] {
  const words = MESSAGE_LABELS;
  if (message.flags & MESSAGE_FLAG.kindUnknown) return [words.unknownKind];
  const [full = '', ...shorter] = message.reply ? replyTexts(message, scene) : requestTexts(message, scene);
  const isInferred = message.flags & MESSAGE_FLAG.inferred;
  const fate = message.state === 1 ? words.lost : message.state === 2 ? words.signs.blocked : '';
  const note = isInferred ? words.inferred : message.held ? words.held : fate;
  return note ? [words.noted(full, note), ...shorter.map((text) => words.noted(text, note))] : [full, ...shorter];
}
