/** The controls of a scene. */

import { spoken } from '../registry';

export const SCENE_CONTROLS = spoken('sceneControls', {
  laboratory: 'Timeout laboratory',
  steps: 'Steps of the scene',
  next: 'Next step',
  nextScene: 'Next scene',
  afterTour: 'What next?',
  changed: 'You changed this run. “Start again” returns to the scene.',
});
