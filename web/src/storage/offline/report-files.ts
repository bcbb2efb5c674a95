/** Reports the files that a page loads to the service worker, which caches them. */

/** Reports the files so far, and from now on each further one. */
export function reportFiles(registration: ServiceWorkerRegistration): void {
  const loaded = new Set(performance.getEntriesByType('navigation').map(({ name }) => name));
  const report = (urls: Iterable<string>): void => {
    // The page of a first visit may be closed before its worker is active. A message to an earlier worker would wake it
    // while Chromium replaces it, and the new one would then keep waiting.
    (registration.installing ?? registration.waiting ?? registration.active)?.postMessage([...urls]);
  };
  report(loaded);
  new PerformanceObserver((files) => {
    const urls = files.getEntries().map(({ name }) => name);
    for (const url of urls) loaded.add(url);
    report(urls);
  }).observe({ type: 'resource', buffered: true });
  // The worker of an updated site has a new cache.
  registration.addEventListener('updatefound', () => report(loaded));
}
