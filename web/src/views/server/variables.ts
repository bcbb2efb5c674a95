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
/** For more followers, neighbours with the same value are listed together. */
const SINGLE_MAX = 4;
/** For more items, only the lowest and the highest value fit. */
const LISTED_MAX = 8;

type Variable = readonly [name: Term, value: string];

const range = (low: number, high: number): string => (low === high ? `${low}` : `${low}–${high}`);

/** Such as "S1:4 S3:2", "S1–3:4 S5–9:2" or "2–4". */
function ofFollowers({ followers }: StateView, which: 'next' | 'match'): string {
  const items: { first: number; last: number; value: number }[] = [];
  for (const { id, [which]: value } of followers) {
    const before = items.at(-1);
    if (followers.length > SINGLE_MAX && before?.last === id - 1 && before.value === value) before.last = id;
    else items.push({ first: id, last: id, value });
  }
  if (items.length <= LISTED_MAX)
    return items.map(({ first, last, value }) => `S${range(first, last)}:${value}`).join(' ');
  const values = followers.map((follower) => follower[which]);
  return range(Math.min(...values), Math.max(...values));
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
