/** The controls of a figure: the rows under the drawing, what lies over it, and the small buttons. */

import type { InputControl, Quorum } from './data';
import { make, makeSvg, place, setAttributes, setText } from './dom';
import { type Sheet, around } from './draw/sheet';
import type { Playback } from './playback';
import { Slider, type SliderOptions } from './slider';
import type { Texts } from './texts/en';
import { nameOf } from './names';
import { isCut } from './standing';
import { partsText, ruleText, stepText } from './words';

const TOOL_WIDTH = 30;
const THUMB_RADIUS = 12;
const HANDLE_SIZE = 44;
const TIME_POSITIONS = 1_000;
const ICONS = {
  pause: 'M5.5 3v10m5-10v10',
  play: 'M4.5 3v10l8-5z',
  again: 'M3.2 6.2a5.2 5.2 0 1 1 0 3.8M2.6 2.6v3.8h3.8',
  open: 'M6.5 3.5h-4v10h10v-4M9.5 2.5h4v4m0-4l-6 6',
};

/** What the controls read and change. */
export interface Controlled {
  readonly playback: Playback;
  readonly isPlaying: boolean;
  readonly hasInput: boolean;
  readonly link: string;
  goToStep(step: number): void;
  goToTime(us: number): void;
  setTimeout(ms: number): void;
  setQuorum(quorum: Quorum, size: number): void;
  switchRule(): void;
  act(control: InputControl, number?: number, other?: number): void;
  togglePlaying(): void;
  again(): void;
}

const icon = (d: string): SVGElement =>
  makeSvg('svg', { viewBox: '0 0 16 16', 'aria-hidden': true }, makeSvg('path', { d }));
const named = (label: string): Record<string, string> => ({ 'aria-label': label, title: label });

function button(values: Record<string, string>, onClick: () => void, ...children: (Node | string)[]): HTMLElement {
  const element = make('button', { type: 'button', ...values }, ...children);
  element.addEventListener('click', onClick);
  // A slide deck would turn its page on the key that presses the button.
  element.addEventListener('keydown', (event) => [' ', 'Enter'].includes(event.key) && event.stopPropagation());
  return element;
}

/** The small buttons share one tab stop, and arrow keys move between them. */
function toolbar(tools: readonly HTMLElement[]): HTMLElement {
  const bar = make('div', { class: 'tools', part: 'tools', ...(tools.length > 1 && { role: 'toolbar' }) }, ...tools);
  const shown = (): HTMLElement[] => tools.filter((tool) => !tool.classList.contains('unused'));
  // "Again" comes and goes, so the stop stays with the first of the others.
  const [stop] = shown();
  for (const tool of tools) tool.tabIndex = tool === stop ? 0 : -1;
  bar.addEventListener('keydown', (event) => {
    const by = ['ArrowLeft', '', 'ArrowRight'].indexOf(event.key) - 1;
    const next = Math.abs(by) === 1 && shown()[shown().indexOf(event.target as HTMLElement) + by];
    if (!next) return;
    next.focus();
    event.preventDefault();
    event.stopPropagation();
  });
  return bar;
}

export class FigureControls {
  readonly bars: HTMLElement[] = [];
  readonly overlay: HTMLElement[] = [];
  /** The width that the small buttons take in the drawing's corner, where no row has them. */
  readonly corner: number;
  private readonly updates: ((sheet: Sheet) => void)[] = [];

  constructor(
    private readonly figure: Controlled,
    private readonly texts: Texts,
  ) {
    const { controls } = figure.playback.outline;
    if (controls.steps) this.addSteps();
    if (controls.time) this.addTime();
    if (controls.timeout) this.addTimeout(controls.timeout.min_ms, controls.timeout.max_ms);
    if (controls.write_quorum) this.addQuorum('write');
    if (controls.election_quorum) this.addQuorum('election');
    if (controls.crash_leader || controls.write || controls.destroy) this.addButtons();
    if (controls.rule && !controls.compare) this.addSwitch();
    if (controls.wall) this.addWall();
    if (controls.crash) this.addServers();
    if (controls.cut) this.addLinks();
    const tools = toolbar(this.tools());
    const width = tools.children.length * TOOL_WIDTH;
    for (const bar of this.bars) bar.style.setProperty('--tools', `${width}px`);
    this.corner = this.bars.length > 0 ? 0 : width;
    if (this.corner) this.overlay.push(tools);
    else this.bars.at(-1)?.append(tools);
  }

  update(sheet: Sheet): void {
    for (const update of this.updates) update(sheet);
  }

  private addBar(...children: HTMLElement[]): void {
    this.bars.push(make('div', { class: 'bar', part: 'controls' }, make('div', { class: 'middle' }, ...children)));
  }

  private addSlider(
    options: Omit<SliderOptions, 'ends'>,
    read: () => [position: number, text: string, prefix?: string],
  ): void {
    const [track, label] = [make('div', { class: 'slider' }), make('span', { class: 'value', 'aria-hidden': true })];
    if (options.isSteps) label.classList.add('step');
    const ends = (): [number, number] => {
      const { left, right } = track.getBoundingClientRect();
      return [left + THUMB_RADIUS, right - THUMB_RADIUS];
    };
    const slider = new Slider(track, { ...options, ends });
    this.updates.push(() => {
      const [position, text, prefix = ''] = read();
      slider.show(position, prefix + text);
      setText(label, text);
    });
    this.addBar(track, label);
  }

  private addSteps(): void {
    const { figure, texts } = this;
    const count = figure.playback.outline.steps.length;
    const onMove = (step: number): void => figure.goToStep(step);
    this.addSlider({ label: texts.controls.step, last: count - 1, isSteps: true, onMove }, () => {
      const { outline, step = 0 } = figure.playback;
      return [step, stepText(outline, step, texts), texts.steps.number(step + 1, count) + texts.sentence.colon];
    });
  }

  private addTime(): void {
    const { figure, texts } = this;
    const span = (): [number, number] => {
      const { first_us, last_us } = figure.playback.outline;
      return [first_us, (last_us - first_us) / TIME_POSITIONS];
    };
    const onMove = (position: number): void => figure.goToTime(span()[0] + position * span()[1]);
    this.addSlider({ label: texts.controls.time, last: TIME_POSITIONS, stride: 20, onMove }, () => {
      const us = figure.playback.moment.at_us - span()[0];
      return [Math.round(us / (span()[1] || 1)), `${Math.round(us / 1_000)} ms`];
    });
  }

  private addTimeout(minMs: number, maxMs: number): void {
    const { figure, texts } = this;
    const [last, onMove] = [maxMs - minMs, (position: number): void => figure.setTimeout(minMs + position)];
    this.addSlider({ label: texts.controls.timeout, last, stride: Math.ceil(last / 30), onMove }, () => {
      const ms = figure.playback.outline.controls.timeout?.ms ?? minMs;
      return [ms - minMs, texts.controls.range(minMs, ms)];
    });
  }

  private addQuorum(quorum: Quorum): void {
    const { figure, texts } = this;
    const { outline, moment } = figure.playback;
    const label =
      outline.labels[Number(quorum === 'election')] ??
      (outline.view === 'overlap' ? texts.overlap : texts.controls).quorum[quorum];
    const onMove = (position: number): void => figure.setQuorum(quorum, position + 1);
    this.addSlider({ label, last: moment.pictures[0].servers.length - 1, onMove }, () => {
      const size = figure.playback.outline.quorums?.[quorum] ?? 1;
      return [size - 1, label + texts.sentence.colon + size];
    });
  }

  private addButtons(): void {
    const { figure, texts } = this;
    const { crash_leader, write, destroy } = figure.playback.outline.controls;
    const pill = (control: InputControl, text: string): HTMLElement =>
      button({ class: 'pill', part: 'button' }, () => figure.act(control), make('span', {}, make('span', {}, text)));
    const pills = [
      ...(crash_leader ? [pill('crash-leader', texts.controls.crashLeader)] : []),
      ...(write ? [pill('write', texts.controls.write)] : []),
      ...(destroy ? [pill('destroy', texts.controls.destroy(nameOf(figure.playback.outline, 1)))] : []),
    ];
    this.updates.push(() => {
      const { pictures } = figure.playback.moment;
      const hasLeader = pictures.some(({ servers }) => servers.some(({ role }) => role === 'leader'));
      // A paused figure first lets the election end.
      const isPossible = hasLeader || destroy || (!figure.isPlaying && pictures.some((picture) => picture.has_quorum));
      for (const each of pills) setAttributes(each, { 'aria-disabled': !isPossible });
    });
    this.addBar(...pills);
  }

  private addSwitch(): void {
    const { figure, texts } = this;
    const label = ruleText(figure.playback.outline, 0, texts);
    const toggle = button({ class: 'switch', role: 'switch' }, () => figure.switchRule(), make('i'), label);
    this.updates.push(() => setAttributes(toggle, { 'aria-checked': figure.playback.run === 0 }));
    this.addBar(toggle);
  }

  private addWall(): void {
    const { figure, texts } = this;
    const handle = make('div', { class: 'over handle' });
    const count = figure.playback.moment.pictures[0].servers.length;
    let wall: Sheet['wall'];
    const ends = (): [number, number] => {
      const { left, width } = handle.getBoundingClientRect();
      const toClient = (x = 0): number => left + width / 2 + ((x - (wall?.handle[0] ?? 0)) * width) / HANDLE_SIZE;
      return [toClient(wall?.from), toClient(wall?.to)];
    };
    const onMove = (left: number): void => figure.act('wall', left);
    const slider = new Slider(handle, { label: texts.controls.wall, last: count, ends, onMove });
    this.updates.push((sheet) => {
      const left = figure.playback.moment.wall ?? 0;
      wall = sheet.wall;
      if (wall) place(handle, around(wall.handle, HANDLE_SIZE));
      slider.show(left, texts.controls.wallAt(left, count - left));
    });
    this.overlay.push(handle);
  }

  private addServers(): void {
    const { figure, texts } = this;
    for (const { id } of figure.playback.moment.pictures[0].servers) {
      const target = button({ class: 'over' }, () => figure.act('crash', id));
      this.updates.push((sheet) => {
        const { moment, run } = figure.playback;
        const [box, isUp] = [sheet.servers.get(id), moment.pictures[run]?.servers[id - 1]?.role];
        if (box) place(target, box);
        setAttributes(
          target,
          named(texts.controls[isUp ? 'crash' : 'restart'](nameOf(this.figure.playback.outline, id))),
        );
      });
      this.overlay.push(target);
    }
  }

  private addLinks(): void {
    const ids = this.figure.playback.moment.pictures[0].servers.map(({ id }) => id);
    for (const one of ids) for (const other of ids.filter((id) => id > one)) this.addLink(one, other);
  }

  private addLink(one: number, other: number): void {
    const { figure, texts } = this;
    const name = partsText(figure.playback.outline, [[one, other]], texts);
    const target = button({ class: 'over' }, () => figure.act('cut', one, other));
    this.updates.push((sheet) => {
      const box = sheet.links.get(`${one}-${other}`);
      // The links of a crashed server are not drawn.
      target.hidden = !box;
      if (box) place(target, box);
      const action = isCut(figure.playback.moment.pictures[0], one, other) ? 'restore' : 'cut';
      setAttributes(target, named(texts.controls[action](name)));
    });
    this.overlay.push(target);
  }

  private tools(): HTMLElement[] {
    const { figure } = this;
    const words = this.texts.controls;
    const { moves, is_live } = figure.playback.outline;
    const again = button(
      { ...named(words.again), class: 'unused' },
      () => {
        // The button disappears, and must not take the focus with it.
        pause.focus();
        figure.again();
      },
      icon(ICONS.again),
    );
    const sign = icon('');
    const pause = button({}, () => figure.togglePlaying(), sign);
    const link = make('a', { ...named(words.open), target: '_blank', rel: 'noopener', part: 'link' }, icon(ICONS.open));
    const renewLink = (): void => setAttributes(link, { href: figure.link });
    for (const type of ['pointerenter', 'pointerdown', 'focus', 'click']) link.addEventListener(type, renewLink);
    this.updates.push(() => {
      const action = figure.isPlaying ? 'pause' : 'play';
      setAttributes(pause, named(words[action]));
      if (sign.firstElementChild) setAttributes(sign.firstElementChild, { d: ICONS[action] });
      again.classList.toggle('unused', !figure.hasInput);
      if (!figure.isPlaying || !link.hasAttribute('href')) renewLink();
    });
    return [...(is_live ? [again] : []), ...(moves ? [pause] : []), ...(figure.link ? [link] : [])];
  }
}
