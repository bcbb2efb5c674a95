/** 页面标题，以及地址无法打开时的提示。 */

import type { Catalogue } from '../catalogue';

export const places: Catalogue['places'] = {
  sections: { play: '试玩', learn: '学习', practise: '练习', code: '编程' },
  noScene: (name) => `没有名为“${name}”的场景。请从列表中选择。`,
  fileNotKept: '页面不会保存你的文件。请重新打开它们以继续。',
};
