import { html, nothing, type TemplateResult } from 'lit';
import { join } from 'lit/directives/join.js';
import { type Chapter, type ChapterName, findItem, type Item, TOUR_SCENE } from '../../catalogue/catalogue';
import { summaryHref } from '../../catalogue/line-address';
import { offeredCatalogue, titleOf } from '../../catalogue/offered';
import { LABORATORY_ADDRESS } from '../../controller/course';
import { hasCourse } from '../../controller/feature';
import { keptState, showPage } from '../../controller/navigation';
import { type FullPage, hrefOf, type Place } from '../../controller/place';
import type { UiController } from '../../controller/ui-controller';
import { SCENE_CONTROLS } from '../../i18n/en/scene-controls';
import { allLessons, itemToContinue, missedIn, reviewAddress, TOUR_ADDRESS } from '../../storage/progress/course';
import { lessonStore } from '../../storage/progress/lessons';
import { progress } from '../../storage/progress/progress';
import { isNarrow } from '../../ui/layout-mode';
import { siteRoot } from '../../ui/site-documents';
import { spokenLines } from '../../views/page/line-links';
import { pageFrame } from '../../views/page/page';
import { progressView } from '../../views/progress/view';
import { chapterItems, chapterRow, type Listing } from './chapter';
import { continueLink } from './continue-link';
import { LEARN } from './texts/en';

const FIRST_BEYOND_CORE: ChapterName = 'clients';
/** `?learn=progress` opens the page at "Your progress". */
const PROGRESS_NAME = 'progress';
const UNFOLDED = '.learn-chapter[open]';

/** The chapters of the catalogue, of which one is unfolded. */
export class LearnPage implements FullPage {
  private readonly catalogue = offeredCatalogue();
  /** A build without lessons has nothing in some chapters. */
  private readonly chapters = this.catalogue.chapters.filter(({ name }) =>
    this.catalogue.items.some(({ chapter }) => chapter === name),
  );
  private unfolded: Chapter | undefined;

  constructor(private readonly ui: UiController) {}

  open(name: string): void {
    const { ui } = this;
    const named = this.chapterNamed(name);
    const kept = keptState(ui);
    this.unfolded = named ?? this.chapterNamed(kept) ?? this.suggestedChapter();
    showPage(ui, this, this.place(named));
    if (name && !named && name !== PROGRESS_NAME) ui.tell(LEARN.unknown(name.slice(0, 64)));
    // Back and a reload restore their own scroll position.
    if (named && !kept) this.scrollTo(UNFOLDED);
    if (name === PROGRESS_NAME) this.scrollTo('.your-progress');
  }

  render(): TemplateResult {
    const { ui, catalogue, next } = this;
    const head = { name: 'learn', title: LEARN.title, lead: this.shortcuts(), action: continueLink(ui) };
    const chapters = this.chapters.map((chapter, at) => this.chapter({ ui, catalogue, next }, chapter, at + 1));
    const foot = html`<div class="learn-foot quiet">${this.courseTools()}${this.teacherLinks()}</div>`;
    return pageFrame(ui, head, [chapters, foot, progressView(ui)]);
  }

  private get next(): Item | undefined {
    return itemToContinue(this.catalogue, progress, lessonStore);
  }

  /** The one in which the learner continues. On a phone, it would push the other chapters out of sight. */
  private suggestedChapter(): Chapter | undefined {
    if (isNarrow(this.ui.element.clientWidth)) return undefined;
    return this.chapterNamed(this.next?.chapter) ?? this.chapters[0];
  }

  private chapterNamed(name: string | undefined): Chapter | undefined {
    return this.chapters.find((chapter) => chapter.name === name);
  }

  private place(chapter: Chapter | undefined): Place {
    return {
      address: chapter ? `?learn=${chapter.name}` : '?learn',
      section: 'learn',
      title: () => (chapter ? titleOf(chapter) : ''),
      keep: () => this.unfolded?.name ?? '',
    };
  }

  private chapter(listing: Listing, chapter: Chapter, number: number): TemplateResult {
    const isUnfolded = chapter === this.unfolded;
    // The browser's own toggle would show two open chapters until the next render.
    const onClick = (event: Event): void => {
      event.preventDefault();
      this.unfold(isUnfolded ? undefined : chapter);
    };
    // "Find in page" opens a chapter without a click.
    const onToggle = ({ target }: Event): void => {
      if ((target as HTMLDetailsElement).open && !isUnfolded) this.unfold(chapter);
    };
    return html`${chapter.name === FIRST_BEYOND_CORE ? html`<p class="learn-beyond quiet">${LEARN.beyond}</p>` : nothing}
      <details class="learn-chapter" data-chapter=${chapter.name} ?open=${isUnfolded} @toggle=${onToggle}>
        <summary @click=${onClick}>${chapterRow(listing, chapter, number)}</summary>
        <div class="learn-body">${chapterItems(listing, chapter)}</div>
      </details>`;
  }

  private unfold(chapter: Chapter | undefined): void {
    this.unfolded = chapter;
    showPage(this.ui, this, this.place(chapter), 'replace');
    this.scrollTo(UNFOLDED);
  }

  /** Shows as much of a section as fits, from its title on. */
  private scrollTo(selector: string): void {
    const { element, renderRoot } = this.ui;
    element.requestUpdate();
    void element.updateComplete.then(() => {
      const section = renderRoot.querySelector(selector);
      for (const part of [section, section?.firstElementChild]) part?.scrollIntoView({ block: 'nearest' });
    });
  }

  private shortcuts(): unknown {
    const { ui, catalogue } = this;
    const summary = summaryHref();
    const introduction = findItem(catalogue, 'scene', TOUR_SCENE);
    return line(LEARN.hurry, [
      introduction !== undefined && this.link(introduction.address, titleOf(introduction), 'introduction'),
      summary !== undefined && html`<a href=${summary} data-part="one-page">${spokenLines().title}</a>`,
      hasCourse(ui) && this.link(TOUR_ADDRESS, titleOf(catalogue.tour), 'tour'),
    ]);
  }

  private courseTools(): unknown {
    const { ui, catalogue } = this;
    if (!hasCourse(ui)) return nothing;
    const missed = missedIn(allLessons(catalogue), lessonStore).length;
    return line(LEARN.also, [
      missed > 0 && this.link(reviewAddress(), LEARN.review(missed), 'review-all'),
      this.link(LABORATORY_ADDRESS, SCENE_CONTROLS.laboratory, 'laboratory'),
    ]);
  }

  private teacherLinks(): unknown {
    if (siteRoot() === undefined) return nothing;
    return line(LEARN.teachers, [
      this.link('figures.html', LEARN.figures),
      this.link('manual/docs/teaching.html', LEARN.teaching),
      this.link('manual/index.html', LEARN.manual),
    ]);
  }

  private link(address: string, text: string, part?: string): TemplateResult {
    return html`<a href=${hrefOf(this.ui, address)} data-part=${part ?? nothing}>${text}</a>`;
  }
}

/** A label and the links that this build has, or nothing. */
function line(label: string, links: readonly (TemplateResult | false | undefined)[]): unknown {
  const present = links.filter(Boolean);
  return present.length > 0
    ? html`<span class="learn-line"><span>${label}</span> ${join(present, ' · ')}</span>`
    : nothing;
}
