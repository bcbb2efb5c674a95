/** The tabs "Interface" and "Rules". Their style sheet is features/workshop/styles/workshop-reference.css. */

import { html, nothing, type TemplateResult } from 'lit';
import type { Language } from '../../programs/interpreters/types';
import { sectionText } from '../../i18n/section-text';
import { CALLS, entriesOf, FIELDS, HANDLERS, type MessageFields, MESSAGES } from '../../views/editor/interface-items';
import { codeIn } from './reference-code';
import { FUNCTIONS, RULES } from './reference-items';
import { richText } from './reference-text';
import { INTERFACE, type RuleId } from './texts/en/interface';

interface Item {
  readonly code: string;
  readonly text: string;
  readonly from: number;
}

/** Marks what the current stage adds, and what only a later stage needs. */
function badge(from: number, stage: number): TemplateResult | typeof nothing {
  if (from > stage) return html` <small>${INTERFACE.fromStage(from)}</small>`;
  return from === stage && stage > 1 ? html` <small class="is-new">${INTERFACE.isNew}</small>` : nothing;
}

function members(): Record<'fields' | 'handlers' | 'calls' | 'functions', Item[]> {
  return {
    fields: entriesOf(FIELDS).map(([name, from]) => ({ code: `this.${name}`, text: INTERFACE.fields[name], from })),
    handlers: entriesOf(HANDLERS).map(([name, [from, parameters]]) => ({
      code: `${name}(${parameters})`,
      text: INTERFACE.handlers[name],
      from,
    })),
    calls: entriesOf(CALLS).map(([name, [from, parameters]]) => ({
      code: `this.${name}(${parameters})`,
      text: INTERFACE.calls[name],
      from,
    })),
    functions: entriesOf(FUNCTIONS).map(([name, code]) => ({ code, text: INTERFACE.functions[name], from: 1 })),
  };
}

const messageItems = (owner: 'request' | 'reply', fields: MessageFields): Item[] =>
  entriesOf(fields).map(([name, from]) => ({ code: `${owner}.${name}`, text: INTERFACE.messageFields[name], from }));

export function interfaceTab(language: Language, stage: number): TemplateResult {
  const row = ({ code, text, from }: Item): TemplateResult =>
    html`<div class=${from > stage ? 'is-later' : ''}>
      <dt><code>${codeIn(language, code)}</code>${badge(from, stage)}</dt>
      <dd>${richText(text, language)}</dd>
    </div>`;
  const list = (items: readonly Item[]): TemplateResult => html`<dl>${items.map(row)}</dl>`;
  return html`<div class="workshop-reference">
    <p>${richText(INTERFACE.intro, language)}</p>
    ${entriesOf(members()).map(([group, items]) => html`<h3>${INTERFACE.headings[group]}</h3>${list(items)}`)}
    <h3>${INTERFACE.headings.messages}</h3>
    <p>${richText(INTERFACE.messagesIntro, language)}</p>
    ${entriesOf(MESSAGES).map(
      ([type, { request, reply }]) =>
        html`<h4>${type}</h4>${list([...messageItems('request', request), ...messageItems('reply', reply)])}`,
    )}
  </div>`;
}

/** The item of the rule `marked` has `aria-current`. */
export function rulesTab(language: Language, stage: number, marked?: RuleId | null): TemplateResult {
  const rules = entriesOf(RULES).map(([id, [group, from, section]]) => ({ id, group, from, section }));
  const row = ({ id, from, section }: (typeof rules)[number]): TemplateResult =>
    html`<li data-rule=${id} class=${from > stage ? 'is-later' : ''} aria-current=${id === marked ? 'true' : nothing}>
      ${richText(INTERFACE.rules[id], language)} <small>${sectionText(section)}</small>${badge(from, stage)}
    </li>`;
  const groups = [...new Set(rules.map(({ group }) => group))];
  return html`<div class="workshop-reference">
    <p>${INTERFACE.rulesIntro}</p>
    ${groups.map(
      (group) =>
        html`<h3>${INTERFACE.ruleGroups[group]}</h3><ul>${rules.filter((rule) => rule.group === group).map(row)}</ul>`,
    )}
  </div>`;
}
