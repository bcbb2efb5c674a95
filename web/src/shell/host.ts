import type { UiController } from '../controller/ui-controller';
import type { Reason, Scenario, Violation, WorldOptions } from '../engine/types';
import type { LayoutMode } from '../ui/layout-mode';
import type { Language } from '../i18n/languages';
import type { Mark } from '../engine/timeline-marks';
import type { Session } from '../engine/session';
import type { Stage } from '../stage/stage';
import type { ThemeName } from '../ui/theme';

/** What the panels show and act on: the element. */
export interface Owner {
  readonly ui: UiController;
  readonly live: Session | undefined;
  readonly stage: Stage | undefined;
  readonly playing: boolean;
  readonly seed: number;
  readonly serverCount: number;
  readonly options: Partial<WorldOptions>;
  /** What the scene is called that is played, if it is one. */
  readonly sceneTitle: string | undefined;
  readonly themeName: ThemeName;
  /** How much is shown around the stage. */
  readonly look: LayoutMode;
  /** What is shown until the run is there, and the page where it can be gone on with. */
  readonly picture: string | null;
  readonly elsewhere: string | null;
  /** Whether the address of the page and what its browser remembers are this element's. */
  readonly ownsPage: boolean;
  readonly hasAddress: boolean;
  readonly renderRoot: ParentNode;
  readonly violation: Violation | null;
  readonly failed: string;
  /** The report to copy if a bug prevented the start; otherwise empty. */
  readonly failureReport: string;
  readonly said: string;
  speed: number;
  invalidate(soon?: boolean): void;
  /** Only what is painted has changed. */
  repaint(): void;
  say(text: string): void;
  seek(time_ms: number, events?: number): void;
  goTo(timeUs: number, number: number): void;
  goToMark(mark: Mark): void;
  switchBranch(branch: number): void;
  renameBranch(branch: number, name: string): void;
  why(event: number): Reason[] | null;
  whyLeader(id: number): Reason[] | null;
  whyCommitted(index: number): Reason[] | null;
  reset(scenario?: Partial<Scenario>): void;
  /** Starts a run that is a scenario and nothing else. */
  open(scenario: Scenario): void;
  /** The run so far as few bytes, with what is kept beside it. */
  encode(): Uint8Array;
  getState(): { readonly link: string };
  scenario(): Scenario;
  propose(value: string, id?: number): void;
  choose(language: Language): Promise<void>;
  reportBug(error: unknown): void;
  setAttribute(name: string, value: string): void;
}
