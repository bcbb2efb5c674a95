// Records the README's animation on the built site: circle the leader, write to both sides, heal, read a message.
//   node animation.mjs ../../docs/playground.gif
import { writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { withSite } from './site.mjs';
import { centreOf, loopRound } from './strokes.mjs';

/** @typedef {import('../../web/src/raft-playground').RaftPlayground} RaftPlayground */
/** @typedef {import('./geometry').Point} Point */
/** @typedef {{ png: string, pointer: Point, hundredths: number }} Picture */

const SIZE = { width: 1280, height: 720 };
const WEB = resolve(import.meta.dirname, '../../web');
const HUNDREDTHS_PER_STEP = 6;
const READING_HUNDREDTHS = 150;
const STEPS_MAX = 200;

const [file] = process.argv.slice(2);
if (!file) {
  console.error('usage: node animation.mjs FILE.gif');
  process.exit(1);
}

/**
 * Time advances only between pictures, so the result does not depend on the machine's speed.
 * @param {import('@playwright/test').Page} page
 */
async function record(page) {
  const host = page.locator('raft-playground');
  /** @type {Picture[]} */
  const pictures = [];
  let pointer = { x: SIZE.width / 2, y: SIZE.height / 2 };

  const step = async (virtualMs = 0, hundredths = HUNDREDTHS_PER_STEP) => {
    await host.evaluate((element, ms) => /** @type {RaftPlayground} */ (element).advance(ms), virtualMs);
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
    pictures.push({ png: (await page.screenshot()).toString('base64'), pointer, hundredths });
  };
  const follow = async (/** @type {Point[]} */ path, stepMs = 1) => {
    for (pointer of path) {
      await page.mouse.move(pointer.x, pointer.y);
      await step(stepMs);
    }
  };
  const glideTo = (/** @type {Point} */ { x, y }, stepMs = 1) =>
    follow([0.15, 0.4, 0.7, 0.9, 1].map((share) => ({ x: pointer.x + (x - pointer.x) * share, y: pointer.y + (y - pointer.y) * share })), stepMs);
  const press = async (/** @type {string} */ selector) => {
    await glideTo(await centreOf(host.locator(selector)), 0);
    await page.mouse.click(pointer.x, pointer.y);
  };
  const playUntil = async (/** @type {string} */ text, /** @type {number} */ stepMs, stepsMin = 0) => {
    for (let steps = 0; steps < stepsMin || !(await host.getByText(text).first().isVisible()); steps += 1) {
      if (steps === STEPS_MAX) throw new Error(`the page never showed "${text}"`);
      await step(stepMs);
    }
    await step(0, READING_HUNDREDTHS);
  };

  const centre = (/** @type {number} */ id) => centreOf(host.locator(`.hit-server[data-server="${id}"]`));

  /** Waits until the entry that replaces the old leader's is half way there, then reads and delivers it. */
  const readOverwrite = async (/** @type {number} */ oldLeader) => {
    for (let steps = 0; steps < STEPS_MAX; steps += 1) {
      const { time_ms, messages_in_flight } = await host.evaluate((element) => /** @type {RaftPlayground} */ (element).state());
      const append = messages_in_flight.find(({ to, fields }) => to === oldLeader && Array.isArray(fields?.['entries']) && fields['entries'].length > 0);
      if (!append) {
        await step(3);
        continue;
      }
      await step(Math.max(0, (append.sent_ms + append.arrives_ms) / 2 - time_ms));
      const [from, to] = [await centre(append.from), await centre(append.to)];
      await glideTo({ x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 }, 0);
      await page.mouse.click(pointer.x, pointer.y);
      await host.locator('.message-card').getByText('conflicts').waitFor();
      await step(0, 4 * READING_HUNDREDTHS);
      await press('[data-command="deliver"]');
      await step(0, READING_HUNDREDTHS);
      return press('[data-part="message-close"]');
    }
    throw new Error('no entry was sent to the old leader');
  };

  const leader = await host.evaluate(async (element) => {
    const playground = /** @type {RaftPlayground} */ (element);
    await playground.ready;
    playground.pause();
    playground.reset({ seed: 1, servers: 5 });
    playground.advance(400);
    return playground.state().servers.findIndex(({ role }) => role === 'leader') + 1;
  });
  await page.waitForLoadState('networkidle');
  const loop = loopRound(await centre(leader), await centre((leader % 5) + 1), 90, { from: 0.25, steps: 30 });
  await glideTo(loop[0] ?? pointer);
  await page.mouse.down();
  await follow(loop);
  await page.mouse.up();
  await playUntil('2 of 5: waits', 1);
  await press('.group-label.stuck button');
  await playUntil('3 of 5: commits', 8);
  await press('.group-label.commits button');
  await playUntil('3: OK', 4, 20);
  await press('.deck [data-action^="heal"]');
  await readOverwrite(leader);
  await playUntil('x=1 is lost', 4, 10);
  await step(0, 2 * READING_HUNDREDTHS);
  return pictures;
}

/**
 * Runs in an empty page, which can decode the screenshots. They lack the pointer, so it is added.
 * @param {{ pictures: Picture[], width: number, height: number }} film
 */
async function encode({ pictures, width, height }) {
  const { ColourCount, GifWriter } = /** @type {typeof import('../../web/src/export/gif')} */ (Reflect.get(window, 'gif'));
  const ctx = /** @type {OffscreenCanvasRenderingContext2D} */ (new OffscreenCanvas(width, height).getContext('2d'));
  const pixelsOf = async (/** @type {Picture} */ { png, pointer }) => {
    ctx.drawImage(await createImageBitmap(await (await fetch(`data:image/png;base64,${png}`)).blob()), 0, 0);
    const arrow = new Path2D(`M${pointer.x} ${pointer.y}v22l6-6h10z`);
    ctx.strokeStyle = 'white';
    ctx.lineWidth = 3;
    ctx.stroke(arrow);
    ctx.fill(arrow);
    return new Uint32Array(ctx.getImageData(0, 0, width, height).data.buffer);
  };
  const colours = new ColourCount();
  for (const picture of pictures) colours.add(await pixelsOf(picture));
  const gif = new GifWriter(width, height, colours.palette());
  for (const picture of pictures) gif.add(await pixelsOf(picture), picture.hundredths);
  return [...new Uint8Array(await gif.end().arrayBuffer())];
}

await withSite(async (browser, address) => {
  const page = await browser.newPage({ viewport: SIZE, colorScheme: 'light', serviceWorkers: 'block' });
  await page.addInitScript(() => localStorage.setItem('raft-playground.visited', '1'));
  await page.goto(address);
  const pictures = await record(page);

  // The page's own GIF writer.
  const esbuild = createRequire(`${WEB}/`)('esbuild');
  const bundle = await esbuild.build({ entryPoints: [`${WEB}/src/export/gif.ts`], bundle: true, globalName: 'gif', write: false });
  const encoder = await browser.newPage();
  await encoder.addScriptTag({ content: bundle.outputFiles[0].text });
  await writeFile(file, Buffer.from(await encoder.evaluate(encode, { pictures, ...SIZE })));
});
