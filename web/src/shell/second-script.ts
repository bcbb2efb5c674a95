/** Loads panels.ts, the rest of the playground, and lets the actions that need it wait for it. */

import type { UiController } from '../controller/ui-controller';
import { copyLater } from '../ui/clipboard';
import { Lazy } from '../ui/lazy';
import { preloadPart } from '../ui/preload';
import type { PanelHost, Panels } from './panels';

type Script = typeof import('./panels');
type Loaded = { script: Script; panels: Panels };
export type Work = (panels: Panels, script: Script) => unknown;
type PanelEvent = keyof Panels['listeners'];

/** A record, so that the compiler reports a missing event. */
const PANEL_EVENTS: Record<PanelEvent, true> = {
  explain: true,
  explainEvent: true,
  explainCommit: true,
  openFaults: true,
  openViolationSearch: true,
  openDiskEditor: true,
  openMenu: true,
  openRules: true,
  openFiles: true,
  readMessage: true,
  compareBranches: true,
  runTo: true,
  print: true,
};

export class SecondScript {
  private readonly loaded: Lazy<Loaded>;
  /** Why it could not be loaded. Only an action of the user then tries again. */
  failure: Error | undefined;
  /** The user's actions that wait for it. Escape cancels them. */
  private readonly waiting = new Set<Work>();

  constructor(
    private readonly ui: UiController,
    host: PanelHost,
  ) {
    const load = async (): Promise<Loaded> => {
      preloadPart('panels');
      const script = await import('./panels');
      return { script, panels: await script.makePanels(ui, host) };
    };
    this.loaded = new Lazy(
      load,
      () => ui.invalidate(),
      (error) => {
        // An element that has not started only prepares for printing, and tries again when it starts.
        if (!ui.live && !ui.sheet && !ui.presenting) return;
        this.failure = error instanceof Error ? error : new Error(String(error));
        ui.sheet = null;
        ui.presenting = false;
        ui.showError(error);
      },
    );
    ui.subscribe({
      readMessage: () => ui.pause(),
      closeAlert: () => this.waiting.clear(),
      copyLink: () => copyLater((copy) => this.use((panels) => panels.dialogs.share().copyLink(copy))),
    });
    for (const name of Object.keys(PANEL_EVENTS) as PanelEvent[]) {
      const pass = (...args: unknown[]): unknown =>
        this.use((panels) => Reflect.apply(panels.listeners[name], panels, args));
      ui.subscribe({ [name]: pass });
    }
  }

  get script(): Script | undefined {
    return this.loaded.part?.script;
  }

  get panels(): Panels | undefined {
    return this.loaded.part?.panels;
  }

  /** Resolves without the script if that cannot be loaded. The page then shows the cause. */
  async load(): Promise<Script | undefined> {
    return (await this.loaded.want())?.script;
  }

  get isAwaited(): boolean {
    return this.waiting.size > 0;
  }

  cancel(work: Work | undefined): void {
    if (work && this.waiting.delete(work)) this.ui.invalidate();
  }

  prefetch(): Promise<Loaded | undefined> | undefined {
    return this.failure ? undefined : this.loaded.want();
  }

  /** Does the work when the panels are there, unless the user has cancelled it. Resolves with whether they are there. */
  async use(work: Work, need: 'asked' | 'unasked' = 'asked'): Promise<boolean> {
    const mustWait = need === 'asked' && !this.loaded.part;
    if (mustWait) {
      this.waiting.add(work);
      this.ui.invalidate();
    }
    const loaded = await (mustWait ? this.loaded.want() : (this.loaded.part ?? this.prefetch()));
    const isCancelled = mustWait && !this.waiting.delete(work);
    if (!loaded || this.ui.disposed) return false;
    if (isCancelled) return true;
    const result = work(loaded.panels, loaded.script);
    if (need === 'asked') this.ui.invalidate();
    await result;
    return true;
  }
}
