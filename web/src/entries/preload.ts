/** page-preload.js, which index.html runs as soon as it has arrived. */

import { preloadEngineOfAddress, preloadScripts } from '../element/preload-address';
import { storedLanguage } from '../storage/preferences';

preloadEngineOfAddress();
preloadScripts(storedLanguage());
