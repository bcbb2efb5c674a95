import type { Gesture } from '../stage/pointer-input';
import type { MessageRef, Question } from '../engine/types';
import type { Place } from '../storage/format-link';

/** Events of the controller, with their arguments. The folders above the controller subscribe to them, so it never imports those. */
export interface UiEvents {
  /** The displayed state changed. With `soon`, panels may wait for their next regular update. */
  invalidate: [soon: boolean];
  /** Only canvases need drawing. */
  repaint: [];
  /** Another run replaced the current one. */
  runReplaced: [];
  /** Another address is about to open. A part that waits for the user's files or for a connection has to close. */
  placeLeft: [];
  disposed: [];
  /** The page is hidden, and may be closed without further notice. */
  pageHidden: [];
  showTab: [tab: 'events' | 'server' | 'diagram' | 'checks' | 'clients' | 'faults'];
  focusTab: [tab: 'events' | 'diagram' | 'checks' | 'file'];
  /** A tab of the side panel was chosen, so the panel has to be visible. */
  tabShown: [];
  /** Show the whole side panel. */
  openDetails: [];
  /** A guide's step or a verdict is new. A panel that a command has opened closes in a guide, and on a phone. */
  showSentences: [];
  /** Open the menu of a message, by default that of the open card. With 0 or without a card, that of the selection. */
  openMenu: [message?: number];
  /** Open the fault settings of a link; 0 means any server. */
  openFaults: [from: number, to: number];
  openDiskEditor: [server: number];
  /** Open Setup at the switches of Raft's rules. */
  openRules: [];
  openViolationSearch: [];
  compareBranches: [branches?: readonly [number, number]];
  /** Pause, and open the card of a message. 1 and -1 are the next and the previous one in flight. */
  readMessage: [message: MessageRef | 1 | -1];
  /** Escape: close a message that lies over a working run, and cancel what still waits. */
  closeAlert: [];
  /** The selection was cleared. */
  choseNothing: [];
  explain: [question: Question];
  explainEvent: [number: number];
  explainCommit: [index: number];
  closeExplanation: [];
  /** Simulate up to a moment that lies beyond the end of the branch. */
  runTo: [place: Place];
  /** Open a scenario or traces. */
  openFiles: [files: readonly File[], entries?: readonly (FileSystemEntry | null)[]];
  copyLink: [];
  /** A stroke or the drag of a server has ended. */
  gesture: [gesture: Gesture];
  print: [];
}

export type UiListeners = { readonly [Name in keyof UiEvents]?: (...args: UiEvents[Name]) => unknown };
