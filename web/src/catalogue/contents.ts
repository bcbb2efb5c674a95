import type { Catalogue } from './catalogue';

/** site/catalogue.mjs fills this with the items of the build. */
export default { chapters: [], tour: { title: { en: '' }, lessons: [] }, essays: [], items: [] } as Catalogue;
