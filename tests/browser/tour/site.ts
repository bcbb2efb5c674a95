/**
 * Passes the site to the toured browser, with its headers, and adds a script to each page. WebDriver has no access to
 * the console, so that script collects the errors. It also reports when the page has loaded.
 */
import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { PATIENCE_MS } from './webdriver';

declare global {
  interface Window {
    tourErrors: string[];
    tourTexts: string[];
  }
}

/** Runs in each page before the page's own scripts. */
function probe(): void {
  const errors: string[] = (window.tourErrors = []);
  addEventListener(
    'error',
    ({ message, target }) => {
      const { src, href, localName } = target as HTMLScriptElement & HTMLLinkElement;
      if (message) errors.push(`uncaught: ${message}`);
      else errors.push(localName === 'raft-playground' ? 'error event' : `not loaded: ${localName} ${src || href}`);
    },
    { capture: true },
  );
  addEventListener('unhandledrejection', ({ reason }) => errors.push(`uncaught: ${reason}`));
  addEventListener('securitypolicyviolation', ({ effectiveDirective, blockedURI }) =>
    errors.push(`policy: ${effectiveDirective} blocked ${blockedURI}`),
  );
  for (const level of ['error', 'warn'] as const)
    console[level] = (...values: unknown[]) => errors.push(`console: ${values.join(' ')}`);
  if (window !== top) return;
  // Each page load is a first visit. A service worker would also download the whole site.
  Reflect.deleteProperty(Navigator.prototype, 'serviceWorker');
  localStorage.clear();
  addEventListener('load', () => void fetch('/tour/loaded'));
}

const withProbe = (page: string): string =>
  page.replace('<link rel="icon"', '<script src="/tour/probe.js"></script>$&');

const ownPage = (body: string): string =>
  `<!doctype html><meta charset="utf-8"><title>Notes</title><link rel="icon" href="data:,"><body>${body}`;

export class Site {
  /** Requests that the site has answered with an error. */
  readonly failures: string[] = [];
  /** The body of notes.html, a page of somebody else. */
  notes = '';
  private readonly server: Server = createServer((request, response) => {
    this.answer(request, response).catch((error: unknown) => {
      this.failures.push(`${request.url}: ${error}`);
      response.destroy();
    });
  });

  constructor(private readonly baseURL: string) {}

  async start(): Promise<void> {
    await once(this.server.listen(0, '127.0.0.1'), 'listening');
  }

  stop(): void {
    this.server.close().closeAllConnections();
  }

  get url(): string {
    return `http://127.0.0.1:${(this.server.address() as AddressInfo).port}/`;
  }

  nextLoad(): Promise<unknown> {
    return once(this.server, 'page-loaded', { signal: AbortSignal.timeout(PATIENCE_MS) });
  }

  private async answer({ url = '/' }: IncomingMessage, response: ServerResponse): Promise<unknown> {
    const send = (type: string, body: string): unknown => response.writeHead(200, { 'content-type': type }).end(body);
    const { pathname } = new URL(url, this.url);
    if (pathname === '/tour/probe.js') return send('text/javascript', `(${probe})();`);
    if (pathname === '/notes.html') return send('text/html', withProbe(ownPage(this.notes)));
    if (pathname === '/tour/loaded') return response.writeHead(204).end(() => this.server.emit('page-loaded'));

    const file = await fetch(new URL(`.${pathname}`, this.baseURL));
    if (!file.ok) this.failures.push(`HTTP ${file.status}: ${url}`);
    const headers = new Headers(file.headers);
    for (const name of ['content-length', 'content-encoding', 'connection']) headers.delete(name);
    const isPage = headers.get('content-type')?.includes('html');
    const body = isPage ? withProbe(await file.text()) : Buffer.from(await file.arrayBuffer());
    headers.forEach((value, name) => response.setHeader(name, value));
    return response.writeHead(file.status).end(body);
  }
}
