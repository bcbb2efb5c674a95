/** The places of the site, with what each has to show. Written by hand, so that it does not depend on the page's code. */
import type { Page } from '@playwright/test';
import { expect } from './page';

export interface Place {
  readonly address: string;
  readonly section: 'Play' | 'Learn' | 'Practise' | 'Code';
  /** The first part of its title. A guide also shows it. */
  readonly name?: string;
  /** A selector that is visible here, and in no other kind of place. */
  readonly screen: string;
}

const LESSON = '.lesson-now';
const WORKSHOP = '.workshop-title';

export const PLACES = {
  play: { address: '', section: 'Play', screen: '.page:not(:has(.guide, .workshop-title)) > .picture' },
  learn: { address: '?learn', section: 'Learn', screen: '[data-page="learn"]' },
  practise: { address: '?practise', section: 'Practise', screen: '[data-page="practise"]' },
  code: { address: '?code', section: 'Code', screen: '[data-page="code"]' },
  tour: { address: '?scene=introduction', section: 'Learn', name: 'Raft in one minute', screen: '.scene-guide h2' },
  lesson: { address: '?lesson=split-vote', section: 'Learn', name: 'A split vote', screen: LESSON },
  answer: { address: '?question=two-leaders', section: 'Learn', name: 'Can there be two leaders?', screen: LESSON },
  changes: { address: '?break', section: 'Practise', name: 'Break Raft', screen: '[data-page="break"]' },
  change: {
    address: '?break=vote-ignores-logs',
    section: 'Practise',
    name: 'Voters ignore the logs',
    screen: '.change-body',
  },
  story: {
    address: '?break=one_vote_per_term',
    section: 'Practise',
    name: 'Every suitable candidate gets a vote',
    screen: '.story-cluster',
  },
  logs: {
    address: '#logs=v1;1+2%2F1%2F1',
    section: 'Practise',
    name: 'Solve an exam question',
    screen: '[data-page="logs"]',
  },
  stage1: { address: '#build=1', section: 'Code', name: 'Time out', screen: WORKSHOP },
  stage2: { address: '#build=2', section: 'Code', name: 'Win an election', screen: WORKSHOP },
  go: { address: '#go=', section: 'Code', name: 'Your Raft', screen: '.own-opening' },
} satisfies Record<string, Place>;

const SCREENS = [...new Set(Object.values(PLACES).map(({ screen }) => screen))];

/** What the user can see now. */
export const look = (page: Page): Promise<Record<string, unknown>> =>
  page.evaluate((screens) => {
    const root = document.querySelector('raft-playground')?.shadowRoot;
    return {
      address: location.search + location.hash,
      title: document.title,
      section: document.querySelector('[data-section][aria-current]')?.getAttribute('data-section'),
      screens: screens.filter((screen) => root?.querySelector(screen)?.checkVisibility({ checkVisibilityCSS: true })),
      heading: root?.querySelector('.guide-head h2, .workshop-title')?.textContent,
    };
  }, SCREENS);

export async function expectPlace(page: Page, { address, section, name, screen }: Place, message = ''): Promise<void> {
  const title = [name, address && section, 'Raft Playground'].filter(Boolean).join(' · ');
  await expect
    .poll(() => look(page), { message, intervals: [50] })
    .toMatchObject({ address, title, section: section.toLowerCase(), screens: [screen] });
  const { heading } = await look(page);
  if (heading) expect(heading, message).toContain(name);
}

/** Clicks a link to an address, as in a search result. */
export const follow = (page: Page, address: string): Promise<void> =>
  page.evaluate((href) => {
    const link = Object.assign(document.createElement('a'), { href });
    document.querySelector('raft-playground')?.shadowRoot?.append(link);
    link.click();
    link.remove();
  }, `./${address}`);
