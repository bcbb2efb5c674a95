/** 场景的控件。 */

import type { Catalogue } from '../catalogue';

export const sceneControls: Catalogue['sceneControls'] = {
  laboratory: '超时实验室',
  steps: '场景的步骤',
  next: '下一步',
  nextScene: '下一个场景',
  afterTour: '接下来做什么？',
  changed: '你改变了这次运行。按“重新开始”回到原来的场景。',
};
