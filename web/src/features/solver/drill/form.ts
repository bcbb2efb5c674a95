/** The controls of a response. Until it is checked, they depend on the state and the request alone. */

import { html, nothing, type TemplateResult } from 'lit';
import type { DrillPart, DrillRound } from '../../../engine-data';
import { WORDS } from '../../../i18n/format';
import { DRILL } from '../texts/en';
import type { LogCell } from '../../../views/parts/log-cell';
import { logCells, senderOf } from '../log-cells';
import { INDEXES, logLine, row, sceneCards, type Take } from './picture';
import { differingParts, type Draft, requestOf, withEntry } from './response';

export interface Form {
  readonly round: DrillRound;
  readonly draft: Draft;
  /** Without it, the form is locked. */
  readonly change?: (change: Partial<Draft>) => void;
}

/** Only a locked form may tell. */
const isWrong = ({ round, draft, change }: Form, part: DrillPart): boolean =>
  !change && differingParts(round, draft).includes(part);

function choice<Part extends DrillPart>(form: Form, part: Part, value: Draft[Part], label: unknown): TemplateResult {
  return html`<button type="button" data-choice="${part}=${value}" aria-pressed=${form.draft[part] === value} ?data-wrong=${isWrong(form, part)} @click=${() => form.change?.({ [part]: value })}>${label}</button>`;
}

const line = (label: string, choices: unknown): TemplateResult =>
  html`<div class="drill-line" role="group" aria-label=${label}><span>${label}</span>${choices}</div>`;

/** A tap deletes an entry. In an empty place, it stores the request's entry, or else restores the old one. */
function place(form: Form, index: number): LogCell {
  const { round, draft } = form;
  const request = requestOf(round);
  const isCarried = request.kind === 'append_entries' && index > request.prev_log_index;
  const offered = (isCarried && senderOf(request).log?.[index - 1]) || round.played.before.log[index - 1];
  if (!offered) return { kind: 'vacant' };
  const set = (term: number) => (): void => form.change?.({ log: withEntry(draft.log, index, term) });
  const stored = logCells(draft, [])[index - 1];
  const term = stored?.entry.state.term;
  if (!term) return { kind: 'vacant', button: { label: DRILL.take(index, offered), press: set(offered) } };
  return { ...stored, button: { label: DRILL.remove(index, term), press: set(0) } };
}

function logAndCommit(form: Form): TemplateResult {
  const { draft, round } = form;
  const differs = (index: number): boolean => (draft.log[index - 1] || 0) !== (round.right.log[index - 1] ?? 0);
  const cells = INDEXES.map((index) => ({ ...place(form, index), isBlamed: isWrong(form, 'log') && differs(index) }));
  return html`<div role="group" aria-label=${DRILL.newLog}>
      ${form.change && html`<p class="drill-hint">${DRILL.howToEdit}</p>`}
      ${logLine({ key: 'draft', name: html`<small>${DRILL.newLog}</small>`, cells })}
    </div>
    <div role="group" aria-label=${DRILL.newCommit}>
      <p class="drill-hint">${DRILL.newCommit}</p>
      ${row('commit', (index) => choice(form, 'commit', index, index))}
    </div>`;
}

export function formCard(form: Form): TemplateResult {
  const { before } = form.round.played;
  const { kind, term } = requestOf(form.round);
  const terms = [...new Set([before.term, before.term + 1, term])].sort((a, b) => a - b);
  const roles = [before.role, 'follower' as const].map((role) => choice(form, 'role', role, WORDS.roles[role]));
  return html`<fieldset class="drill-card drill-form" ?disabled=${!form.change} aria-label=${DRILL.response}>
    ${line(DRILL.reply, [choice(form, 'ok', true, DRILL.accept[kind]), choice(form, 'ok', false, DRILL.refuse[kind])])}
    ${line(
      DRILL.newTerm,
      terms.map((value) => choice(form, 'term', value, value)),
    )}
    ${before.role === 'follower' ? nothing : line(DRILL.newRole, roles)}
    ${kind === 'append_entries' ? logAndCommit(form) : nothing}
  </fieldset>`;
}

export function askedRound(form: Form): TemplateResult {
  const { round, draft } = form;
  const copy: Take = (index, term) => form.change?.({ log: withEntry(draft.log, index, term) });
  const take = requestOf(round).kind === 'append_entries' ? copy : undefined;
  return html`<div class="drill-scene drill-asked">${sceneCards(round, { cluster: [], take })}</div>
    ${formCard(form)}`;
}
