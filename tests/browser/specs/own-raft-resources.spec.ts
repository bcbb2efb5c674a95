/** Where Go's compiler is missing, and when it is released. */
import { raftFiles } from '../../go/fixture.mjs';
import { expect, type Playground, test } from '../page';

function dropRaft(playground: Playground): Promise<void> {
  return playground.call((element, texts) => {
    const dataTransfer = new DataTransfer();
    for (const [name, text] of Object.entries(texts)) dataTransfer.items.add(new File([text], name));
    element.dispatchEvent(new DragEvent('drop', { dataTransfer }));
  }, raftFiles());
}

test.describe('without the folder go/', () => {
  test.use({ expected: [/404/] });

  test('a site asks its owner for the compiler, and the npm package names where to find it', async ({
    playground,
    page,
  }) => {
    await page.route('**/go/manifest.json', (route) => route.fulfill({ status: 404 }));
    const problem = playground.host.locator('.own-problem');
    await dropRaft(playground);
    await expect(problem).toContainText('This site was built without the Go compiler');

    // The package's scripts import this module.
    await page.route('**/asset-url.js', (route) =>
      route.fulfill({ path: `${import.meta.dirname}/../../../web/bundling/package/asset-url.js` }),
    );
    await page.evaluate((url) => import(url).then(() => undefined), '/asset-url.js');
    await dropRaft(playground);
    await expect(problem).toContainText(/The npm package has no Go compiler.*cargo xtask play/);
  });
});

for (const hasTouch of [true, false]) {
  test.describe(hasTouch ? 'on a touch screen' : 'with a mouse', () => {
    test.use({ hasTouch });

    test(`the compiler is released ${hasTouch ? 'at once' : 'after ten minutes'}`, async ({ playground, page }) => {
      // A stand-in that rejects the sources saves the seconds of a real build. The page treats its worker alike.
      const rejects = "onmessage = () => postMessage({ failure: { kind: 'compile', text: 'rejected' } });";
      await page.route('**/worker-*.js', (route) => route.fulfill({ contentType: 'text/javascript', body: rejects }));
      await page.route('**/go/manifest.json', (route) => route.fulfill({ json: { bytes: 1 } }));
      await page.clock.install();
      const ended = await page.evaluateHandle(() => {
        const count = { workers: 0 };
        Worker.prototype.terminate = () => void (count.workers += 1);
        return count;
      });
      await dropRaft(playground);
      await expect(playground.host.locator('.own-problem')).toContainText('rejected');
      expect(await ended.jsonValue()).toEqual({ workers: hasTouch ? 1 : 0 });
      await page.clock.fastForward('10:00');
      expect(await ended.jsonValue()).toEqual({ workers: 1 });
    });
  });
}
