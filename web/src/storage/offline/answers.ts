/** Answers requests from the network or the cache, so that a page and its scripts come from the same build. */

import { cancel, later } from '../../engine/scheduler';
import { copyOf } from './site-files';

/** How long the host may take for a file of which there is a copy. */
const PATIENCE_MS = 4_000;
const FIRST_SERVER_ERROR = 500;
/** Set by xtask/src/play/answers.rs. A developer must see a running or failed build, and not the copy of an earlier one. */
const BUILD_HEADERS = ['raft-playground-building', 'raft-playground-build-failed'];

export interface FileRequest {
  readonly request: Request;
  readonly clientId: string;
  /** The page that a navigation opens. */
  readonly resultingClientId: string;
}

/** The pages that have got a file from the cache, or one that differs from its copy, by their client id. */
const builds = new Map<string, 'cached' | 'other'>();

/** A fixed file never changes, so its copy is as good as the host's. */
export const answerFixed = async (request: Request, name: string): Promise<Response> =>
  (await copyOf(name)) ?? fetch(request);

/** Keeps the browser from reusing the file for a page of another build. Also drops a redirect, which a navigation refuses. */
function forOnePage(response: Response): Response {
  if (!response.ok) return response;
  const answer = new Response(response.body, response);
  answer.headers.set('Cache-Control', 'max-age=0');
  return answer;
}

export const isOutage = ({ status, headers }: Response): boolean =>
  status >= FIRST_SERVER_ERROR && !BUILD_HEADERS.some((name) => headers.has(name));

/** The host's answer with its whole text. Undefined if the host is unreachable, faulty or slow. */
async function askHost(request: Request): Promise<{ response: Response; text: string } | undefined> {
  const waiting = new AbortController();
  const timer = later(() => waiting.abort(), PATIENCE_MS);
  try {
    const response = await fetch(request, { cache: 'no-cache', signal: waiting.signal });
    return isOutage(response) ? undefined : { response, text: await response.clone().text() };
  } catch {
    return undefined;
  } finally {
    cancel(timer);
  }
}

/** A file without a hash comes from the host if possible. After one copy, a page gets the others without waiting again. */
export async function answerFresh(
  { request, clientId, resultingClientId }: FileRequest,
  name: string,
): Promise<Response> {
  const page = request.mode === 'navigate' ? resultingClientId : clientId;
  const build = page ? builds.get(page) : undefined;
  // Old data, such as the search index, serves a page better than none. An old script or style sheet does not.
  const copy = build === 'other' && !name.endsWith('.json') ? undefined : await copyOf(name);
  if (!copy) return forOnePage(await fetch(request, { cache: 'no-cache' }));
  const answer = build === 'cached' ? undefined : await askHost(request);
  if (!answer) builds.set(page, build ?? 'cached');
  else if (answer.response.ok && answer.text !== (await copy.text())) builds.set(page, 'other');
  return forOnePage(answer?.response ?? copy);
}
