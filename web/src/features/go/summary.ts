/** The verdict above the stage: what failed, or what was tested and what was not. */

import { html, nothing, type TemplateResult } from 'lit';
import type { UiController } from '../../controller/ui-controller';
import type { StreamedRun } from '../../programs/hosted/streamed-run';
import { HOSTED } from '../../i18n/en/hosted';
import { WORDS } from '../../i18n/format';
import { riskLine } from '../../views/recording/risk';
import type { Verdicts } from '../../views/recording/verdicts';
import type { BugSearch } from './bug-search';
import type { CodeLine, CodeMoment, Place } from './code-lines';
import type { Compiled } from './compiled';
import { problemOf } from './engine/protocol';
import type { SavedRun } from './engine/saved-run';
import { doubtsFormat } from './engine/trial-result';
import { problemCard } from './panel';
import { doubtText, explain, STATE_METHOD } from './problem-text';
import { OWN } from './texts/en';

export interface Shown {
  /** The run so far, for a link or a file. */
  readonly saved: () => SavedRun;
  readonly ui: UiController;
  readonly run: StreamedRun;
  readonly compiled: Compiled;
  /** The cause and the failure of the run, with their lines. */
  moments(): readonly CodeMoment[];
  goTo(place: Place): void;
}

export function summary(shown: Shown, verdicts: Verdicts, harm: unknown): TemplateResult {
  const { ui, run, compiled } = shown;
  const problem = run.problem && problemOf(run.problem);
  const isViolated = verdicts.violations.length > 0;
  if (!isViolated && !problem) return html`${noFailure(compiled)}${gaps(ui, compiled)}`;
  // A state that makes no sense is an expected result of a violation.
  const card =
    problem &&
    (isViolated && problem.kind === 'doubt'
      ? html`<p>${HOSTED.refusals.ended}</p>`
      : problemCard(ui, explain(problem)));
  const [moment] = shown.moments();
  const { saves, restoresVote } = compiled.trial.abilities;
  const lostVote = saves && !restoresVote ? html`<p>${OWN.notes.lostVote}</p>` : nothing;
  const line =
    moment?.lines[0] &&
    html`<p class="own-line">${serverText(moment.server)}${WORDS.sign.colon}${lineText(moment.lines[0], shown.goTo)}</p>`;
  // The harm was searched from the first branch.
  const finding = html`<div class="own-finding">${verdicts.summary()}${run.branch === 0 ? harm : nothing}</div>`;
  return html`${isViolated ? finding : nothing}${card}${isViolated ? nothing : riskLine(ui, run.problem?.risk)}${line}${lostVote}`;
}

export const serverText = (server: number): string => OWN.lines.server(server, server - 1);

/** Such as "votedFor was cleared by raft.go:756, in becomeLeader". Each place leads to its line. */
export function lineText({ role, places }: CodeLine, goTo: (place: Place) => void): TemplateResult {
  const link = (place: Place, i: number): TemplateResult =>
    html`${i > 0 ? OWN.lines.calledFrom : OWN.lines.roles[role]}<button type="button" class="to-line" @click=${() => goTo(place)}>${place.file}:${place.line}</button>${OWN.lines.within(place.function)}`;
  return html`${places.map(link)}`;
}

export function searchStatus(search: BugSearch): TemplateResult {
  const words = OWN.search;
  const { tried, cases, shortening, minutesLeft } = search;
  const trying = typeof cases[0] === 'number' ? words.tried(tried, cases.length) : words.seeds(tried, cases.length);
  const text = shortening ? words.shortening : trying + (minutesLeft ? ` · ${words.left(minutesLeft)}` : '');
  return html`<p class="own-search recording-row">${text}<progress class="grow" aria-label=${words.start} value=${shortening ? nothing : tried / cases.length}></progress></p>`;
}

/** Only a search in which commands were committed earns a green verdict. */
function noFailure(compiled: Compiled): TemplateResult {
  const { passed, stillFails, settings, trial } = compiled;
  const words = OWN.verdict;
  const show = (headline: string, text: string, look = ''): TemplateResult =>
    html`<div class="recording-verdict" role="status"><h2 class=${look}>${headline}</h2><p class="quiet">${text}</p></div>`;
  if (!passed) {
    if (stillFails === undefined) return show(words.untested, words.untestedAdvice);
    return stillFails ? show(words.stillFails, words.stillFailsAdvice, 'bad') : show(words.fixed, words.fixedAdvice);
  }
  const { elections, committed, restarts, snapshots } = passed.coverage;
  const counts = committed > 0 ? words.coverage(elections, committed, restarts, snapshots) : words.elections(elections);
  const isGood = committed > 0 && compiled.doubted.length === 0 && settings === trial.settings;
  return show(passedText(compiled, passed), counts + WORDS.sign.gap + words.noProof, isGood ? 'good' : '');
}

export function passedText(
  { settings, trial, doubted }: Compiled,
  { schedules, coverage }: NonNullable<Compiled['passed']>,
): string {
  const words = OWN.verdict;
  if (!trial.layout || doubted.includes('state')) return words.passedOutside(schedules);
  if (coverage.committed === 0) return words.nothingCommitted(schedules);
  return settings === trial.settings ? words.passed(schedules) : words.noOtherKind(schedules);
}

/** What is not tested, and why. */
function gaps(ui: UiController, { trial, standIns, doubted, doubt = trial.doubt }: Compiled): TemplateResult {
  const { notes } = OWN;
  const { elects, commits, abilities, layout, waits, snapshotGap } = trial;
  // The sentence of this doubt says that snapshots are not tested, and no method removes it.
  const isFormat = doubtsFormat(doubt);
  const isUnread = !layout || doubted.includes('state');
  const texts = [
    ...(commits ? [] : [elects ? notes.noCommit : notes.noLeader]),
    ...(waits.length > 0 ? [notes.waits(WORDS.list([...waits]))] : []),
    ...(isUnread ? [notes.fromOutside] : []),
    ...(!isUnread && typeof layout === 'object' && (!layout.vote || doubted.includes('vote')) ? [notes.noVote] : []),
    ...(isUnread || abilities.saves ? [] : [notes.noSaves]),
    ...(isUnread || isFormat || (abilities.snapshots && !doubted.includes('snapshots'))
      ? []
      : [OWN.refusals[snapshotGap ?? 'snapshot']]),
    ...standIns.map(({ name }) => notes.standIn(name)),
    ...(doubt?.kind === 'doubt' ? [doubtText(doubt.server, doubt.doubt)] : []),
  ];
  const offersMethod = commits && layout !== 'method' && (isUnread || (doubt !== undefined && !isFormat));
  const method = problemCard(ui, { headline: '', advice: OWN.advice.method, code: STATE_METHOD });
  return html`${texts.length > 0 ? html`<p class="own-gaps">${texts.join(WORDS.sign.gap)}</p>` : nothing}
  ${offersMethod ? html`<details class="own-method"><summary>${notes.testMore}</summary>${method}</details>` : nothing}`;
}
