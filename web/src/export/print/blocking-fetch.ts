import { DownloadError } from '../../engine/load-error';

/** Fetches a file synchronously. Only for printing: browsers lay out the paper as soon as `beforeprint` returns. */
export function blockingFetch(url: URL): Uint8Array<ArrayBuffer> {
  const request = new XMLHttpRequest();
  request.open('GET', url, false);
  // A synchronous request can only return text. In this encoding, the low byte of each character is the file's byte.
  request.overrideMimeType('text/plain; charset=x-user-defined');
  request.send();
  if (request.status !== 200) throw new DownloadError(url.pathname, request.status);
  return Uint8Array.from(request.responseText, (character) => character.charCodeAt(0));
}
