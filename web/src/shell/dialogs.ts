import { nothing, type TemplateResult } from 'lit';
import type { SheetName } from '../controller/ui-controller';
import type { Diagram } from '../views/diagram/diagram';
import type { Place } from '../storage/format-link';
import { WORDS } from '../i18n/format';
import type { Help } from './help';
import type { Lazy } from '../ui/lazy';
import type { Owner } from './host';
import type { LazyRegistry } from '../ui/lazy-registry';
import type { Search } from '../commands/palette/search';
import type { Share } from './share';

/** The sheets that come late: help, sharing, search. One lies open at a time. */
export class Dialogs {
  private shown: SheetName | null = null;
  private readonly help: Lazy<Help>;
  private readonly share: Lazy<Share>;

  constructor(
    private readonly owner: Owner,
    parts: LazyRegistry,
    private readonly search: Lazy<Search>,
    diagram: () => Diagram | undefined,
  ) {
    this.help = parts.late(async () => new (await import('./help')).Help(owner), () => WORDS.sheets.help);
    this.share = parts.late(async () => new (await import('./share')).Share(owner, diagram), () => WORDS.sheets.share);
  }

  /** The sheet that lies open, once it is there. */
  render(): TemplateResult | typeof nothing {
    const { sheet } = this.owner.ui;
    if (sheet !== this.shown) {
      if (this.shown !== null) this[this.shown].part?.forget();
      this.shown = sheet;
    }
    switch (sheet) {
      case null:
        return nothing;
      case 'help':
        return this.help.get()?.sheet(() => this.close('help')) ?? nothing;
      default:
        return this[sheet].get()?.sheet() ?? nothing;
    }
  }

  /** Its close may be told late, when another lies open already. */
  close(sheet = this.owner.ui.sheet): void {
    if (this.owner.ui.sheet === sheet) this.owner.ui.sheet = null;
    this.owner.invalidate();
  }

  /** Another language is spoken. */
  onLanguageChange(): void {
    this.help.again();
  }

  // ---- what is shared comes in and goes out ----

  /** The page has this address now. */
  addressed(hash: string): void {
    if (/^#[rtn]=/.test(hash)) void this.share.want().then((share) => share?.openAddress(hash));
  }

  liveTo(place: Place): void {
    void this.share.want().then((share) => share?.liveTo(place));
  }

  dropped(file: File): void {
    void this.share.want().then((share) => share?.openFile(file));
  }

  copyLink(): void {
    void this.share.want().then((share) => share?.copyLink());
  }
}
