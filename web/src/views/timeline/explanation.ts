import type { TemplateResult } from 'lit';
import styles from '../../styles/explanation.css';
import { adopt } from '../../ui/adopt-styles';
import type { Reason, Question } from '../../engine/types';
import { placesByServer, stepsOf } from './cause-chain';
import { explanationPanel } from './explanation-panel';
import type { Run } from '../../engine/run';
import type { UiController } from '../../controller/ui-controller';

type Asked = { readonly reasons: Reason[] | null };

/** The explanation that was asked for, as long as it is open. */
export class Explanation {
  private asked: Asked | undefined;

  constructor(private readonly ui: UiController) {
    adopt(ui.renderRoot, styles);
    ui.subscribe({ closeExplanation: () => this.close() });
  }

  /** The explanation in sentences, in place of the events. */
  panel(number: number): TemplateResult | undefined {
    const { asked } = this;
    return asked && explanationPanel(asked.reasons, number, this.ui.running().cluster.elapsedText, () => this.close(), () => this.ui.emit('focusTab', 'diagram'));
  }

  ask(why: (run: Run) => Reason[] | null): void {
    if (this.ui.attempt(() => this.explain({ reasons: this.ui.withEngine(why) }))) this.ui.emit('showTab', 'events');
  }

  /** Explains what is no event of the list: it is looked for first. */
  askAbout(question: Question): void {
    this.ask((run) => run.explain(question));
  }

  close(): void {
    this.explain(undefined);
  }

  /** Opens an explanation, or closes the one that is open: the views mark its steps as long as it is. */
  private explain(asked: Asked | undefined): void {
    if (asked === this.asked) return;
    this.asked = asked;
    this.ui.reasons = asked?.reasons ?? null;
    if (this.ui.stage) this.ui.stage.explained = asked?.reasons ? placesByServer(stepsOf(asked.reasons)) : new Map();
    this.ui.invalidate();
  }

  /** Asks the question of a button. */
  readonly follow = (button: HTMLElement): void => {
    const { whyLeader, whyCommitted, asks } = button.dataset;
    const { number } = button.closest('li')?.dataset ?? {};
    if (whyLeader !== undefined) this.ask((run) => run.whyLeader(Number(whyLeader)));
    else if (whyCommitted !== undefined) this.ask((run) => run.whyCommitted(Number(whyCommitted)));
    else if (asks !== undefined) this.askAbout({ about: asks as 'role' | 'term' | 'vote', server: Number(button.dataset['of']) });
    else if (button.className === 'ask') this.ask((run) => run.why(Number(number)));
  };
}
