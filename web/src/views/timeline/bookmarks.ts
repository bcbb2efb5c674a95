/** The list of moments with a name. */

import { html, nothing, type TemplateResult } from 'lit';
import { branchName } from '../../engine/argument-checks';
import type { Bookmark } from '../../engine/bookmarks';
import { PAGE_MENUS } from '../../i18n/en/page-menus';
import { refuse } from '../../engine/refusal';
import { actionButton } from '../../commands/action-buttons';
import { branchText } from '../../i18n/branch-text';
import type { TimelineState } from './timeline-layout';
import type { UiController } from '../../controller/ui-controller';

const NAME_LENGTH_MAX = 64;

/** A name as it was written, on one line. Throws a RangeError when nothing was, or something that does not show as what it is. */
export function bookmarkName(written: string): string {
  const name = [...written.replace(/\s+/gu, ' ').trim()].slice(0, NAME_LENGTH_MAX).join('');
  if (name === '') throw refuse(RangeError, PAGE_MENUS.bookmarks.noName);
  return branchName(name);
}

/** All bookmarks, to be gone to, named otherwise or removed. */
export function bookmarkList(ui: UiController, { branches }: TimelineState): TemplateResult {
  const words = PAGE_MENUS.bookmarks;
  const here = ui.bookmark('here');
  const rename = (bookmark: Bookmark, event: Event): void => {
    const field = event.target as HTMLInputElement;
    const wanted = field.value;
    field.value = bookmark.name;
    ui.attempt(() => ui.bookmarks.put({ ...bookmark, name: bookmarkName(wanted) }));
  };
  const remove = (bookmark: Bookmark, event: Event): void => {
    // The button that was pressed goes; the focus stays in the sheet.
    (event.currentTarget as HTMLElement).closest('.bookmarks')?.querySelector('button')?.focus();
    ui.attempt(() => ui.bookmarks.remove(bookmark));
  };
  return html`<div id="bookmarks" class="bookmarks" role="group" aria-labelledby="bookmarks-head">
    <b id="bookmarks-head">${words.head}</b>
    <p class="quiet">${words.about}</p>
    <div class="bookmarks-bar">
      ${actionButton(ui, 'bookmark', '', words.mark)}
      ${actionButton(ui, 'previous-bookmark', '', html`<span aria-hidden="true">‹</span> ${words.previous}`)}
      ${actionButton(ui, 'next-bookmark', '', html`${words.next} <span aria-hidden="true">›</span>`)}
    </div>
    <ul>
      ${ui.bookmarked.map(
        (bookmark) => html`<li aria-current=${bookmark === here ? 'true' : nothing}>
          <input
            type="text"
            maxlength=${NAME_LENGTH_MAX}
            autocomplete="off"
            spellcheck="false"
            aria-label=${words.name(bookmark.name)}
            .value=${bookmark.name}
            @change=${(event: Event) => rename(bookmark, event)}
          />
          ${
            bookmark === here
              ? html`<b>${words.here}</b>`
              : html`<button type="button" data-part="visit" aria-label=${words.goTo(bookmark.name)} @click=${() => ui.attempt(() => ui.visit(bookmark))}>${words.go}</button>`
          }
          <button type="button" data-part="remove" aria-label=${words.removeIt(bookmark.name)} title=${words.remove} @click=${(event: Event) => remove(bookmark, event)}>×</button>
          <p class="quiet">${words.at(bookmark.timeUs, branchText(branches[bookmark.branch]?.name ?? ''))}</p>
        </li>`,
      )}
    </ul>
  </div>`;
}
