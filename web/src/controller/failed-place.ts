/** The page that takes the place of one that did not load. It is in the first script, so it needs no download itself. */

import { html, type TemplateResult } from 'lit';
import { WORDS } from '../i18n/format';
import { notLoaded } from '../ui/not-loaded';
import type { FullPage, Place, Section } from './place';
import type { UiController } from './ui-controller';

function sectionOf({ features }: UiController, address: string): Section {
  const given = new URLSearchParams(address.replace(/#.*/s, ''));
  const owner = features.find(
    ({ fragment, parameters }) => (fragment && address.includes(fragment)) || parameters?.some((it) => given.has(it)),
  );
  return owner?.section ?? (given.has('scene') ? 'learn' : 'play');
}

export function failedPage(error: Error): FullPage {
  const render = (): TemplateResult =>
    html`<div class="failed-place">
      <h1>${WORDS.notLoaded.place}</h1>
      ${notLoaded(error)}
    </div>`;
  return { render };
}

/** The address stays, and so does `kept`, the typed text of its history entry. A reload then opens the place whole. */
export const failedPlace = (ui: UiController, address: string, kept = ''): Place => ({
  address,
  section: sectionOf(ui, address),
  title: () => WORDS.notLoaded.title,
  keep: () => kept,
  hasFailed: true,
});
