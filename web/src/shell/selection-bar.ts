import { html, nothing, type TemplateResult } from 'lit';
import type { ServerItem } from '../stage/scene';
import { downText, serverNames, WORDS } from '../i18n/format';
import { actionButton, moreButton } from '../commands/action-buttons';
import type { StepAction } from '../controller/guide';
import type { Answer } from '../controller/last-read';
import type { UiController } from '../controller/ui-controller';
import { writeForm } from './write-form';

/** The bar under the stage: what the chosen servers can be made to do, and a value to write. */
export function selectionBar(ui: UiController): TemplateResult {
  const answer = ui.lastRead.latest;
  const offered = ui.lesson?.actions?.();
  // The table of logs shows the answer to a read, so here it is only for screen readers.
  if (offered) return html`<div class="deck offered" part="deck" role="group" aria-label=${WORDS.deck.nobody}>${offered.map((it) => stepButton(ui, it))}${writeForm(ui, nothing)}<span class="unseen">${answer ? answerText(answer) : nothing}</span></div>`;
  const [first] = ui.targets;
  const one = ui.targets.length === 1 ? first : undefined;
  const names = serverNames(ui.targets.map((server) => server.id));
  // The bar also serves a server that only has the focus, and a press on the bar takes the focus away.
  const keepTarget = (): unknown => first && ui.chosen.size === 0 && ui.choose(first.id, false, true);
  return html`<div class="deck${first ? ' selected' : ''}" part="deck" role="group" aria-label=${first ? names : WORDS.deck.nobody} @pointerdown=${keepTarget}>
    ${first ? html`<p class="who"><b>${names}</b>${one ? html`<span title=${state(one)}>${state(one)}</span>` : html`<span>${WORDS.deck.servers(ui.targets.length)}</span>`}</p>` : nothing}
    ${writeForm(ui, answer ? answerText(answer) : nothing)}
    ${first ? serverButtons(ui) : [actionButton(ui, 'crash-leader'), ui.layoutMode === 'auto' ? nothing : cutButton(ui)]}
    ${healButton(ui)}
  </div>`;
}

const stepButton = (ui: UiController, { label, refusal, isNext, run }: StepAction): TemplateResult =>
  html`<button type="button" class=${isNext ? 'next-action' : ''} data-part="step-action" aria-disabled=${refusal !== null} title=${refusal ?? nothing} @click=${() => ui.run({ refusal: () => refusal, run })}>${label}</button>`;

/** Crash and Restart share one place. "More" has the rest. */
function serverButtons(ui: UiController): unknown[] {
  return [
    actionButton(ui, ui.targets.some(({ up }) => up) ? 'crash' : 'restart', 'power'),
    actionButton(ui, 'timeout', 'rare', html`${WORDS.deck.timeOut.seen}<span class="unseen">${WORDS.deck.timeOut.unseen}</span>`),
    actionButton(ui, 'part', 'rare'),
    moreButton(ui),
  ];
}

/** Beside "Crash the leader", Heal also restarts the crashed servers. */
function healButton(ui: UiController): TemplateResult {
  const restarts = !ui.recording?.refusal('heal-all') && ui.targets.length === 0 && ui.everyServer.some(({ up }) => !up);
  return actionButton(ui, restarts ? 'heal-all' : 'heal', 'primary heal');
}

/** On a touch screen a vertical swipe scrolls. After this button, the next one draws a wall. */
function cutButton(ui: UiController): TemplateResult {
  const pointer = ui.stage?.hands;
  const toggle = (): void => {
    if (pointer) pointer.cutting = !pointer.cutting;
    ui.attempt(() => pointer?.cutting && ui.tell(WORDS.hint, true));
  };
  return html`<button type="button" class="cut" aria-pressed=${pointer?.cutting ? 'true' : 'false'} @click=${toggle}>${WORDS.deck.cut}</button>`;
}

/** What it is now: its term is on the stage, so that what it is to the cluster may stand in its place. */
const state = (server: ServerItem): string =>
  WORDS.deck.state(server.up ? WORDS.roles[server.role] : downText(server.endUnknown), WORDS.marks[server.membership] || WORDS.deck.inTerm(server.term));

function answerText(answer: Answer): TemplateResult {
  const words = WORDS.deck;
  const { key, value, by, index } = answer;
  return html`<output class="answer" aria-label=${words.answer} title=${answer.state === 'answered' ? words.by(by, index) : nothing}
    >${answer.state === 'waits' ? words.waits(key) : answer.state === 'failed' ? words.failed(key) : words.answered(key, value)}</output
  >`;
}
