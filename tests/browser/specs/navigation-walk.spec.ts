/** A random walk through the site, compared after each move with a model of the browser's history. */
import type { Page } from '@playwright/test';
import { expect, Playground, test } from '../page';
import { type Pick, picker } from '../picker';
import { expectPlace, follow, type Place, PLACES } from '../places';

const WALKS = Number(process.env['RAFT_TEST_WALKS'] ?? 1);
/** Fewer than the 50 entries that a browser keeps. */
const MOVES = 40;

test.use({ contextOptions: { reducedMotion: 'reduce' } });

class History {
  readonly entries: Place[];
  position = 0;

  constructor(first: Place) {
    this.entries = [first];
  }

  get current(): Place {
    return this.entries[this.position] as Place;
  }

  /** A link to the current place adds no entry. */
  visit(place: Place): void {
    if (place !== this.current) this.entries.splice(++this.position, Infinity, place);
  }
}

/** Each move acts on the page and on the model. */
function movesOf(page: Page, model: History, pick: Pick): Record<string, () => Promise<unknown>> {
  const link = async (): Promise<void> => {
    model.visit(pick(Object.values(PLACES)));
    await follow(page, model.current.address);
    await page.waitForURL(({ search, hash }) => search + hash === model.current.address);
  };
  const step = async (by: 1 | -1): Promise<void> => {
    if (!model.entries[model.position + by]) return link();
    model.position += by;
    // `page.goBack()` also returns when the page only replaces its address.
    await page.evaluate(
      (delta) =>
        new Promise<void>((resolve) => {
          addEventListener('popstate', () => resolve(), { once: true });
          history.go(delta);
        }),
      by,
    );
  };
  return {
    link,
    header: () => {
      const section = pick(['play', 'learn', 'practise', 'code'] as const);
      model.visit(PLACES[section]);
      return new Playground(page).section(section).click();
    },
    back: () => step(-1),
    forward: () => step(1),
    reload: () => page.reload(),
    // Nothing waits for the screens in between.
    hurry: async () => {
      await link();
      for (const by of [-1, pick([1, -1] as const), pick([1, -1] as const)] as const) await step(by);
    },
  };
}

for (let seed = 1; seed <= WALKS; seed += 1) {
  test(`screen, title and address match the history on random walk ${seed}`, async ({ page }) => {
    const pick = picker(seed);
    const model = new History(pick(Object.values(PLACES)));
    const moves = Object.entries(movesOf(page, model, pick));
    const entryCount = (): Promise<number> => page.evaluate(() => history.length);
    await page.goto(`./${model.current.address}`);
    const entriesBefore = (await entryCount()) - 1;
    await expectPlace(page, model.current);
    let path = model.current.address;
    for (let count = 0; count < MOVES; count += 1) {
      const [name, move] = pick(moves);
      await move();
      path += `, ${name} ./${model.current.address}`;
      await expectPlace(page, model.current, path);
      expect((await entryCount()) - entriesBefore, path).toBe(model.entries.length);
    }
  });
}
