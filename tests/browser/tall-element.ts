import type { Page } from '@playwright/test';
import { openHostPage, Playground } from './page';

/** An element with all its panels in a page of notes. On a phone it is taller than the window, so a swipe scrolls. */
export async function openTallElement(page: Page): Promise<Playground> {
  const head = `<meta name="viewport" content="width=device-width"><style>body { margin: 0 }
    raft-playground { overflow: clip visible }</style><script type="module" src="raft-playground.js"></script>`;
  await openHostPage(page, `${head}<raft-playground controls="full"></raft-playground>`);
  const playground = new Playground(page);
  await playground.ready();
  return playground;
}
