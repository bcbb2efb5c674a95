import { html, nothing, type TemplateResult } from 'lit';
import type { SheetName, UiController } from '../controller/ui-controller';
import { WORDS } from '../i18n/format';
import type { Diagram } from '../views/diagram/diagram';
import type { Help } from './help';
import { copyLater } from '../ui/clipboard';
import type { Lazy } from '../ui/lazy';
import type { LazyRegistry } from '../ui/lazy-registry';
import type { Search } from '../commands/palette/search';
import type { Share } from './share';

const pending = (): TemplateResult => html`<p class="pending-sheet">${WORDS.arriving}</p>`;

/** The sheets that come late: help, sharing, search. One lies open at a time. */
export class Dialogs {
  private shown: SheetName | null = null;
  private readonly help: Lazy<Help>;
  private readonly share: Lazy<Share>;

  constructor(
    private readonly ui: UiController,
    parts: LazyRegistry,
    private readonly search: Lazy<Search>,
    diagram: () => Diagram | undefined,
  ) {
    this.help = parts.late(async () => new (await import('./help')).Help(ui));
    this.share = parts.late(async () => new (await import('./share')).Share(ui, diagram));
    const withShare = (use: (share: Share) => unknown): Promise<unknown> => this.share.want().then((share) => share && use(share));
    ui.subscribe({
      runTo: (place) => withShare((share) => share.liveTo(place)),
      openFiles: (...files) => import('./open-files').then((part) => part.openFiles(ui, ...files), (error: unknown) => ui.showError(error)),
      copyLink: () => copyLater((copy) => withShare((share) => share.copyLink(copy))),
    });
  }

  /** The sheet that lies open, once it is there. */
  render(): TemplateResult | typeof nothing {
    const { sheet } = this.ui;
    if (sheet !== this.shown) {
      if (this.shown !== null) this[this.shown].part?.forget();
      this.shown = sheet;
    }
    switch (sheet) {
      case null:
        return nothing;
      case 'help':
        return this.help.get()?.sheet(() => this.close('help')) ?? pending();
      default:
        return this[sheet].get()?.sheet() ?? pending();
    }
  }

  /** Its close may be told late, when another lies open already. */
  close(sheet = this.ui.sheet): void {
    if (this.ui.sheet === sheet) this.ui.sheet = null;
    this.ui.invalidate();
  }

  /** Another language is spoken. */
  onLanguageChange(): void {
    this.help.again();
  }
}
