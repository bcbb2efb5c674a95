import { html, type TemplateResult } from 'lit';
import { action } from '../commands/actions';
import { sliderToSpeed, SPEED, speedToSlider } from '../engine/player';
import { speedText, timeText, WORDS } from '../i18n/format';
import { setupButton } from './setup-button';
import { actionButton } from '../commands/action-buttons';
import type { UiController } from '../controller/ui-controller';

export const clock = (ui: UiController, timeUs: number): TemplateResult => html`<span class="time" data-time-us=${timeUs}><span class="unseen">${WORDS.controls.time} </span>${ui.recording?.clock?.text(timeUs) ?? timeText(timeUs)}</span>`;

/** The bar below the stage: time, and how fast it runs. */
export function controlBar(ui: UiController): TemplateResult {
  const { live, speed } = ui;
  const timeUs = live?.cluster.timeUs ?? 0;
  const min = live?.player.minSpeed ?? SPEED.min;
  // A few dropped frames are not worth a message.
  const slowed = live?.player.slowed && live.player.reachedSpeed < speed / 2;
  const setSpeed = (wanted: number): boolean => ui.attempt(() => (ui.speed = wanted));
  return html`<div class="controls" part="controls" role="group" aria-label=${WORDS.controls.time}>
    <div class="transport">
      ${actionButton(ui, 'play', 'primary', html`<span aria-hidden="true">${ui.playing ? '❚❚' : '▶'}</span> ${action('play').label(ui)}`)}
      ${iconButton(ui, 'step-back', 'round', '‹')} ${actionButton(ui, 'step')}
      ${clock(ui, timeUs)}
    </div>
    <div class="jumps">
      ${['next-election', 'next-commit', 'reset'].map((id) => actionButton(ui, id, 'plain'))}
      <label class="speed">
        <span class="unseen">${WORDS.controls.speed}</span>
        <input
          type="range"
          min="0"
          max="1000"
          step="1"
          .value=${String(speedToSlider(speed, min))}
          aria-valuetext=${speedText(speed)}
          @input=${(event: Event) => setSpeed(sliderToSpeed(Number((event.target as HTMLInputElement).value), min))}
        />
        <span class="speed-text ${slowed ? 'slowed' : ''}" title=${WORDS.controls.speedAbout(min, SPEED.max)}>${slowed ? WORDS.controls.slowed(speedText(live.player.reachedSpeed)) : speedText(speed)}</span>
      </label>
      ${ui.depth?.()}
    </div>
  </div>`;
}

/** A button that shows an icon and gives its name to screen readers. */
export const iconButton = (ui: UiController, id: string, look: string, icon: unknown): TemplateResult =>
  actionButton(ui, id, look, html`<span aria-hidden="true">${icon}</span><span class="unseen">${action(id).label(ui)}</span>`);

/** The header. Its labels never change, so its buttons keep their size and place. */
export function topBar(ui: UiController, scenes: TemplateResult): TemplateResult {
  // The skip link is a button: a fragment cannot point into a shadow root, and the page's fragment holds the run.
  return html`<header part="header">
    <button type="button" class="skip" @click=${() => ui.renderRoot.querySelector<HTMLElement>('.controls [data-action="play"]')?.focus()}>${WORDS.controls.skip}</button>
    <div class="title"><slot name="title">${WORDS.title}</slot></div>
    ${scenes} ${setupButton(ui.options)}
    <button type="button" class="plain own" ?hidden=${!ui.ownsPage} @click=${() => ui.emit('offerOwnRaft')}>${WORDS.controls.own}</button>
    ${actionButton(ui, 'hunt', 'plain optional', WORDS.controls.breakRaft)}
    ${actionButton(ui, 'present', 'plain optional')} ${actionButton(ui, 'share', 'plain optional')}
    ${iconButton(ui, 'search', 'plain round', html`<svg viewBox="0 0 16 16" width="15" height="15"><path d="M10.5 10.5 15 15M12 6.5a5.5 5.5 0 1 1-11 0a5.5 5.5 0 0 1 11 0z" class="mark" /></svg>`)}
    ${iconButton(ui, 'help', 'plain round', '?')}
  </header>`;
}
