import type { Playground } from './page';

/** Paints the ring or the table of logs again, and returns the texts on its canvas. */
export async function paintedTexts(playground: Playground, region: '.stage' | '.logs'): Promise<string[]> {
  await playground.settled();
  return playground.call(async (element, region) => {
    const ctx = element.shadowRoot?.querySelector<HTMLCanvasElement>(`${region} canvas`)?.getContext('2d');
    if (!ctx) throw new Error(`${region} has no canvas`);
    const texts: string[] = [];
    const fillText = ctx.fillText.bind(ctx);
    ctx.fillText = (text, ...place): void => {
      texts.push(text);
      fillText(text, ...place);
    };
    // The table is painted only after a change, such as one of the density.
    const density = Object.getOwnPropertyDescriptor(window, 'devicePixelRatio') as PropertyDescriptor;
    window.devicePixelRatio += 1e-6;
    element.advance(0);
    await new Promise(requestAnimationFrame);
    Reflect.deleteProperty(ctx, 'fillText');
    Object.defineProperty(window, 'devicePixelRatio', density);
    element.advance(0);
    if (texts.length === 0) throw new Error(`${region} was not painted`);
    return texts;
  }, region);
}
