/** What the service worker shows in place of a page that neither the network nor the cache has. */

import { isOutage } from './answers';
import { copyOf, SITE } from './site-files';

const SERVICE_UNAVAILABLE = 503;

async function noticeOr(failure: Response): Promise<Response> {
  const page = await copyOf('offline.html');
  if (!page) return failure;
  // It appears under the missing page's address, so that a reload tries again. That address can be in any folder.
  const html = (await page.text()).replaceAll('="./', () => `="${SITE}`);
  return new Response(html, { status: SERVICE_UNAVAILABLE, headers: { 'Content-Type': 'text/html; charset=utf-8' } });
}

/** Only a page gets the notice. A script's request fails as usual, and the script reports that. */
export function explainIfUnreachable(request: Request, answer: Promise<Response>): Promise<Response> {
  if (request.mode !== 'navigate') return answer;
  return answer.then(
    (response) => (isOutage(response) ? noticeOr(response) : response),
    () => noticeOr(Response.error()),
  );
}
