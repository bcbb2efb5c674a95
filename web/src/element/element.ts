import { html, noChange, nothing, type TemplateResult } from 'lit';
import { featureOfAddress, featureOfAttributes, featureWithEngine } from '../controller/feature';
import { loadFeature } from '../controller/open-feature';
import { arriveAt, followLink, namesPlace } from '../controller/place';
import { unsupportedBrowser } from '../engine/browser-support';
import { loadEngine } from '../engine/load';
import type { Instance } from '../engine/types';
import { keep } from '../storage/recent-runs';
import { failure, panicSheet } from '../shell/error-dialog';
import { Shell } from '../shell/shell';
import { refuse } from '../engine/refusal';
import { Session } from '../engine/session';
import { Stage } from '../stage/stage';
import { STYLES } from './styles';
import { WRONG } from '../i18n/en/argument-errors';
import { PublicApi } from './public-api';
import { scenarioFromAttributes, tellOptions } from './scenario-from-attributes';
import { reflect, SETTABLE, SETTINGS } from './reflected';
import { PlaybackAttributes } from './playback-attributes';
import { preparePrint } from './print-unstarted';
import { spokenLanguage, whenSpoken } from '../i18n/languages';
import { handleClick, handleKey } from '../commands/input-handlers';
import { CHECKED_ATTRIBUTES, mistakeIn } from './choices';
import { ElementLanguage } from './language';
import { keepOwnInput } from './own-input';
import { RenderLoop } from './render-loop';
import { inSpareTime } from '../engine/scheduler';
import { SessionListener } from './session-listener';
import { isOn } from '../ui/switch-attribute';

/** The window's events for errors that nothing has caught. */
const UNCAUGHT = ['error', 'unhandledrejection'] as const;

/** `<raft-playground>`: see raft-playground.d.ts. */
export class RaftPlaygroundElement extends PublicApi {
  declare readonly: boolean;
  static override styles = STYLES;

  readonly ready: Promise<void>;
  declare private resolveReady: () => void;
  declare private rejectReady: (reason: unknown) => void;
  /** Whether what it needs has been asked for. */
  private asked = false;
  declare private settings: PlaybackAttributes | undefined;
  declare private unsubscribeLanguage: (() => void) | undefined;
  /** Aborted when the element leaves the page, which removes its listeners there. */
  declare private connection?: AbortController;
  private readonly shell = new Shell(this.ui);
  private readonly language = new ElementLanguage(this.ui, this.shell);
  private readonly renderLoop = new RenderLoop(this.ui, this.shell, () => {
    this.requestUpdate();
    this.performUpdate();
  });
  /** The engine is loaded only for a reader who scrolls near, or prints. */
  private readonly near = new IntersectionObserver(
    (entries) => {
      if (entries.some((entry) => entry.isIntersecting)) this.start();
      else void this.shell.second.use((panels) => preparePrint(this.ui, panels.preparePrint()), 'unasked');
    },
    { rootMargin: '100%' },
  );
  private readonly sizes = new ResizeObserver(([entry]) => {
    const { isPhone } = this.ui;
    if (entry) this.ui.size = entry.contentRect;
    if (isPhone !== this.ui.isPhone) this.ui.invalidate();
  });

  constructor() {
    super();
    this.ui.subscribe({ runReplaced: () => tellOptions(this, this.ui.options) });
    this.ready = new Promise((resolve, reject) => {
      this.resolveReady = resolve;
      this.rejectReady = reject;
    });
    // Whoever does not wait for it is told by the error event.
    this.ready.catch(() => undefined);
    this.addEventListener('keydown', (event) => {
      if (this.getAttribute('keys') !== 'page') handleKey(this.ui, event);
    });
    keepOwnInput(this);
    this.addEventListener('pointerdown', () => this.shell.dropUnopened(), { capture: true });
    this.addEventListener('click', (event) => followLink(this.ui, event));
    for (const type of ['dragover', 'drop'] as const) {
      this.addEventListener(type, (event) => {
        if (!event.dataTransfer?.types.includes('Files')) return;
        event.preventDefault();
        const { files, items } = event.dataTransfer;
        if (type === 'drop') this.ui.emit('openFiles', [...files], [...items].map((item) => item.webkitGetAsEntry()));
      });
    }
  }

  static override get observedAttributes(): string[] {
    return [...super.observedAttributes, 'theme', 'lang', 'speed', 'loading', 'controls', 'captions', 'poster', 'autoplay', 'scene', 'servers', 'seed', ...SETTINGS];
  }

  /** The spoken language, also where the element inherits it and has no attribute. */
  override get lang(): string {
    return this.getAttribute('lang') ?? spokenLanguage().tag;
  }

  override set lang(tag: string) {
    this.setAttribute('lang', tag);
  }

  override connectedCallback(): void {
    // What was set before the element was one hides what it has by that name.
    for (const name of SETTABLE) {
      const own = Object.getOwnPropertyDescriptor(this, name);
      if (own && Reflect.deleteProperty(this, name)) Reflect.set(this, name, own.value);
    }
    if (!this.ui.disposed) this.language.detect();
    super.connectedCallback();
    if (this.ui.disposed) return;
    this.unsubscribeLanguage = whenSpoken(this.language.onChange);
    // The start fails and reports why. Keys stay with the browser.
    if (unsupportedBrowser()) return this.start();
    const { signal } = (this.connection = new AbortController());
    document.addEventListener('keydown', this.pageKey, { signal });
    document.addEventListener('paste', this.paste, { signal });
    document.addEventListener('visibilitychange', this.leave, { signal });
    addEventListener('popstate', this.addressed, { signal });
    for (const type of UNCAUGHT) addEventListener(type, this.uncaught, { signal });
    this.renderLoop.connect(signal);
    this.sizes.observe(this);
    if (this.getAttribute('loading') === 'eager') this.start();
    else if (!this.asked) this.near.observe(this);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.connection?.abort();
    this.near.disconnect();
    this.sizes.disconnect();
    this.unsubscribeLanguage?.();
    this.renderLoop.disconnect();
  }

  override attributeChangedCallback(name: string, old: string | null, value: string | null): void {
    super.attributeChangedCallback(name, old, value);
    if (old === value) return;
    if (this.ui.hasBegun) this.reportMistakes([name]);
    else if (this.ui.failed && !this.ui.live && ['servers', 'seed', 'speed'].includes(name)) {
      // A wrong value has prevented the start, and may be right now.
      this.ui.failed = '';
      void this.load();
    }
    if (name === 'theme') this.renderLoop.recolour();
    // While it is being set up it is asked what it says.
    else if (name === 'lang') {
      if (this.isConnected && value !== spokenLanguage().tag) this.language.detect();
    } else if (name === 'loading') {
      if (value === 'eager' && this.isConnected) this.start();
    } else if (name === 'speed') {
      if (this.ui.live && value && !mistakeIn(this.ui, name)) this.ui.attempt(() => (this.speed = Number(value)));
    } else if (['controls', 'captions', 'poster', 'autoplay', 'scene'].includes(name)) this.ui.invalidate();
    else if (this.ui.hasBegun) {
      this.ui.clearFailure();
      this.playbackAttributes().applyBounds();
      void this.playbackAttributes().changed(name);
    }
  }

  dispose(): void {
    this.ui.disposed = true;
    this.disconnectedCallback();
    this.shell.dispose();
    this.ui.dispose();
    this.rejectReady(refuse(Error, WRONG.disposed));
  }

  protected override render(): TemplateResult {
    if (!this.ui.live && unsupportedBrowser()) return failure(unsupportedBrowser());
    const panels = this.renderLoop.drawSafely(() => this.shell.render()) ?? noChange;
    const { panic } = this.ui;
    return html`${panels}${panic ? panicSheet(panic, () => this.closePanic(), () => this.shell.copy(() => panic.report)) : nothing}`;
  }

  /** Nothing is shown before the texts of its language are there, nor, at first, what would be moved by what comes late. */
  protected override scheduleUpdate(): void | Promise<unknown> {
    const first = this.hasUpdated ? undefined : this.shell.first();
    return this.language.loading || first ? Promise.all([this.language.loading, first]).then(() => super.scheduleUpdate()) : super.scheduleUpdate();
  }

  protected override updated(): void {
    this.renderLoop.drawSafely(() => this.shell.settle(this.renderRoot));
    for (const dialog of this.renderRoot.querySelectorAll('dialog')) if (!dialog.open) dialog.showModal();
  }

  protected override firstUpdated(): void {
    const root = this.renderRoot.querySelector<HTMLElement>('.stage');
    if (root) this.ui.stage = new Stage(root, this.ui);
    // After the stage's own hands, which know by then what was pressed.
    for (const type of ['pointerdown', 'contextmenu']) root?.addEventListener(type, (event) => this.shell.reached(event));
    this.renderRoot.addEventListener('click', (event) => handleClick(this.ui, event));
  }

  private reportMistakes(names: readonly string[]): void {
    const message = names.flatMap((name) => mistakeIn(this.ui, name) ?? []).join('. ');
    if (!message) return;
    this.ui.tell(message);
    this.ui.emitDomEvent('error', { message, report: message });
  }

  private closePanic(): void {
    this.ui.panic = null;
    this.requestUpdate();
    this.ui.invalidate();
  }

  private start(): void {
    this.near.disconnect();
    if (!this.asked) void this.load();
  }

  protected playbackAttributes(): PlaybackAttributes {
    return (this.settings ??= new PlaybackAttributes(this.ui));
  }

  /** The module of the feature that the element opens with, if that includes the playground. */
  private readonly featureEngine = async (): Promise<(() => Instance) | undefined> => {
    const { features, ownsPage } = this.ui;
    const opened = (ownsPage ? featureOfAddress(features, location) : undefined) ?? featureOfAttributes(this.ui);
    const feature = featureWithEngine(features, opened, ownsPage ? location.search : '');
    return feature && (await loadFeature(feature)).loadEngine?.();
  };

  private async load(): Promise<void> {
    this.asked = true;
    this.ui.arriving = namesPlace(this.ui);
    // A request can record its call stack. With the script's top level on it, V8 would parse the whole script again.
    await Promise.resolve();
    try {
      const settings = (): PlaybackAttributes | undefined => (this.readonly || this.ui.arriving || SETTINGS.some((name) => this.getAttribute(name)) ? this.playbackAttributes() : undefined);
      // This requests a feature's code beside the engine. It is checked again afterwards: frameworks set attributes in the meantime.
      settings();
      const open = await loadEngine(this.featureEngine);
      await this.updateComplete;
      if (this.ui.disposed) return;
      this.begin(open);
      await settings()?.begin();
      if (this.ui.arriving) await arriveAt(this.ui);
      this.ui.hasBegun = true;
      this.resolveReady();
      this.ui.emitDomEvent('ready', { time_ms: this.time });
      this.reportMistakes(CHECKED_ATTRIBUTES);
      inSpareTime(() => this.shell.prepare());
      if (this.ui.wantsToPlay) this.play();
      else if (isOn(this, 'autoplay')) this.ui.autoplay();
    } catch (error) {
      // What is wrong may be put right.
      this.ui.hasBegun = this.ui.live !== undefined;
      this.ui.arriving = false;
      this.rejectReady(error);
      this.ui.fail(error, this.ui.live && 'default');
    }
    if (this.ui.live) this.shell.start();
    this.ui.invalidate();
  }

  private begin(open: () => Instance): void {
    const start = scenarioFromAttributes(this);
    const wrongSpeed = mistakeIn(this.ui, 'speed');
    if (wrongSpeed) throw refuse(RangeError, wrongSpeed);
    const session = new Session(open, start, new SessionListener(this.ui, this.shell));
    this.ui.recordStart(start);
    tellOptions(this, this.ui.options);
    session.player.speed = Number(this.getAttribute('speed') || this.speed);
    session.look();
    this.ui.live = session;
  }

  /** Reports errors of event handlers and promises. In a host's page they may be the host's own, and are left to it. */
  private readonly uncaught = (event: ErrorEvent | PromiseRejectionEvent): void => {
    const error: unknown = 'reason' in event ? event.reason : event.error;
    if (this.ui.fillsPage && error instanceof Error && !error.stack?.includes('-extension:')) this.ui.showError(error);
  };

  private readonly leave = (): void => {
    if (!document.hidden || !this.ui.live) return;
    this.ui.emit('pageHidden');
    const left = this.ui.recentRun();
    if (left) keep(() => localStorage, left);
  };

  private readonly addressed = (): void => {
    if (this.ui.ownsPage) void arriveAt(this.ui);
  };

  /** Opens pasted files, and pasted text of several lines. */
  private readonly paste = ({ clipboardData: data }: ClipboardEvent): void => {
    if (!data || !(this.ui.ownsPage || this.matches(':focus-within')) || this.renderRoot.querySelector(':read-write:focus')) return;
    const text = data.getData('text');
    const files = data.files.length === 0 && /.\r?\n./.test(text) ? [new File([text], '')] : [...data.files];
    if (files.length > 0) this.ui.emit('openFiles', files);
  };

  private readonly pageKey = (event: KeyboardEvent): void => {
    if (this.getAttribute('keys') === 'page') handleKey(this.ui, event);
  };
}

reflect(RaftPlaygroundElement.prototype);
