/** The verdict above the stage: what failed, or what was tested and what was not. */

import { html, nothing, type TemplateResult } from 'lit';
import type { UiController } from '../../controller/ui-controller';
import { problemOf } from '../../engine/go/protocol';
import type { StreamedRun } from '../../engine/hosted/streamed-run';
import { OWN } from '../../i18n/en/own-raft';
import { RECORDING } from '../../i18n/en/recording';
import { timeText, WORDS } from '../../i18n/format';
import type { BugSearch } from './bug-search';
import type { Compiled } from './compiled';
import { button, problemCard } from './panel';
import { explain } from './problem-text';

/** `violations` renders the verdict of the recording. */
export function summary(
  ui: UiController,
  run: StreamedRun,
  compiled: Compiled,
  violations: () => TemplateResult,
): TemplateResult {
  const problem = run.problem && problemOf(run.problem);
  const gaps = gapsOf(compiled);
  const untested = gaps.length > 0 ? html`<p class="own-gaps">${gaps.join(WORDS.sign.gap)}</p>` : nothing;
  if (run.violations().length > 0) {
    // A state that makes no sense is an expected result of a violation.
    const ended = problem?.kind === 'doubt' ? html`<p>${OWN.refusals.ended}</p>` : nothing;
    return html`${violations()}${problem && problem.kind !== 'doubt' ? problemCard(ui, explain(problem)) : ended}`;
  }
  if (problem)
    return html`${problemCard(ui, explain(problem))}${problem.kind === 'stall' ? stallCause(ui, run) : nothing}`;
  return html`${noFailure(compiled)}${untested}`;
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
  const counts = words.coverage(elections, committed, restarts, snapshots);
  const isGood = committed > 0 && settings === trial.settings;
  return show(passedText(compiled, passed), counts + WORDS.sign.gap + words.noProof, isGood ? 'good' : '');
}

export function passedText(
  { settings, trial }: Compiled,
  { schedules, coverage }: NonNullable<Compiled['passed']>,
): string {
  const words = OWN.verdict;
  if (coverage.committed === 0) return words.nothingCommitted(schedules);
  return settings === trial.settings ? words.passed(schedules) : words.noOtherKind(schedules);
}

function gapsOf({ trial: { elects, commits, abilities } }: Compiled): string[] {
  const { notes } = OWN;
  if (!elects || !commits) return [elects ? notes.noCommit : notes.noLeader];
  return [...(abilities.saves ? [] : [notes.noSaves]), ...(abilities.snapshots ? [] : [OWN.refusals.snapshot])];
}

function stallCause(ui: UiController, run: StreamedRun): TemplateResult | undefined {
  const cause = run.firstDeparture;
  if (!cause?.moment) return undefined;
  const words = RECORDING.verdict;
  const { moment, server } = cause;
  const go = (): void => {
    ui.paused().seek(moment.time_us, moment.events);
    ui.choose(server, false);
  };
  return html`<p data-part="cause"><b>${words.cause}${WORDS.sign.colon}</b>${words.causeText(cause)}
      <span class="quiet">${timeText(cause.time_us)}</span></p>
    <div class="recording-row">${button('go-to-cause', words.goToCause, go)}</div>`;
}
