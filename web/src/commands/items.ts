/** What menus are made of: items from the one list of actions, and from what else can be done to a run. */

import { type Action, keyText, leaderOf } from './actions';
import type { Standing } from '../engine/run';
import type { Input } from '../engine/types';
import type { Settings } from '../engine/fault-settings';
import type { Point } from '../stage/geometry';
import type { Scene } from '../stage/scene';
import { serverNames } from '../i18n/format';
import { MENU } from '../i18n/en/faults';
import type { UiController } from '../controller/ui-controller';

/** What the pages are made from: one moment. */
export interface Moment {
  readonly ui: UiController;
  readonly scene: Scene;
  readonly state: Standing;
  readonly settings: Settings;
  /** Where a press was, on the stage; in the middle without one. */
  readonly place: Point;
}

export interface Item {
  readonly id: string;
  readonly label: string;
  /** Why it would change nothing now, or null. */
  readonly refusal: string | null;
  readonly key?: string;
  /** Of several of which one holds, or of what is on or off. */
  readonly checked?: boolean;
  readonly one?: 'of several' | 'switch';
  /** It opens another page. */
  readonly page?: () => Page;
  readonly run?: () => void;
  /** What it does is seen at once, and needs no words. */
  readonly shows?: boolean;
  /** A line is drawn above it. */
  readonly apart?: boolean;
}

export interface Page {
  readonly title: string;
  /** Replaces the title in the notice of a chosen item, if the items are clear without the page's name. */
  readonly subject?: string;
  readonly items: readonly Item[];
}

/** An action of the one list, as it stands there. */
export function fromAction(ui: UiController, it: Action, more: Partial<Item> = {}): Item {
  const key = it.keys[0];
  // The caption explains each change of members, and a notice would cover that.
  const shows = it.group === 'members';
  return { id: it.id, label: it.label(ui), refusal: it.refusal(ui), shows, ...(key === undefined ? {} : { key: keyText(key) }), run: () => it.run(ui), ...more };
}

/** Something that is an input, or several; refused when it would change nothing. */
export function doing({ ui }: Moment, id: string, label: string, inputs: readonly Input[], why: string, more: Partial<Item> = {}): Item {
  const refusal = ui.ended ? MENU.ended : inputs[0] ? (ui.recording?.refusal(inputs[0].kind) ?? null) : why;
  return { id, label, refusal, run: () => ui.dispatch(...inputs), ...more };
}

/** One of several settings: that which holds is marked. */
export function choice(moment: Moment, id: string, label: string, inputs: readonly Input[], more: Partial<Item> = {}): Item {
  return doing(moment, id, label, inputs, MENU.isSo, { checked: inputs.length === 0, one: 'of several', ...more });
}

/** Another page; refused as a whole where nothing on it could be done. */
export function opening(id: string, label: string, refusal: string | null, page: () => Page, more: Partial<Item> = {}): Item {
  return { id, label, refusal, page, ...more };
}

/** Asks a leader, 0 being that of the highest term, to leave joint consensus that stays until then. */
export function leavesJoint({ ui, state }: Moment, server: number): Input[] {
  const leader = server > 0 ? server : (leaderOf(ui)?.id ?? 0);
  const asked = state.servers[leader - 1];
  if (!asked?.up || asked.role !== 'leader' || !asked.configuration?.old_voters || !asked.configuration.stays_joint) return [];
  return [server > 0 ? { kind: 'leave_joint', server } : { kind: 'leave_joint' }];
}

export function notJoint({ ui, state }: Moment, server = 0): string {
  const leader = server > 0 ? server : (leaderOf(ui)?.id ?? 0);
  const asked = state.servers[leader - 1];
  if (!state.servers.some(({ configuration }) => configuration?.old_voters)) return MENU.joint.not;
  if (!asked?.up || asked.role !== 'leader') return MENU.joint.leadsNot(server);
  return asked.configuration?.old_voters ? MENU.joint.soon : MENU.joint.not;
}

export const namesOf = (ui: UiController): string => serverNames(ui.targets.map(({ id }) => id));
