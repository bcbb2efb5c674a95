import { html, nothing, type TemplateResult } from 'lit';
import { changedSize, ON_BY_DEFAULT, type Options, type Size, sizeIn, SIZES } from '../engine/raft-options';
import { ACTION_NAMES } from '../i18n/en/actions';
import { RULES } from '../i18n/en/rules';
import { RULE_GROUPS } from '../engine/rules';
import { SWITCHES } from '../i18n/en/setup';
import { WORDS } from '../i18n/format';
import { sectionText } from '../i18n/section-text';
import { FEATURES } from '../i18n/en/features';
import { OFF_BY_DEFAULT } from './setup-button';

/** A switch for each rule that a run may have or lack, with what it does, and, folded away, one for each that Raft rests on. */
export function ruleSwitches(options: Options, change: (options: Options) => void): TemplateResult {
  const words = SWITCHES;
  const extension = (option: (typeof OFF_BY_DEFAULT)[number]): TemplateResult => {
    const { tells, section } = words.list[option];
    const name = WORDS.rules.names[option];
    const barred = option === 'lease_reads' && options.check_quorum !== true;
    // A lease without what it rests on is no run.
    const besides = (on: boolean): Options => (option === 'check_quorum' && !on ? { lease_reads: false } : {});
    const warning = option === 'pre_vote' && options.pre_vote && !options.check_quorum ? checkQuorumNote(options, words.preVoteAlone, true) : option === 'lease_reads' ? checkQuorumNote(options, words.leaseNeeds) : nothing;
    return toggle(option, name, options[option] === true, html`${tells}`, section, (on) => change({ [option]: on, ...besides(on) }), barred, warning);
  };
  const isTimeout = ({ option }: Size): boolean => option.startsWith('election_timeout');
  return html`${SIZES.filter(isTimeout).map((one) => size(one, options, change))}
    ${(['check_quorum', 'pre_vote'] as const).map(extension)}
    <details class="fold" data-part="more-options"><summary>${words.more}</summary>
    ${(['lease_reads', 'eager_commit'] as const).map(extension)}
    ${ON_BY_DEFAULT.map((option) => {
      const { name, tells, section } = FEATURES.switches[option];
      return toggle(option, name, options[option] ?? true, html`${tells}`, section, (on) => change({ [option]: on }));
    })}
    <label>
      ${words.snapshots[0]}
      <input
        type="number"
        name="snapshot_every"
        min="0"
        max="1000000"
        step="1"
        aria-describedby="about-snapshot_every"
        .value=${String(options.snapshot_every ?? 0)}
        @change=${(event: Event) => change({ snapshot_every: (event.target as HTMLInputElement).valueAsNumber })}
      />
      ${words.snapshots[1]}
    </label>
    <p id="about-snapshot_every">${words.snapshotsTell} <span class="section">${sectionText(words.snapshotsSection)}</span></p>
    ${SIZES.filter((one) => !isTimeout(one)).map((one) => size(one, options, change))}
    </details>
    <details class="fold" data-part="required-rules"><summary>${words.must}${options.rules_off?.length ? html`<span class="broken">${WORDS.rules.off(options.rules_off.length)}</span>` : nothing}</summary>
    <p>${words.mustTell}</p>
    <button type="button" class="hunt-button" data-action="hunt">${ACTION_NAMES.hunt}</button>
    ${RULE_GROUPS.map((group) => {
      const off = new Set(options.rules_off);
      const broken = group.rules.filter(([name]) => off.has(name)).length;
      return html`<details>
        <summary>
          ${RULES.groups[group.group]} <span class="quiet">${group.rules.length}</span>${broken > 0 ? html`<span class="broken">${WORDS.rules.off(broken)}</span>` : nothing}
        </summary>
        ${group.rules.map(([name, section]) => {
          const [says, without] = RULES.list[name];
          return toggle(name, says, !off.has(name), html`${words.without(without)}`, section, (on) => {
            if (on) off.delete(name);
            else off.add(name);
            change({ rules_off: [...off] });
          });
        })}
      </details>`;
    })}
    </details>`;
}

/** Visible while CheckQuorum is off. It keeps its space, so that the switches below it do not move. */
function checkQuorumNote({ check_quorum }: Options, text: string, urgent = false): TemplateResult {
  return html`${WORDS.sign.gap}<span class=${check_quorum ? 'resolved' : urgent ? 'option-warning' : ''}>${text}</span>`;
}

/** A field for a number. What cannot be is said by the browser, and the field shows what holds. */
function size(one: Size, options: Options, change: (options: Options) => void): TemplateResult {
  const { option, unit, parts, min, max } = one;
  const { name, tells, section } = FEATURES.sizes[option];
  const shown = String(sizeIn(options, one) / parts);
  return html`<label>
      ${name}
      <input
        type="number"
        name=${option}
        min=${min / parts}
        max=${max / parts}
        step="any"
        aria-describedby=${`about-${option}`}
        .value=${shown}
        @change=${(event: Event) => {
          const field = event.target as HTMLInputElement;
          const changed = field.reportValidity() ? changedSize(options, one, Math.round(field.valueAsNumber * parts)) : null;
          field.value = shown;
          if (changed) change(changed);
        }}
      />
      ${unit === 'bytes' ? FEATURES.sizes.bytes : unit}
    </label>
    <p id=${`about-${option}`}>${tells} ${section ? html`<span class="section">${sectionText(section)}</span>` : nothing}</p>`;
}

function toggle(
  name: string,
  label: string,
  on: boolean,
  tells: TemplateResult,
  section: string,
  change: (on: boolean) => void,
  barred = false,
  note: unknown = nothing,
): TemplateResult {
  return html`<label class=${barred ? 'barred' : ''}>
      <input
        type="checkbox"
        name=${name}
        aria-describedby=${`about-${name}`}
        aria-disabled=${barred ? 'true' : 'false'}
        .checked=${on}
        @click=${(event: Event) => (barred ? event.preventDefault() : undefined)}
        @change=${(event: Event) => change((event.target as HTMLInputElement).checked)}
      />${label}
    </label>
    <p id=${`about-${name}`}>${tells} <span class="section">${sectionText(section)}</span>${note}</p>`;
}
