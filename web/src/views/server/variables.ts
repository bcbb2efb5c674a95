/** The selected server's variables of Figure 2, in a line below the table of logs. */

import { html, type TemplateResult } from 'lit';
import type { UiController } from '../../controller/ui-controller';
import { STATE, type Term } from '../../i18n/en/state';
import styles from '../../styles/variables.css';
import { adopt } from '../../ui/adopt-styles';
import { sectionsOf } from './fields';
import { readState, type StateView } from './server-state';

/** The table has the log. */
const SHOWN: readonly Term[] = ['currentTerm', 'votedFor', 'commitIndex', 'lastApplied'];
/** For more followers, only the lowest and the highest value fit. */
const LISTED_MAX = 8;

type Variable = readonly [name: Term, value: string];

function ofFollowers({ followers }: StateView, which: 'next' | 'match'): string {
  if (followers.length <= LISTED_MAX)
    return followers.map((follower) => `S${follower.id}:${follower[which]}`).join(' ');
  const values = followers.map((follower) => follower[which]);
  return [...new Set([Math.min(...values), Math.max(...values)])].join('–');
}

/** A crashed server has only what is on its disk, and only a leader has the two lists. */
export function variablesOf(view: StateView): Variable[] {
  const fields = sectionsOf(view).flatMap((section) => section.fields.filter(({ term }) => SHOWN.includes(term)));
  const variables = fields.map(({ term, value }): Variable => [term, value === STATE.unknown ? '?' : value]);
  if (view.followers.length === 0) return variables;
  return [...variables, ['nextIndex', ofFollowers(view, 'next')], ['matchIndex', ofFollowers(view, 'match')]];
}

export function variablesLine(ui: UiController): TemplateResult | undefined {
  const [server] = ui.targets;
  if (!server) return undefined;
  adopt(ui.renderRoot, styles);
  const variables = variablesOf(ui.withEngine((run) => readState(run, server, ui.serverCount, false)));
  return html`<div class="variables"><b>S${server.id}</b>${variables.map(([name, value]) => html` <span data-variable=${name}>${STATE.names[name]} <b>${value}</b></span>`)}</div>`;
}
