/** The tree of branches, to name them, go to them and compare two. */

import { html, nothing, type TemplateResult } from 'lit';
import type { UiController } from '../../controller/ui-controller';
import { branchName } from '../../engine/argument-checks';
import type { Branch } from '../../engine/types';
import { branchText } from '../../i18n/branch-text';
import { BRANCHES } from '../../i18n/en/branches';
import { PAST } from '../../i18n/en/timeline';
import styles from '../../styles/branches.css';
import { adopt } from '../../ui/adopt-styles';
import { Compare } from './compare';
import type { TimelineState } from './timeline-layout';

/** The branches that forked off from one, or the first; each with its own below it. */
function tree(view: TimelineState, ui: UiController, under: number | null): TemplateResult | typeof nothing {
  const forked = view.branches.filter(({ parent }) => parent === under);
  if (forked.length === 0) return nothing;
  return html`<ul>
    ${forked.map((branch) => html`<li aria-current=${branch.branch === view.present ? 'true' : nothing}>${named(branch, view, ui)} ${tree(view, ui, branch.branch)}</li>`)}
  </ul>`;
}

/** One branch: what it is called, the way there, and what of it was lived. */
function named(
  { branch, name: called, parent, forked_at, lived }: Branch,
  { branches, present }: TimelineState,
  ui: UiController,
): TemplateResult {
  const words = BRANCHES;
  const name = branchText(called);
  const from =
    parent === null ? words.first : words.from(branchText(branches[parent]?.name ?? ''), forked_at?.time_us ?? 0);
  const rename = (event: Event): void => {
    const field = event.target as HTMLInputElement;
    const wanted = field.value;
    field.value = name;
    ui.attempt(() => ui.withEngine((simulation) => simulation.renameBranch(branch, branchName(wanted))));
  };
  return html`<div class="branch">
    <input type="text" maxlength="64" autocomplete="off" spellcheck="false" aria-label=${words.name(name)} .value=${name} @change=${rename} />
    ${
      branch === present
        ? html`<b>${words.here}</b>`
        : html`<button type="button" data-branch=${branch} aria-label=${words.goTo(name)} @click=${() => ui.attempt(() => ui.paused().switchBranch(branch))}>${words.go}</button>`
    }
    <p class="quiet">${from} · ${words.lived(lived.time_us)}</p>
  </div>`;
}

export class BranchList {
  private readonly compare: Compare;

  constructor(private readonly ui: UiController) {
    this.compare = new Compare(ui);
    adopt(ui.renderRoot, styles);
  }

  render(view: TimelineState): TemplateResult {
    return html`<div class="branches">
      <h2 class="head">${PAST.branches.head}</h2>
      <p class="quiet">${PAST.branches.about}</p>
      ${tree(view, this.ui, null)} ${this.compare.render(view.branches, view.present)}
    </div>`;
  }
}
