/** What the receiver does with a message, as the lines of the card. */

import type { LineName } from '../../catalogue/lines';
import type { EntryId, MessageContent, MessageReading, ReceiverStep, Reception, StepReason } from '../../engine-data';
import type { EventRecord } from '../../engine/types';
import { RULES } from '../../i18n/en/rules';
import { sentence } from '../../i18n/event-text';
import { serverNames, WORDS } from '../../i18n/format';
import { sectionText } from '../../i18n/section-text';
import { fieldTexts, type FieldValues } from './fields';
import { inPastTense } from './past-tense';
import { entriesText, reasonSentence } from './reason-sentence';
import { lineOfReason } from './rule-line';
import { causesFirst, decisionOf, kindOf } from './step-order';
import { CARD } from './texts/en';

export interface Line {
  /** The kind of the reason, decision or record, or else what the line is about. */
  readonly kind: string;
  readonly text: string;
  /** Values that follow the text. They may be the user's. */
  readonly values?: string;
  /** The values of a reply that the paper's reply lacks. */
  readonly additions?: string;
  /** The rule behind it, in "Raft on one page". */
  readonly rule?: LineName | undefined;
  /** The section of the paper or the dissertation, for a rule that Figure 2 lacks. */
  readonly section?: string;
}

/** At most this many changed keys are listed. */
const KEYS_MAX = 3;

/** The solver's sentence, except where a run needs a shorter or more general one. */
export function reasonText(me: number, reason: StepReason): string {
  if (reason.kind === 'term_adopted') return CARD.steps.adopts(me, reason.term, reason.own_term);
  // The solver also states each matchIndex. A disabled rule may have kept them from an earlier term.
  if (reason.kind === 'elected') return CARD.plain.leads(me, reason.term);
  if (reason.kind === 'match_stays') return CARD.steps.matchStays(reason.follower, reason.index);
  if (reason.kind === 'log_up_to_date' && reason.index + reason.own_index === 0) return CARD.steps.bothEmpty;
  return reasonSentence(me, reason);
}

/** The step before it has said that the leadership ends. */
function uncertainEntries(record: EventRecord): string {
  const [first, last] = [Number(record['uncertain_from']), (record['last'] as EntryId).index];
  return first > last ? '' : CARD.steps.mayBeLost(entriesText({ first, last }));
}

/** The source of a reason that has a line in "Raft on one page", but none in Figure 2. */
function sectionOf(kind: StepReason['kind'], message: string): string {
  if (kind === 'old_reply') return sectionText('P§5.1');
  if (message !== 'InstallSnapshot') return '';
  if (kind === 'heard_leader') return sectionText('P§7');
  return kind === 'old_request' ? sectionText('P Fig. 13') : '';
}

function isResetByVote(step: ReceiverStep): boolean {
  const decision = decisionOf(step);
  return decision?.kind === 'timer_reset' && decision.reason.because === 'granted_vote';
}

/** A step with its reason, as it holds for a server that follows all rules. */
function fullLine({ to: me, name }: MessageReading, step: ReceiverStep): Line {
  if ('reason' in step) {
    const { reason } = step;
    const section = sectionOf(reason.kind, name);
    return { kind: reason.kind, text: reasonText(me, reason), rule: lineOfReason(reason.kind, name), section };
  }
  const { text, section } = sentence(step.record);
  const kind = kindOf(step);
  if (isResetByVote(step)) return { kind, text: CARD.plain.timer(me), rule: 'timer' };
  const own: Partial<Record<string, (me: number) => string>> = {
    timer_reset: CARD.plain.timer,
    lost: step.record['why'] === 'receiver_down' ? CARD.steps.crashed : undefined,
    waits: CARD.steps.queued,
    leadership_lost: () => uncertainEntries(step.record),
  };
  return { kind, text: own[kind]?.(me) ?? text, section };
}

/** What a step does, for one whose usual reason a disabled rule may have made untrue. Empty if it does nothing. */
function plainText(me: number, step: ReceiverStep): string | undefined {
  const words = CARD.plain;
  if ('record' in step) {
    const decision = decisionOf(step);
    if (decision?.kind === 'pre_vote_granted') return words.preVotes(me, decision.candidate);
    return decision?.kind === 'pre_vote_refused' ? words.refuses(me) : undefined;
  }
  const { reason } = step;
  switch (reason.kind) {
    case 'yielded':
      return reasonSentence(me, { kind: 'stepped_down' });
    case 'heard_leader':
      return words.timer(me);
    case 'prev_matches':
      return words.accepts(me);
    case 'log_newer':
      return words.refuses(me);
    case 'removed':
      return words.deletes(entriesText(reason));
    case 'appended':
      return words.appends(reason.last - reason.first + 1);
    case 'follower_commits':
    case 'leader_commits':
      return words.commits(reason.commit);
    case 'commit_withheld':
      return words.withholds(me, reason.index);
    case 'vote_granted':
      return words.votes(me, reason.candidate);
    case 'vote_counted':
      return words.counts(reason.have, reason.needed);
    case 'log_up_to_date':
    case 'already_stored':
    case 'surplus_kept':
    case 'commit_stays':
    case 'no_majority':
      return '';
    default:
      return undefined;
  }
}

/** Up to the first difference from a server with all rules, the usual reasons hold. There the disabled rules are named. */
function stepLines(reading: MessageReading, reception: Reception, tense: (text: string) => string): Line[] {
  const { disabled } = reception;
  const [steps, withAllRules] = [causesFirst(reception.steps), causesFirst(reception.with_all_rules)];
  const differs = steps.findIndex((step, at) => JSON.stringify(step) !== JSON.stringify(withAllRules[at]));
  const first = disabled.length === 0 || differs < 0 ? steps.length : differs;
  const lines = steps.map((step, at): Line => {
    const full = fullLine(reading, step);
    // A candidate that yields keeps its vote, says the sentence. The step itself does not show whether it does.
    const plain =
      at >= first || (disabled.length > 0 && full.kind === 'yielded') ? plainText(reading.to, step) : undefined;
    return plain === undefined ? { ...full, text: tense(full.text) } : { kind: full.kind, text: tense(plain) };
  });
  const warnings = disabled.map((rule): Line => ({ kind: 'disabled', text: CARD.steps.disabled(RULES.list[rule][0]) }));
  const otherwise = withAllRules[first];
  if (otherwise)
    warnings.push({
      ...fullLine(reading, otherwise),
      kind: 'disabled',
      text: CARD.steps.otherwise(fullLine(reading, otherwise).text),
    });
  if (otherwise && first < steps.length) warnings.push({ kind: 'disabled', text: CARD.steps.instead });
  return [...lines.slice(0, first), ...warnings, ...lines.slice(first)].filter(({ text }) => text);
}

function appliedLines({ before, after }: Reception, tense: (text: string) => string): Line[] {
  if (!before || !after || after.last_applied <= before.last_applied) return [];
  const entries = entriesText({ first: before.last_applied + 1, last: after.last_applied });
  const changed = Object.entries(after.store).filter(([key, value]) => before.store[key] !== value);
  const shown = changed.slice(0, KEYS_MAX).map(([key, value]) => `${key} = ${value}`);
  const values = [...shown, ...(changed.length > KEYS_MAX ? ['…'] : [])].join(', ');
  return [
    { kind: 'applies', text: tense((values ? CARD.steps.sets : CARD.steps.applies)(entries)), values, rule: 'apply' },
  ];
}

/** These are the same as in the request, or mean nothing outside it. */
const ECHOED = ['round', 'context', 'clientId', 'sequenceNum'];

function briefFields(message: MessageContent): { values: string; additions: string } {
  const isEmpty = (name: string): boolean => message.to === 0 && message.fields[name] === null;
  const brief = (values: FieldValues): string => {
    const shown = Object.entries(values).filter(([name]) => !ECHOED.includes(name) && !isEmpty(name));
    return shown.map((field) => field.join(' ')).join(', ');
  };
  const { fields, additions } = fieldTexts(message, true);
  return { values: brief(fields), additions: brief(additions) };
}

/** These lines have no tense: in the past, a crash may have come between the decision and the save. */
function sendLines({ from }: MessageReading, { sends, saves_first }: Reception): Line[] {
  const lines: Line[] = [];
  const receivers = new Map<string, Set<number>>();
  for (const sent of sends) {
    if (sent.to === 0) {
      if (!lines.some(({ kind }) => kind === 'answer'))
        lines.push({ kind: 'answer', text: CARD.steps.answers, ...briefFields(sent) });
    } else if (sent.to === from && sent.name.endsWith(' reply')) {
      lines.push({
        kind: 'reply',
        text: saves_first ? CARD.steps.replyAfterSave : CARD.steps.reply,
        ...briefFields(sent),
      });
    } else receivers.set(sent.name, (receivers.get(sent.name) ?? new Set<number>()).add(sent.to));
  }
  return [
    ...lines,
    ...[...receivers].map(([name, to]): Line => ({ kind: 'sends', text: CARD.steps.sends(name, serverNames(to)) })),
  ];
}

/** The reason for a reception without any step. The service around raft-core records none. */
function idleText({ name, from, to: me, status, fields }: MessageReading, { before, sends }: Reception): string {
  if (!before) return CARD.steps.outdated;
  if (!before.up) return CARD.steps.crashed(me);
  const isHeldUp = before.paused || before.step_ms > 0 || before.backlog > 0;
  if (from === 0 && status === 'in_flight' && isHeldUp) return CARD.steps.queued(me);
  if (from === 0 && before.role !== 'leader' && sends.length > 0) return CARD.steps.notLeader(me);
  if (sends.length > 0) return '';
  const term = Number(fields['term']);
  if (term < before.current_term) return CARD.steps.oldTerm(me, term, before.current_term);
  const isSnapshotReply = name === 'InstallSnapshot reply' && before.role === 'leader';
  return isSnapshotReply ? CARD.steps.snapshotProgress(me, from) : CARD.steps.idle(me);
}

/** In the past tense for a message that has ended. */
export function decisionLines(reading: MessageReading): Line[] {
  const { reception, status, end } = reading;
  if (!reception)
    return status === 'lost'
      ? [{ kind: 'lost', text: end ? inPastTense(sentence(end).text) : CARD.steps.lostRequest }]
      : [];
  const tense = status === 'delivered' ? inPastTense : (text: string): string => text;
  const steps = stepLines(reading, reception, tense);
  const idle = reception.steps.length === 0 ? idleText(reading, reception) : '';
  // A snapshot replaces the state instead of applying entries.
  const applied = reading.name === 'InstallSnapshot' ? [] : appliedLines(reception, tense);
  return [
    ...(idle ? [{ kind: 'idle', text: tense(idle) }] : []),
    ...steps,
    ...applied,
    ...sendLines(reading, reception),
  ];
}

/** A line as plain text, for a screen reader. */
export function lineText({ text, values, additions }: Line): string {
  const parts = [text, values && `${values}.`, additions && `${CARD.additions}${WORDS.sign.gap}${additions}.`];
  return parts.filter(Boolean).join(WORDS.sign.gap);
}
