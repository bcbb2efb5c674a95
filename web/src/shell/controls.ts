import { html, nothing, type TemplateResult } from 'lit';
import { action } from '../commands/actions';
import { sliderToSpeed, SPEED, speedToSlider } from '../engine/player';
import { speedText, timeText, WORDS } from '../i18n/format';
import { languageButton } from './language-menu';
import { rulesButton } from './rules-button';
import { actionButton } from '../commands/action-buttons';
import type { UiController } from '../controller/ui-controller';

const next = ({ wide, seen }: { readonly wide: string; readonly seen: string }): TemplateResult => html`<span class="wide">${wide}</span><span class="cap">${seen}</span> <span aria-hidden="true">›</span>`;

/** The bar below the stage: time, and how fast it runs. */
export function controlBar(ui: UiController): TemplateResult {
  const { live, speed } = ui;
  const timeUs = live?.cluster.timeUs ?? 0;
  const setSpeed = (wanted: number): boolean => ui.attempt(() => (ui.speed = wanted));
  return html`<div class="controls" part="controls" role="group" aria-label=${WORDS.controls.time}>
    ${actionButton(ui, 'play', 'primary', html`<span aria-hidden="true">${ui.playing ? '❚❚' : '▶'}</span> ${action('play').label(ui)}`)}
    ${actionButton(ui, 'step-back', '', html`<span aria-hidden="true">‹</span><span class="unseen">${action('step-back').label(ui)}</span>`)}
    ${actionButton(ui, 'step', '', html`${WORDS.controls.step} <span aria-hidden="true">›</span>`)}
    ${actionButton(ui, 'next-election', '', next(WORDS.controls.nextElection))}
    ${actionButton(ui, 'next-commit', '', next(WORDS.controls.nextCommit))}
    <label class="speed">
      <span class="unseen">${WORDS.controls.speed}</span>
      <input
        type="range"
        min="0"
        max="1000"
        step="1"
        .value=${String(speedToSlider(speed))}
        aria-valuetext=${speedText(speed)}
        @input=${(event: Event) => setSpeed(sliderToSpeed(Number((event.target as HTMLInputElement).value)))}
      />
      <span class="speed-text" title=${WORDS.controls.speedAbout(SPEED.min, SPEED.max)}>${speedText(speed)}</span>
    </label>
    ${live?.player.slowed ? html`<span class="slowed">${WORDS.controls.slowed(speedText(live.player.reachedSpeed))}</span>` : nothing}
    <span class="grow"></span>
    <span class="time" data-time-us=${timeUs}><span class="unseen">${WORDS.controls.time} </span>${timeText(timeUs)}</span>
  </div>`;
}

/** A button whose name gives way to a sign where the head of the page has little room. */
const signed = (ui: UiController, id: string, path: string): TemplateResult =>
  actionButton(ui, id, 'signed', html`<svg viewBox="0 0 16 16" width="15" height="15" aria-hidden="true"><path d=${path} class="mark" /></svg><span>${action(id).label(ui)}</span>`);

/** The bar above everything: what this run is, and a new one. */
export function topBar(ui: UiController, scenes: TemplateResult): TemplateResult {
  const { serverCount, seed, options, themeName } = ui;
  // The field goes back to what the run has; if the new number is accepted, it comes with the new run.
  const number = (event: Event, had: number): number => {
    const field = event.target as HTMLInputElement;
    const typed = field.valueAsNumber;
    field.value = String(had);
    return typed;
  };
  return html`<header part="header">
    <div class="title"><slot name="title">${WORDS.title}</slot></div>
    <label class="field">${WORDS.controls.servers}
      <input type="number" name="servers" min="1" max="50" step="1" .value=${String(serverCount)} @change=${(event: Event) => ui.attempt(() => ui.reset({ servers: number(event, serverCount) }))} />
    </label>
    <label class="field of-seed">${WORDS.controls.seed}
      <input type="number" name="seed" class="seed" min="0" max="9007199254740991" step="1" .value=${String(seed)} @change=${(event: Event) => ui.attempt(() => ui.reset({ seed: number(event, seed) }))} />
    </label>
    ${signed(ui, 'fresh-seed', 'M4.5 2h7a2.5 2.5 0 0 1 2.5 2.5v7a2.5 2.5 0 0 1-2.5 2.5h-7A2.5 2.5 0 0 1 2 11.5v-7A2.5 2.5 0 0 1 4.5 2zM5.5 5.5h0M8 8h0M10.5 10.5h0')} ${signed(ui, 'reset', 'M2.6 6A5.8 5.8 0 1 1 2.2 8.6M2.2 2v4h4')} ${scenes} ${rulesButton(options)} ${actionButton(ui, 'hunt', '', WORDS.controls.breakRaft)}
    <span class="grow"></span>
    ${languageButton()}
    <button type="button" class="round" data-part="theme" title=${WORDS.controls.theme[themeName]} aria-label=${WORDS.controls.theme[themeName]} @click=${() => ui.element.setAttribute('theme', { auto: 'light', light: 'dark', dark: 'auto' }[themeName])}>
      <span aria-hidden="true">${themeName === 'auto' ? '◐' : themeName === 'light' ? '○' : '●'}</span>
    </button>
    ${actionButton(ui, 'search', 'round', html`<svg viewBox="0 0 16 16" width="15" height="15" aria-hidden="true"><path d="M10.5 10.5 15 15M12 6.5a5.5 5.5 0 1 1-11 0a5.5 5.5 0 0 1 11 0z" class="mark" /></svg><span class="unseen">${WORDS.sheets.search}</span>`)}
    ${actionButton(ui, 'share', 'round', html`<svg viewBox="0 0 16 16" width="15" height="15" aria-hidden="true"><path d="M8 10V1M4.5 4.5 8 1l3.5 3.5M3 8v7h10V8" class="mark" /></svg><span class="unseen">${WORDS.sheets.share}</span>`)}
    ${actionButton(ui, 'help', 'round', html`<span aria-hidden="true">?</span><span class="unseen">${WORDS.sheets.help}</span>`)}
  </header>`;
}
