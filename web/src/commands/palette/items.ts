/** What can be found on the page: what can be done, who is there, and what can be seen, chosen or set. */

import { ACTIONS, keyText } from '../actions';
import type { SearchableCommand } from '../searchable-commands';
import { serverLabel, WORDS } from '../../i18n/format';
import { ACTION_HELP } from '../../i18n/en/action-help';
import { ACTION_NAMES } from '../../i18n/en/actions';
import { SEARCH_WORDS } from '../../i18n/en/search-words';
import { inEnglish } from '../../i18n/registry';
import type { Command } from '../../search/command-index';
import type { UiController } from '../../controller/ui-controller';

export interface PaletteItem extends Command {
  /** `kind:name`, for items that keywords refer to. */
  readonly id?: string | undefined;
  /** Any other item first leaves a full page, such as Learn. */
  readonly worksWithoutStage?: boolean | undefined;
}

export function actionsOf(ui: UiController, run: (id: string) => void): PaletteItem[] {
  return ACTIONS.filter(({ id }) => id !== 'search').map((it) => {
    const refusal = it.refusal(ui);
    return { id: `action:${it.id}`, kind: 'action', name: it.label(ui), about: refusal ?? ACTION_HELP[it.id], keywords: [inEnglish(ACTION_NAMES)[it.id]], keys: it.keys.map(keyText), worksWithoutStage: it.worksWithoutStage, refusal, run: () => run(it.id) };
  });
}

/** What menus and presets can do; `run` does it and says so. */
export function doingsOf(doings: readonly SearchableCommand[], run: (doing: SearchableCommand) => void): PaletteItem[] {
  return doings.map((one) => ({ kind: 'doing', name: one.name, about: one.refusal ?? '', keys: [], refusal: one.refusal, run: () => run(one) }));
}

export function serversOf(ui: UiController, choose: (id: number) => void): PaletteItem[] {
  return ui.everyServer.map((server) => {
    const about = serverLabel(server).replace(/^S\d+[,，] ?/, '');
    return { kind: 'server', name: `S${server.id}`, about: `${SEARCH_WORDS.server}${WORDS.sign.colon}${about}`, keys: server.id < 10 ? [String(server.id)] : [], refusal: null, run: () => choose(server.id) };
  });
}

/** A place on the page with the name that it has for those who hear it. */
export interface Place {
  readonly kind: 'view' | 'setting';
  readonly name: string;
  readonly about: string;
  readonly worksWithoutStage?: boolean;
  readonly go: () => void;
}

export const placesOf = (places: readonly Place[]): PaletteItem[] =>
  places.map(({ kind, name, about, worksWithoutStage, go }) => ({ kind, name, worksWithoutStage, about: about || SEARCH_WORDS.view, keys: [], refusal: null, run: go }));

const textOf = (thing: Element | null | undefined): string => (thing?.textContent ?? '').replace(/\s+/gu, ' ').trim();

/** All panels, tabs and sheets of the page, and all settings in sheets, as they stand there: so none can be forgotten. */
export function placesIn(root: ParentNode, openDetails: () => void): Place[] {
  const places: Place[] = [];
  for (const panel of root.querySelectorAll<HTMLElement>('section.panel[aria-label]')) {
    if (!panel.querySelector('[role="tab"]')) places.push({ kind: 'view', name: panel.getAttribute('aria-label') ?? '', about: '', go: () => (openDetails(), show(panel)) });
  }
  for (const tab of root.querySelectorAll<HTMLElement>('[role="tab"]')) {
    places.push({ kind: 'view', name: textOf(tab), about: '', go: () => (tab.click(), show(tab)) });
  }
  for (const button of root.querySelectorAll<HTMLElement>('.twin-caption button')) {
    places.push({ kind: 'view', name: button.getAttribute('aria-label') ?? textOf(button), about: button.title, go: () => button.click() });
  }
  for (const button of root.querySelectorAll<HTMLElement>('[popovertarget]')) {
    const sheet = root.querySelector<HTMLElement>(`[popover]#${button.getAttribute('popovertarget')}`);
    if (!sheet) continue;
    const name = textOf(sheet.querySelector('h2')) || textOf(button.querySelector('.unseen') ?? button);
    const worksWithoutStage = sheet.id === 'menu';
    places.push({ kind: 'view', name, about: button.title, worksWithoutStage, go: () => button.click() });
    for (const language of sheet.querySelectorAll<HTMLElement>('[data-language]')) places.push({ kind: 'setting', name: textOf(language), about: name, worksWithoutStage, go: () => language.click() });
    for (const field of sheet.querySelectorAll<HTMLInputElement>('input[name], select[name]')) {
      const about = textOf(sheet.querySelector(`#${CSS.escape(field.getAttribute('aria-describedby') ?? '-')}`));
      places.push({ kind: 'setting', name: textOf(field.closest('label')), about: `${name}${WORDS.sign.colon}${about}`, worksWithoutStage, go: () => showField(button, field) });
    }
  }
  return places.filter(({ name }) => name !== '');
}

function show(thing: HTMLElement): void {
  thing.scrollIntoView({ block: 'nearest' });
  const inside = thing.matches('[role="tab"]') ? thing : thing.querySelector<HTMLElement>('button, input, [tabindex]');
  inside?.focus();
}

function showField(button: HTMLElement, field: HTMLElement): void {
  button.click();
  for (let fold = field.closest('details'); fold; fold = fold.parentElement?.closest('details') ?? null) fold.open = true;
  field.focus();
  field.scrollIntoView({ block: 'nearest' });
}
