/** Requests all that an address of the site will need, before the playground's own script has arrived. */

import { featureOfAddress, featureWithEngine } from '../controller/feature';
import { FEATURES } from '../features/index';
import { firstOf } from '../i18n/languages';
import { preloadEngine, preloadPart } from '../ui/preload';

export function preloadScripts(storedLanguage: string | null): void {
  const parameters = new URLSearchParams(location.search);
  const { tag } = firstOf([parameters.get('lang'), storedLanguage, ...navigator.languages]);
  const feature = featureOfAddress(FEATURES, location);
  preloadPart('first', tag);
  if (feature || ['scene', 'present'].some((name) => parameters.has(name))) preloadPart('panels', tag);
  if (feature) preloadPart(feature.name, tag);
}

/** The element may be quicker. It then fetches the engine itself, and a preload would fetch it again. */
export function preloadEngineOfAddress(): void {
  if (customElements.get('raft-playground')) return;
  preloadEngine(featureWithEngine(FEATURES, featureOfAddress(FEATURES, location), location.search)?.name ?? 'first');
}

/** A frame that is out of view needs no engine. */
export function preloadEngineIfInView(): void {
  const sight = new IntersectionObserver(([entry]) => {
    sight.disconnect();
    if (entry?.isIntersecting) preloadEngineOfAddress();
  });
  sight.observe(document.documentElement);
}
