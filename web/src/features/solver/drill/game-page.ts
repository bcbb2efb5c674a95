/** The page of "Be the server": one round with its form or correction, or the game's result. */

import { html, nothing, type TemplateResult } from 'lit';
import { hasFeature } from '../../../controller/feature';
import { keptState, showPage } from '../../../controller/navigation';
import type { UiController } from '../../../controller/ui-controller';
import type { DrillGame, DrillRound } from '../../../engine-data';
import { addressInGame, GAME_ROUNDS, itemOfRound, NEW_GAME_ADDRESS } from '../../../storage/progress/games';
import { marks } from '../../../storage/progress/marks';
import { progress, type State } from '../../../storage/progress/progress';
import { focusPart } from '../../../controller/focus';
import { mark } from '../../../views/page/page';
import { questionTrack } from '../../../views/page/track';
import { STORY_SUFFIX } from '../../../views/story/address';
import { SolverPage } from '../page';
import { DRILL } from '../texts/en';
import { type GameLink, writeGameLink } from './address';
import { correctedRound } from './correction';
import { askedRound } from './form';
import { markResponse } from './marking';
import { brokenRule, type Draft, readDraft, unchanged, writeDraft } from './response';

export class GamePage extends SolverPage {
  private draft: Draft | undefined;

  constructor(
    ui: UiController,
    private readonly game: DrillGame,
    private place: GameLink,
  ) {
    super(ui);
    this.draft = readDraft(keptState(ui) ?? '');
  }

  show(how?: 'replace'): void {
    const place = {
      address: writeGameLink(this.place),
      section: 'practise' as const,
      title: () => `${DRILL.title} · ${this.position()}`,
      link: (page: URL) => this.linkOn(page),
      keep: () => (this.draft ? writeDraft(this.draft) : ''),
    };
    showPage(this.ui, this, place, how);
  }

  render(): TemplateResult {
    const { number, given } = this.place;
    const round = this.game.rounds[number - 1];
    const head = {
      name: 'drill',
      title: DRILL.title,
      action: questionTrack(this.states(), number - 1, this.position()),
    };
    if (!round) return this.frame(head, this.result());
    return this.frame(
      head,
      html`${number === 1 ? html`<p class="drill-lead">${DRILL.lead}</p>` : nothing}
        <div class="drill">${given ? this.corrected(round, given) : this.asked(round)}</div>`,
    );
  }

  /** A shared link asks the round anew. From the result, it starts the same game. */
  protected link(): string {
    const { seed, number } = this.place;
    return addressInGame({ seed, number: number > GAME_ROUNDS ? 1 : number });
  }

  private position(): string {
    return this.place.number > GAME_ROUNDS ? DRILL.result : DRILL.position(this.place.number, GAME_ROUNDS);
  }

  private states(): State[] {
    return this.game.rounds.map((_, at) => progress.state(itemOfRound({ ...this.place, number: at + 1 })));
  }

  private asked(round: DrillRound): TemplateResult {
    const draft = this.draft ?? unchanged(round);
    const change = (changed: Partial<Draft>): void => {
      this.draft = { ...draft, ...changed };
      this.redraw();
    };
    return askedRound({ round, draft, change, check: () => this.check(round, draft) });
  }

  private check(round: DrillRound, given: Draft): void {
    const item = itemOfRound(this.place);
    marks.answered(item, markResponse(round, given).length === 0);
    // Its lines are marked, so `markEarlierGames` passes it over.
    marks.finished(item);
    this.place = { ...this.place, given };
    this.show('replace');
    void focusPart(this.ui, '.drill-verdict');
  }

  private corrected(round: DrillRound, given: Draft): TemplateResult {
    const { seed, number } = this.place;
    const hasStory = brokenRule(round, given) && hasFeature(this.ui, 'stories');
    const next = addressInGame({ seed, number: number + 1 });
    const onward = html`<div class="drill-links">
      ${hasStory ? this.linkTo('story', writeGameLink(this.place) + STORY_SUFFIX, DRILL.story) : nothing}
      ${this.linkTo('next', next, number < GAME_ROUNDS ? DRILL.next : DRILL.finish, 'primary-link')}
    </div>`;
    return correctedRound(round, given, { onward, hasVerdict: true });
  }

  private result(): TemplateResult {
    const states = this.states();
    const line = ({ topic }: DrillRound, at: number): TemplateResult => {
      const state = states[at] ?? 'new';
      // A topic gives the answer away.
      const label = state === 'new' ? DRILL.unanswered(at + 1) : DRILL.topics[topic];
      return html`<li>${mark(state)} ${this.linkTo('again', addressInGame({ ...this.place, number: at + 1 }), label, '')}</li>`;
    };
    return html`<section class="drill-card drill-result">
      <h2>${DRILL.score(states.filter((state) => state === 'right').length, GAME_ROUNDS)}</h2>
      <p class="quiet">${DRILL.covered}</p>
      <ol class="links">${this.game.rounds.map(line)}</ol>
      <div class="drill-links">${this.linkTo('new-game', NEW_GAME_ADDRESS, DRILL.newGame, 'primary-link')}</div>
    </section>`;
  }
}
