/** A lesson on paper: each step with its picture and room to write, then the answers on a page of their own. */

import { html, nothing, render, type TemplateResult } from 'lit';
import type { Lesson, Outline, Plan, Point, Step } from '../../engine/lessons/types';
import { Simulation } from '../../engine/simulation';
import type { Instance } from '../../engine/types';
import { LESSONS } from '../../i18n/en/lessons';
import { LOGS } from '../../i18n/en/logs';
import { POINTING } from '../../i18n/en/pointing';
import { TEACHING } from '../../i18n/en/teaching';
import { doneText } from '../../i18n/event-text';
import styles from '../../styles/worksheet.css';
import { adopt } from '../../ui/adopt-styles';
import { pointingPainter } from '../../views/pointing/paint';
import { indexOf, serverOf } from '../../views/pointing/points';
import { logTable, stageCanvas } from '../print/figures';

const STAGE = { width: 600, height: 440 } as const;
/** A longer solution is abbreviated. */
const INPUTS_MAX = 8;

export interface PrintedLesson {
  readonly engine: Lesson;
  readonly outline: Outline;
  /** The selected steps, from 0. */
  readonly steps: readonly number[];
}

interface PrintedStep extends Step {
  readonly number: number;
  readonly plan: Plan;
}

const paragraph = (text: string | null | undefined): unknown => (text ? html`<p>${text}</p>` : nothing);
const letter = (answer: number): string => String.fromCharCode(65 + answer);
const room = (prompt: string): TemplateResult => html`<div class="worksheet-room"><p>${prompt}</p><p></p><p></p></div>`;

/** The pictures come from a simulation of their own, so printing leaves the learner's run unchanged. */
export function worksheet(
  root: ParentNode,
  { engine, outline, steps }: PrintedLesson,
  open: () => Instance,
): HTMLElement {
  adopt(root, styles);
  const printed = steps.map((index, at): PrintedStep => ({
    ...(outline.steps[index] as Step),
    number: at + 1,
    plan: engine.plan(index),
  }));
  const sheet = Object.assign(document.createElement('div'), { className: 'worksheet' });
  const run = Simulation.start(open, { version: 1 });
  render(
    html`<div class="worksheet-head"><h1>${outline.title}</h1><p>${TEACHING.sheet.name}</p></div>
      ${paragraph(outline.text)}
      <p class="worksheet-key">${LOGS.solid} · ${LOGS.dashed} · ${LOGS.colour}</p>
      ${printed.map((step) => exercise(step, run))}
      <div class="worksheet-answers">
        <h1>${TEACHING.sheet.answers(outline.title)}</h1>
        ${printed.map(solution)}
        <section>${paragraph(outline.closing)}${paragraph(outline.challenge && LESSONS.challenge(outline.challenge))}</section>
      </div>`,
    sheet,
  );
  run.dispose();
  return sheet;
}

function exercise(step: PrintedStep, run: Simulation): TemplateResult {
  const { question, answers, task, plan } = step;
  const { why, outcome, laboratory } = TEACHING.sheet;
  return html`<section class="worksheet-step">
    <h2>${step.number}. ${step.heading}</h2>
    ${paragraph(step.text)} ${step.laboratory.length > 0 ? paragraph(laboratory) : startOf(step, run)}
    ${question ? html`<p><b>${question}</b></p><ul>${answers.map(({ text }, at) => html`<li>${letter(at)}. ${text}</li>`)}</ul>${room(why)}` : nothing}
    ${task ? html`<p><b>${task}</b></p>` : nothing} ${plan.mode === 'read' || (question && (plan.reveal_later || !task)) ? nothing : room(step.pick ? why : outcome)}
  </section>`;
}

function startOf({ plan: { scenario, start }, points }: PrintedStep, run: Simulation): TemplateResult {
  run.restart(scenario);
  run.pass(start.time_us);
  if (run.timeUs === start.time_us && start.events < run.eventsOfNow) run.seek(start.time_us, start.events);
  return html`<figure>${stageCanvas(run, STAGE, pointingPainter(points)).canvas}${logTable(run)?.table}</figure>`;
}

function solution({ number, heading, answers, after, plan: { answer, inputs, picks } }: PrintedStep): unknown {
  const correct = answer === null ? undefined : answers[answer];
  const actions = [
    ...inputs.slice(0, INPUTS_MAX).map(({ input }) => doneText(input)),
    ...(inputs.length > INPUTS_MAX ? ['…'] : []),
  ];
  if (!correct && !after && actions.length + picks.length === 0) return nothing;
  return html`<section>
    <h2>${number}. ${heading}</h2>
    ${correct ? html`<p><b>${letter(answer ?? 0)}. ${correct.text}</b> ${correct.reveal}</p>` : nothing}
    <p><b>${picks.map(pickText).join(' · ')}</b> <i>${actions.join(' ')}</i> ${after}</p>
  </section>`;
}

function pickText(point: Point): string {
  if (point.kind === 'entry') return POINTING.entry(point.server, point.index);
  return point.kind === 'index' ? POINTING.index(String(indexOf(point))) : `S${serverOf(point)}`;
}
