/** Measures the texts of the page, in the DOM and on its canvases. */
import type { Page } from '@playwright/test';

/** Each visible text whose font is smaller than `minPx`, with its size. */
export function textsBelow(page: Page, minPx: number): Promise<string[]> {
  return page.locator('raft-playground').evaluate(async (host, minPx) => {
    const sizes: [text: string, px: number][] = [];
    const { prototype } = CanvasRenderingContext2D;
    const { fillText } = prototype;
    prototype.fillText = function (text, ...place): void {
      sizes.push([`canvas ${text}`, Number(/([\d.]+)px/.exec(this.font)?.[1])]);
      fillText.call(this, text, ...place);
    };
    // Pausing paints the ring again. The table of logs also needs a change, such as one of the density.
    const density = Object.getOwnPropertyDescriptor(window, 'devicePixelRatio') as PropertyDescriptor;
    window.devicePixelRatio += 1e-6;
    (host as HTMLElement & { pause(): void }).pause();
    await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
    prototype.fillText = fillText;
    Object.defineProperty(window, 'devicePixelRatio', density);
    if (sizes.length === 0) throw new Error('the stage was not painted');

    for (const element of host.shadowRoot?.querySelectorAll('*') ?? []) {
      const texts = [...element.childNodes].filter((node) => node instanceof Text);
      const text = texts.map(({ data }) => data.trim()).join('');
      if (text && element.checkVisibility({ visibilityProperty: true }) && !element.closest('.unseen'))
        sizes.push([text, parseFloat(getComputedStyle(element).fontSize)]);
    }
    return [...new Set(sizes.filter(([, px]) => px < minPx).map(([text, px]) => `${px} px: ${text}`))];
  }, minPx);
}
