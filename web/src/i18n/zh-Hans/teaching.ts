/** 打开、保存和打印课程。 */

import type { Catalogue } from '../catalogue';

export const teaching: Catalogue['teaching'] = {
  unknown: (attribute, found, names) => `${attribute} 是 ${found}；应为 ${names} 之一`,
};
