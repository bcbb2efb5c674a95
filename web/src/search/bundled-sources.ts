import type { SearchLanguage, Source } from './entry';

/** site/search.mjs fills this with summaries of what the element can open by itself. */
export default { en: [], 'zh-Hans': [] } as Record<SearchLanguage, Source[]>;
