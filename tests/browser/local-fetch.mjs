// Preloaded into the frameworks' servers. Next.js asks the internet for its latest version, and has no setting against that.
const { fetch } = globalThis;

globalThis.fetch = async (resource, options) => {
  const { hostname } = new URL(resource instanceof Request ? resource.url : resource);
  if (!['', '127.0.0.1', 'localhost'].includes(hostname)) throw new TypeError(`tests make no requests to ${hostname}`);
  return fetch(resource, options);
};
