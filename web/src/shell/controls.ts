import { html, nothing, type TemplateResult } from 'lit';
import { action } from '../commands/actions';
import { speedText, WORDS } from '../i18n/format';
import { loadedTexts } from '../i18n/registry';
import { hasSiteHeader } from '../ui/site';
import { actionButton, popoverButton } from '../commands/action-buttons';
import type { UiController } from '../controller/ui-controller';

const clock = (ui: UiController, timeUs: number): TemplateResult => html`<span class="time" data-time-us=${timeUs}><span class="unseen">${WORDS.controls.time} </span>${ui.timeText(timeUs)}</span>`;

/** A recording is read in both directions, so it also has "Step back". */
const steps = (ui: UiController): unknown[] => [
  ui.recording && actionButton(ui, 'step-back', 'plain sign', icon('‹', action('step-back').label(ui))),
  actionButton(ui, 'step', 'plain'),
];

/** Undo, and the speed, which opens "Go to". */
export function jumpButtons(ui: UiController): TemplateResult {
  const { live, speed } = ui;
  const words = WORDS.controls;
  // A few dropped frames are not worth a message.
  const slowed = live?.player.slowed && live.player.reachedSpeed < speed / 2;
  const shown = speedText(slowed ? live.player.reachedSpeed : speed);
  const label = html`<span class="speed-text">${shown}</span><span class="word"> · ${words.goTo}</span>`;
  return html`${ui.recording?.refusal('undo') ? nothing : actionButton(ui, 'undo', 'plain')}${popoverButton('go-to', 'plain', label, slowed ? words.slowed(shown) : words.goToAbout)}`;
}

/** The bar below the stage, in every place: Play, steps, the timeline with its clock, and what the place adds at the end. */
export function controlBar(ui: UiController, line: unknown, end: unknown, stepButtons: unknown = steps(ui)): TemplateResult {
  return html`<div class="controls${ui.playing ? ' playing' : ''}" part="controls" role="group" aria-label=${WORDS.controls.time}>
    ${actionButton(ui, 'play')} ${stepButtons}
    <div class="line-place" part="line">${line}${clock(ui, ui.live?.cluster.timeUs ?? 0)}</div>
    ${end}
  </div>`;
}

/** A sign, and its name for screen readers. */
export const icon = (sign: string, name: string): TemplateResult => html`<span aria-hidden="true">${sign}</span><span class="unseen">${name}</span>`;

/** The header. Its labels never change, so its buttons keep their size and place. */
export function topBar(ui: UiController, scenes: TemplateResult): TemplateResult {
  // The skip link is a button: a fragment cannot point into a shadow root, and the page's fragment holds the run.
  return html`<header part="header">
    <button type="button" class="skip" @click=${() => ui.renderRoot.querySelector<HTMLElement>('.full-page h1, .controls [data-action="play"]')?.focus()}>${(ui.fullPage && loadedTexts('site')?.skip) || WORDS.controls.skip}</button>
    <div class="title"><slot name="title">${WORDS.title}</slot></div>
    ${hasSiteHeader(ui.element) ? html`<slot name="site"></slot>` : [scenes, html`<span class="grow"></span>`, actionButton(ui, 'break', 'plain')]}
    ${popoverButton('menu', 'plain round', icon('☰', WORDS.controls.menu), WORDS.controls.menu)}
  </header>`;
}

/** Marks the open section among the links of the site's header. */
export function markSection({ element, arriving, place }: UiController): void {
  for (const link of element.querySelectorAll<HTMLElement>('[slot="site"] a'))
    link.ariaCurrent = !arriving && link.dataset['section'] === (place?.section ?? 'play') ? 'true' : null;
}
