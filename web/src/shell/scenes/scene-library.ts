import { restoreVisit, visitOf } from '../../controller/free-run';
import { keptState, leavePlace, showPlace } from '../../controller/navigation';
import type { UiController } from '../../controller/ui-controller';
import { loadEngine } from '../../engine/load';
import { SPEED } from '../../engine/player';
import type { Scenario } from '../../engine/types';
import { type SceneName, STORIES } from '../../i18n/en/stories';
import { WORDS } from '../../i18n/format';
import { leaveAddress } from '../../storage/address';
import { marks } from '../../storage/progress/marks';
import { fetchScenes } from '../../storage/scenes';
import narratedStyles from '../../styles/narrated.css';
import styles from '../../styles/scenes.css';
import { adopt } from '../../ui/adopt-styles';
import { focusPlay } from '../../controller/focus';
import { SceneGuide } from './scene-guide';
import { type BuiltInScene, builtInScene } from './scene-steps';

export async function loadLibrary(ui: UiController): Promise<SceneLibrary> {
  const [files, open] = await Promise.all([fetchScenes(), loadEngine()]);
  const { glue } = open();
  const scenes = (Object.keys(STORIES) as SceneName[]).flatMap((name) =>
    files[name] ? builtInScene(name, files[name], glue) : [],
  );
  return new SceneLibrary(ui, scenes);
}

/** Opens, restarts and leaves the built-in scenes. */
export class SceneLibrary {
  readonly guide: SceneGuide;

  constructor(
    private readonly ui: UiController,
    readonly scenes: readonly BuiltInScene[],
  ) {
    adopt(ui.renderRoot, styles);
    adopt(ui.renderRoot, narratedStyles);
    this.guide = new SceneGuide(ui, this);
  }

  /** Back and a reload return to the moment at which the scene was left, with the user's changes. */
  async play(name: string): Promise<void> {
    const { ui } = this;
    const scene = this.scenes.find((it) => it.name === name);
    if (!scene || !this.openScene(scene)) return;
    const kept = keptState(ui);
    if (kept) await restoreVisit(ui, kept);
    else if (!ui.presenting) ui.autoplay();
  }

  /** Plays the scene from its start. A built-in one drops the user's changes. */
  again(): void {
    if (this.open(this.guide.scene?.scenario ?? this.ui.started)) this.ui.play();
  }

  leave(): void {
    const { ui } = this;
    if (ui.place) leavePlace(ui);
    else if (this.open(ui.beforeScene)) focusPlay(ui);
  }

  private openScene({ name, scenario }: BuiltInScene): boolean {
    const { ui } = this;
    if (!this.open(scenario)) return false;
    marks.opened({ kind: 'scene', name });
    this.guide.requested = true;
    this.guide.findScene();
    const isOpen = (): boolean => ui.sceneTitle === scenario.title;
    showPlace(ui, {
      address: `?scene=${name}`,
      section: 'learn',
      title: () => WORDS.scenes.title(scenario.title ?? ''),
      keep: () => (isOpen() ? visitOf(ui) : ''),
      isOpen,
    });
    // At a higher speed, the sentences would pass unread.
    if (!ui.element.hasAttribute('speed')) ui.speed = Math.min(ui.speed, SPEED.opening);
    focusPlay(ui);
    return true;
  }

  private open(scenario: Scenario): boolean {
    const { ui } = this;
    return ui.attempt(() => {
      ui.open(scenario);
      ui.chooseNothing();
      ui.renderRoot.querySelector<HTMLFormElement>('form.propose')?.reset();
      leaveAddress(ui.ownsPage);
    });
  }
}
