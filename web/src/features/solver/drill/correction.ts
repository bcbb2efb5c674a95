/** The verdict on a response: what was wrong, and the rules of Figure 2 that decide it, with their values. */

import { html, nothing, type TemplateResult } from 'lit';
import { type LineName, LINES } from '../../../catalogue/lines';
import type { DrillPart, DrillRound, StepReason } from '../../../engine-data';
import { WORDS } from '../../../i18n/format';
import { reasonSentence } from '../../../views/message/reason-sentence';
import { lineOfReason } from '../../../views/message/rule-line';
import { linkToLine, spokenLines } from '../../../views/page/line-links';
import { DRILL } from '../texts/en';
import { formCard } from './form';
import { lineOfPart } from './marking';
import { afterCard, answeredScene, sceneCards } from './picture';
import { differingParts, type Draft, requestOf } from './response';

/** The part of a response that each line decides. No round asks about the timer. */
const PARTS: Partial<Record<LineName, DrillPart>> = {
  'higher-term': 'term',
  follow: 'role',
  'old-candidate': 'ok',
  'one-vote': 'ok',
  'up-to-date': 'ok',
  'old-leader': 'ok',
  consistency: 'ok',
  conflict: 'log',
  store: 'log',
  'follower-commit': 'commit',
};

interface Reason {
  readonly line: LineName;
  readonly part: DrillPart;
  readonly text: string;
}

/** raft-core gives no reason for a value that stays. */
function whyUnchanged(round: DrillRound, part: DrillPart): Reason {
  const { term, commit } = round.played.before;
  const line = lineOfPart(round, part);
  if (part === 'term') return { line, part, text: DRILL.stays.term(requestOf(round).term, term) };
  if (part === 'role') return { line, part, text: DRILL.stays.role(term) };
  return { line, part, text: round.right.ok ? DRILL.stays.commit(commit) : DRILL.stays.refused };
}

function reasonsOf(round: DrillRound, wrong: readonly DrillPart[]): Reason[] {
  const { played } = round;
  const reasons = played.reasons.flatMap((reason: StepReason): Reason[] => {
    const line = lineOfReason(reason.kind, requestOf(round).kind === 'request_vote' ? 'RequestVote' : 'AppendEntries');
    const part = reason.kind === 'stepped_down' ? 'role' : line && PARTS[line];
    return line && part ? [{ line, part, text: reasonSentence(played.step.server, reason) }] : [];
  });
  const unexplained = wrong.filter((part) => !reasons.some((reason) => reason.part === part));
  return [...reasons, ...unexplained.map((part) => whyUnchanged(round, part))];
}

/** Where Figure 2 states a line. Two lines share rule 2 of RequestVote, so those also have their names. */
function sourceOf(line: LineName, request: string): string {
  const { number, group } = LINES[line];
  if (number === undefined) return DRILL.sources[group === 'candidates' ? group : 'all'];
  const isShared = group === 'request-vote' && number === 2;
  return DRILL.rule(request, number) + (isShared ? ` · ${spokenLines().lines[line].name}` : '');
}

const placeOf = ({ line }: Reason): number => LINES[line].number ?? 0;

function rules(round: DrillRound, wrong: readonly DrillPart[]): TemplateResult[] {
  const all = reasonsOf(round, wrong);
  const missed = all.filter(({ part }) => wrong.includes(part)).map(({ line }) => line);
  // After a mistake, the other rules would push its reason off a phone's screen.
  const reasons = all.filter(({ line }) => wrong.length === 0 || missed.includes(line));
  reasons.sort((a, b) => placeOf(a) - placeOf(b));
  const name = DRILL.requests[requestOf(round).kind];
  return [...new Set(reasons.map(({ line }) => line))].map((line) => {
    const its = reasons.filter((reason) => reason.line === line);
    return html`<li ?data-missed=${wrong.length > 0}>
      <b>${linkToLine(line, sourceOf(line, name))}</b>
      ${[...new Set(its.map(({ text }) => text))].join(WORDS.sign.gap)}
    </li>`;
  });
}

const logText = (log: readonly number[]): string => `[${log.map((term) => term || '_').join('\u00a0')}]`;

function difference(round: DrillRound, given: Draft, part: DrillPart): string {
  const { right } = round;
  if (part === 'ok') return DRILL.must[right.ok ? 'accept' : 'refuse'][requestOf(round).kind];
  if (part === 'role') return DRILL.differs.role(WORDS.roles[right.role], WORDS.roles[given.role]);
  if (part === 'log') return DRILL.differs.log(logText(right.log), logText(given.log));
  return DRILL.differs[part](right[part], given[part]);
}

function correctionCard(round: DrillRound, given: Draft, story: unknown): TemplateResult {
  const wrong = differingParts(round, given);
  const isRight = wrong.length === 0;
  const differences = wrong.map((part) => difference(round, given, part)).join(WORDS.sign.gap);
  return html`<section class="drill-card drill-correction" data-right=${isRight}>
    ${isRight ? nothing : html`<p class="drill-verdict">${differences}</p>`}
    <ul>${rules(round, wrong)}</ul>
    ${story}
  </section>`;
}

/** `story` is the link to what the mistake breaks. */
export function correctedRound(round: DrillRound, given: Draft, story: unknown): TemplateResult {
  return html`<div class="drill-scene">${sceneCards(round, answeredScene(round))}</div>
    ${formCard({ round, draft: given })} ${correctionCard(round, given, story)} ${afterCard(round)}`;
}
