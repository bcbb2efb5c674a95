/** A learner whose browser and host fail, with a model of the notes that they have typed. */
import type { Page } from '@playwright/test';
import { clearHttpCache, type FaultyHost, removeCacheQuota } from './faulty-host';
import { CAUSES, failedDownloads, type HostFault, injectHostFault, RAW_ERROR } from './not-loaded';
import { expect } from './page';
import type { Pick } from './picker';
import { follow } from './places';
import { settled } from './scheduler';

export interface Stop {
  readonly address: string;
  readonly screen: string;
  /** The selector of its editor. */
  readonly field?: string;
}

const GALLERY = 'figures.html';
export const EDITORS: readonly Stop[] = [
  { address: '#build=1', screen: '.workshop-title', field: '.cm-content' },
  { address: '?break=own', screen: '.change-own, [data-part="change-accept"]', field: '.change-own .cm-content' },
  { address: '#logs=', screen: '[data-page="logs"]', field: '#solver-text' },
  { address: GALLERY, screen: '#votes raft-figure:defined', field: '#votes textarea' },
];

interface Note {
  readonly text: string;
  readonly editor: Stop;
  /** It was typed while the storage failed. Only such a note may be lost, and only after a question. */
  readonly isAtRisk: boolean;
}

/** An init script. A cookie switches it, because a cookie outlasts a reload. */
function blockStoragesByCookie(): void {
  // The browser's own error page has no storage.
  if (!location.protocol.startsWith('http')) return;
  for (const name of ['localStorage', 'sessionStorage'] as const) {
    const storage = window[name];
    const get = (): Storage => {
      if (document.cookie.includes('blocked=1')) throw new DOMException('The user has blocked it.', 'SecurityError');
      return storage;
    };
    Object.defineProperty(window, name, { get });
  }
}

/**
 * Lets an updated site's service worker take over while the page is quiet. With Playwright attached to the old worker,
 * a request at that very moment can hang for good.
 */
async function finishUpdate(): Promise<void> {
  const registration = await navigator.serviceWorker.getRegistration();
  if (!registration?.active) return;
  await registration.update().catch(() => undefined);
  while (registration.installing ?? registration.waiting) await new Promise(requestAnimationFrame);
}

export function fillStorage(storage: 'localStorage' | 'sessionStorage'): void {
  for (let size = 1 << 22, key = window[storage].length; size >= 1; key += 1) {
    try {
      window[storage].setItem(`filler ${key}`, 'x'.repeat(size));
    } catch {
      size >>= 1;
    }
  }
}

export class Learner {
  /** What has happened, for the message of a failure and for a count of what the walks have met. */
  readonly log: string[] = [];
  private stop: Stop = { address: '', screen: '.stage' };
  private notes: Note[] = [];
  private storage: 'working' | 'full' | 'blocked' = 'working';
  private outage: 'dropped' | 'unavailable' | undefined;
  private wasUpdated = false;
  /** A browser looks for a new service worker with each new document. */
  private isUpdateDue = false;
  private returnQuota: (() => Promise<void>) | undefined;
  /** The faults that the open document has met. */
  private readonly met = new Set<HostFault | 'storage'>();

  constructor(
    private readonly page: Page,
    private readonly host: FaultyHost,
    private readonly pick: Pick,
  ) {}

  /** A browser blocks its storage before a visit, so only this fault has a fixed time. */
  async begin(stop: Stop, isBlocked: boolean): Promise<void> {
    await this.page.addInitScript(blockStoragesByCookie);
    if (isBlocked) {
      await this.page.context().addCookies([{ name: 'blocked', value: '1', url: this.host.site }]);
      this.storage = 'blocked';
    }
    await this.visit(stop, true);
    // The service worker registers at the first action.
    await this.page.keyboard.press('Shift');
  }

  async breakHost(fault: HostFault): Promise<void> {
    injectHostFault(this.host, fault);
    if (fault === 'updated') this.wasUpdated = true;
    else this.outage = fault;
    this.met.add(fault);
    // The browser's own copies last ten minutes. They can hide an outage, and outlast an update.
    if (this.pick([true, false])) await clearHttpCache(this.page);
  }

  repairHost(): void {
    this.host.become('working');
    this.outage = undefined;
  }

  async fillCache(): Promise<void> {
    this.returnQuota = await removeCacheQuota(this.page, this.host.site);
  }

  async fillStorages(): Promise<void> {
    await this.page.context().clearCookies();
    await this.page.evaluate(fillStorage, 'localStorage' as const);
    if (this.pick([true, false])) await this.page.evaluate(fillStorage, 'sessionStorage' as const);
    this.storage = 'full';
    this.met.add('storage');
  }

  async repairBrowser(): Promise<void> {
    await this.page.context().clearCookies();
    await this.page.evaluate(() => {
      for (const storage of [localStorage, sessionStorage])
        for (const key of Object.keys(storage)) if (key.startsWith('filler')) storage.removeItem(key);
    });
    await this.returnQuota?.();
    this.returnQuota = undefined;
    this.storage = 'working';
  }

  async visit(stop: Stop, isNewDocument = [stop, this.stop].some((it) => it.address === GALLERY)): Promise<void> {
    const { page, host } = this;
    this.log.push(`to ./${stop.address}`);
    const assign = (): Promise<void> => page.evaluate((href) => location.assign(href), host.site + stop.address);
    if (!isNewDocument) await follow(page, stop.address);
    else if (!(await this.leave(assign))) return;
    this.stop = stop;
    await this.lookAround(true);
  }

  async reload(): Promise<void> {
    if (await this.leave(() => this.page.evaluate(() => location.reload()))) await this.lookAround(true);
  }

  /** Returns at the last key, so that the next move can race against the page's saving. */
  async type(editor: Stop): Promise<void> {
    const { page } = this;
    await this.visit(editor);
    const field = page.locator(editor.field as string);
    if (this.stop !== editor || !(await field.isVisible())) return;
    const text = `// note ${this.log.length} 任期`;
    await field.press('ControlOrMeta+Home');
    await page.keyboard.insertText(`${text}\n`);
    this.notes.push({ text, editor, isAtRisk: this.storage !== 'working' });
    this.log.push('typed');
  }

  /** With everything repaired, each editor has to open, with its notes. */
  async end(): Promise<void> {
    this.repairHost();
    await this.repairBrowser();
    await this.leave(() => this.page.evaluate(() => location.reload()), true);
    await this.lookAround(true);
    for (const editor of EDITORS) if (this.notes.some((note) => note.editor === editor)) await this.visit(editor);
  }

  /** Loads another document. Returns false if the page has asked, and the learner has stayed. */
  private async leave(act: () => Promise<void>, mustLeave = false): Promise<boolean> {
    const { page } = this;
    const agrees = this.pick([true, false]) || mustLeave;
    let hasAsked = false;
    const hasLeft = new Promise<boolean>((resolve) => {
      page.once('load', () => resolve(true));
      page.removeAllListeners('dialog');
      page.once('dialog', (dialog) => {
        hasAsked = true;
        void (agrees ? dialog.accept() : dialog.dismiss().then(() => resolve(false)));
      });
    });
    await act().catch((error: Error) => expect(error.message).toContain('context was destroyed'));
    const result = await hasLeft;
    if (hasAsked) {
      this.log.push('asked');
      expect(this.met.has('storage'), this.message('the page asks only if its storage has failed')).toBe(true);
      if (agrees) this.notes = this.notes.filter(({ isAtRisk }) => !isAtRisk);
    }
    if (!result) return false;
    this.isUpdateDue = this.wasUpdated;
    this.met.clear();
    if (this.outage) this.met.add(this.outage);
    if (this.storage !== 'working') this.met.add('storage');
    return true;
  }

  /** Checks the screen. If it is not the place, the learner takes the way on that it offers. */
  private async lookAround(mayFail: boolean): Promise<void> {
    const { page } = this;
    const isTroubled = mayFail && [...this.met].some((fault) => fault !== 'storage');
    const hasStarted = await page.evaluate(() => !!document.querySelector(':is(raft-playground, raft-figure):defined'));
    if (!hasStarted && isTroubled) {
      this.log.push('error page');
      return this.recover(() => page.evaluate(() => location.reload()));
    }
    const screen = page.locator(this.stop.screen).or(failedDownloads(page)).filter({ visible: true });
    await expect(screen.first(), this.message('the place, or why it did not load')).toBeVisible();
    await expect(page.locator('.page.arriving')).toHaveCount(0);
    await settled(page);
    if (this.isUpdateDue) await page.evaluate(finishUpdate);
    this.isUpdateDue = false;
    if ((await page.locator('.failed-place').count()) === 0) await this.expectNotes();
    await expect(page.getByText(RAW_ERROR), this.message('no raw error')).toHaveCount(0);
    await expect(page.locator('dialog.panic'), this.message('no report of a bug')).toHaveCount(0);
    await expect(page.getByText(/^Loading/).filter({ visible: true }), this.message('no endless wait')).toHaveCount(0);
    if ((await failedDownloads(page).count()) === 0) return;

    this.log.push('not loaded');
    expect(isTroubled, this.message('a download fails only after a fault of the host')).toBe(true);
    await expect(failedDownloads(page).first(), this.message('the true cause')).toContainText(this.trueCause());
    const reload = failedDownloads(page).first().getByRole('button', { name: 'Reload' });
    if (this.pick([true, false])) await this.recover(() => reload.click({ noWaitAfter: true }));
  }

  private trueCause(): string {
    if (this.outage) return CAUSES[this.outage];
    // Chromium does not repeat an import that has failed during an outage.
    return this.met.has('updated') ? CAUSES.updated : 'A download failed';
  }

  private async recover(reload: () => Promise<void>): Promise<void> {
    this.repairHost();
    await this.leave(reload, true);
    await this.lookAround(false);
  }

  private async expectNotes(): Promise<void> {
    const { page, stop } = this;
    if (!stop.field) return;
    const field = page.locator(stop.field);
    const opener = page.locator('[data-part="change-accept"], #votes summary');
    if (await field.isHidden()) await opener.first().click();
    await expect(field).toBeVisible();
    await settled(page);
    const shown = await field.evaluate((it) => (it instanceof HTMLTextAreaElement ? it.value : it.textContent));
    for (const { text, editor } of this.notes)
      if (editor === stop) expect(shown, this.message('the typed text is kept')).toContain(text);
  }

  private message(claim: string): string {
    return `${claim}, after: ${this.log.join(', ')}`;
  }
}
