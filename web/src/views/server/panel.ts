/** What one server holds, in the paper's own words. It comes when its tab is opened. */

import { html, nothing, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { commitLook, type EntryName, isSame } from '../logs/entry';
import { UNKNOWN } from '../../engine/recording/types';
import { adopt } from '../../ui/adopt-styles';
import { submitWith } from '../../ui/submit';
import recordsStyle from '../../styles/event-records.css';
import style from '../../styles/server.css';
import { downText, entryText, WORDS } from '../../i18n/format';
import { sectionText } from '../../i18n/section-text';
import { EVENT_LIST } from '../../i18n/en/event-list';
import { DEFINITIONS, EDIT, STATE, type Term } from '../../i18n/en/state';
import { definitionListeners } from './term-definition';
import { editsOf, lastOnDisk, type Typed } from './edit';
import { type Section, sectionsOf, unknownOf } from './fields';
import type { StateView } from './server-state';
import type { UiController } from '../../controller/ui-controller';

export { readState } from './server-state';

const dressed = new WeakSet<object>();

/** Gives a shadow root the looks of what is here. */
export function adoptStyles(root: ParentNode): void {
  if (dressed.has(root)) return;
  dressed.add(root);
  adopt(root, recordsStyle);
  adopt(root, style);
}

/** Opens the form that writes a disk, with the focus in it. Returns whether it is there. */
export function openEditor(root: ParentNode): boolean {
  const fold = root.querySelector<HTMLDetailsElement>('.state details.edit');
  if (!fold) return false;
  fold.open = true;
  fold.scrollIntoView({ block: 'nearest' });
  fold.querySelector('input')?.focus();
  return true;
}

export function statePanel(view: StateView, chosen: EntryName | null, ui: UiController): TemplateResult {
  const { server } = view;
  const leads = server.up && server.role === 'leader';
  const state = !server.up ? downText((unknownOf(view) & UNKNOWN.end) !== 0) : unknownOf(view) & UNKNOWN.role ? STATE.unknown : WORDS.roles[server.role];
  return html`<div class="state" @pointerover=${definitionListeners.over} @pointerout=${definitionListeners.out} @focusin=${definitionListeners.focus} @focusout=${definitionListeners.blur} @click=${definitionListeners.click} @keydown=${definitionListeners.key}>
    <p class="who"><b>S${server.id}</b> ${state}${server.paused ? `${WORDS.sign.comma}${WORDS.paused}` : nothing}
      ${leads ? html`<button type="button" class="ask" data-why-leader=${server.id}>${STATE.whyLeads}</button>` : nothing} ${unknownOf(view) & UNKNOWN.role ? nothing : questions(view)}
    </p>
    ${sectionsOf(view).map((section) => [sectionPart(section, view), section.head === STATE.heads.persistent && !ui.recording ? keyed(view.server.id, editor(view, ui)) : nothing])}
    ${entryList(view, chosen)}
    <div class="term-tip" popover="manual" aria-hidden="true"></div>
  </div>`;
}

function sectionPart({ head, fields, note }: Section, view: StateView): TemplateResult {
  const leaders = head === STATE.heads.leaders && note === '';
  return html`<h3 class="head">${head}</h3>
    ${
      fields.length > 0
        ? html`<dl class="facts">${fields.map(({ term, value }) => html`<div><dt>${termButton(term)}</dt><dd data-field=${term}>${value}</dd></div>`)}</dl>`
        : nothing
    }
    ${leaders ? followerTable(view, unknownOf(view) > 0) : nothing} ${note ? html`<p class="quiet">${note}</p>` : nothing}`;
}

/** What makes it what it is can be asked, besides why it leads. */
function questions({ server }: StateView): TemplateResult[] {
  const { ask } = EVENT_LIST;
  const asked: (readonly [asks: string, text: string])[] = [];
  if (server.up && server.role !== 'leader') asked.push(['role', ask.role[server.role]]);
  if (server.term > 0) asked.push(['term', ask.term(server.term)]);
  if (server.votedFor > 0) asked.push(['vote', ask.vote(server.id, server.votedFor)]);
  return asked.map(([asks, text]) => html`<button type="button" class="ask" data-asks=${asks} data-of=${server.id}>${text}</button> `);
}

function editor(view: StateView, ui: UiController): TemplateResult {
  const { server } = view;
  const last = lastOnDisk(view);
  const submit = (form: HTMLFormElement): void => {
    const typed = Object.fromEntries([...new FormData(form)].map(([name, value]) => [name, String(value)])) as unknown as Typed;
    const edits = ui.ended ? EDIT.ended : editsOf(view, typed);
    if (typeof edits === 'string') ui.tell(edits);
    else if (ui.tryDispatch(...edits)) {
      form.reset();
      (form.parentElement as HTMLDetailsElement).open = false;
    }
  };
  const field = (name: keyof Typed, label: string, placeholder: string, numeric: boolean): TemplateResult =>
    html`<label>${label} <input name=${name} placeholder=${placeholder} inputmode=${numeric ? 'numeric' : nothing} autocomplete="off" size="12" /></label>`;
  const vote = server.votedFor > 0 ? `S${server.votedFor}` : STATE.nobody;
  return html`<details class="edit">
    <summary>${EDIT.open}</summary>
    <form>
      <p class="quiet">${EDIT.tells}${server.up && last < server.lastIndex ? ` ${EDIT.unsaved}` : ''}</p>
      ${field('term', STATE.names.currentTerm, EDIT.stays(String(server.term)), true)}
      <label>${STATE.names.votedFor}
        <select name="vote">
          <option value="">${EDIT.stays(vote)}</option>
          <option value="0">${STATE.nobody}</option>
          ${ui.everyServer.map((_, at) => html`<option value=${at + 1}>S${at + 1}</option>`)}
        </select></label>
      ${field('keep', EDIT.upTo, EDIT.stays(String(last)), true)} ${field('behind', EDIT.behind, EDIT.behindExample, false)}
      <button type="submit" @click=${submitWith(submit)}>${EDIT.write}</button>
    </form>
  </details>`;
}

/** A term that says what it means. */
const termButton = (term: Term): TemplateResult => html`<button type="button" class="term" data-term=${term} aria-describedby=${`about-${term}`}>${STATE.names[term]}</button
  ><span id=${`about-${term}`} hidden>${DEFINITIONS[term][0]} ${sectionText(DEFINITIONS[term][1])}</span>`;

const followerTable = ({ followers }: StateView, recorded: boolean): TemplateResult => html`<table class="followers">
  <thead>
    <tr>
      <th scope="col"><span class="unseen">${STATE.server}</span></th>
      ${(['nextIndex', 'matchIndex', 'flow'] as const).map((term) => html`<th scope="col">${termButton(term)}</th>`)}
    </tr>
  </thead>
  <tbody>
    ${followers.map(
      ({ id, next, match, flow, onTheWay }) => html`<tr>
        <th scope="row">S${id}</th>
        <td>${next}</td>
        <td>${match}</td>
        <td>${recorded ? '?' : STATE.flows[flow]}${onTheWay > 0 ? html`${WORDS.sign.comma}${STATE.onTheWay(onTheWay)}` : nothing}</td>
      </tr>`,
    )}
  </tbody>
</table>`;

function entryList({ server, entries, givenTerms }: StateView, chosen: EntryName | null): TemplateResult {
  const newest = [...entries].reverse();
  const committed = newest.findIndex(({ index }) => index <= server.commitIndex);
  return html`<ol class="entries" aria-label=${STATE.entries}>
    ${newest.map((entry, at) => {
      const { index, term } = entry;
      const known = index <= server.commitIndex;
      return html`<li aria-current=${isSame(chosen, index, term) ? 'true' : nothing}>
        <span class="index">${index}</span>
        <span class=${`chip-term t${((term - 1) % 6) + 1} ${commitLook(known)}`}><b>${term}</b></span>
        <span class="what">${entry.command ?? html`<i>${entryText(entry, givenTerms)}</i>`}</span>
        ${
          server.up && known
            ? html`<button type="button" class="ask" tabindex=${at === committed ? 0 : -1} data-why-committed=${index} aria-label=${STATE.whyCommitted(index)} title=${STATE.whyCommitted(index)}>${STATE.why}</button>`
            : nothing
        }
      </li>`;
    })}
  </ol>`;
}
