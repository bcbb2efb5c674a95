/** All that the menus and the presets of the drawer can do at a moment, one after the other: for the search box. */

import { applyPreset, PRESETS } from './fault-inputs';
import type { ServerItem } from '../stage/scene';
import { FAULTS } from '../i18n/en/faults';
import { WORDS } from '../i18n/format';
import { doing, type Item, type Moment, type Page } from './items';
import { pageOf } from './menu-pages';
import type { UiController } from '../controller/ui-controller';

export interface SearchableCommand {
  /** What it is done to, and what: `S3: Clock: 90 %`. */
  readonly name: string;
  readonly title: string;
  readonly label: string;
  /** Why it would change nothing now, or null. */
  readonly refusal: string | null;
  readonly run: () => void;
  /** What it does is seen at once, and needs no words. */
  readonly shows: boolean;
}

/** With more servers than this there would be thousands of links. */
const LINKS_OF_SERVERS_MAX = 9;
/** Messages come and go faster than anybody types. "Add server" is found as an action, and is the same in every menu. */
const LEFT_OUT = ['messages', 'add-server'];

export function searchableCommands(moment: Moment): SearchableCommand[] {
  const { ui, scene, settings } = moment;
  const withLinks = ui.everyServer.length <= LINKS_OF_SERVERS_MAX;
  const all = [...within(pageOf({ kind: 'stage' }, { ...moment, ui: choosing(ui, []) }), withLinks)];
  for (const server of ui.everyServer) all.push(...within(pageOf({ kind: 'server', id: server.id }, { ...moment, ui: choosing(ui, [server]) }), withLinks));
  for (let at = 0; at < scene.walls.count; at += 1) all.push(...within(pageOf({ kind: 'wall', id: scene.walls.at(at).id }, moment), withLinks));
  for (const preset of PRESETS) {
    const { head, already, list } = FAULTS.presets;
    all.push(...within({ title: head, items: [doing(moment, preset, list[preset].name, applyPreset(settings, preset), already)] }, withLinks));
  }
  return all;
}

/** The same controller, as if these servers were chosen: what is only looked for chooses nobody. */
const choosing = (ui: UiController, targets: readonly ServerItem[]): UiController =>
  new Proxy(ui, { get: (target, name, proxy): unknown => (name === 'targets' ? targets : Reflect.get(target, name, proxy)) });

/** The items of a page and of those that it opens. A page that is refused is refused as one. */
function* within({ title, subject, items }: Page, withLinks: boolean): Generator<SearchableCommand> {
  for (const item of items) {
    if (LEFT_OUT.includes(item.id) || (item.id === 'links' && !withLinks)) continue;
    if (item.page && item.refusal === null) yield* within(item.page(), withLinks);
    else yield { name: `${title}${WORDS.sign.colon}${item.label}`, title: subject ?? title, label: item.label, refusal: item.refusal, run: runOf(item), shows: item.shows ?? false };
  }
}

const runOf = ({ run }: Item) => (): void => run?.();
