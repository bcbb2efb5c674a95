/** Opens the page Practise, or a place in a round of "Ten questions". */

import type { FeatureRequest } from '../../controller/feature';
import { showPage } from '../../controller/navigation';
import type { UiController } from '../../controller/ui-controller';
import { addTexts, type FeatureTexts } from '../../i18n/feature-texts';
import { adopt } from '../../ui/adopt-styles';
import { PRACTISE_ADDRESS, readName } from '../../views/story/address';
import { storyTexts } from '../../views/story/story-texts';
import { readRoundPlace } from './address';
import { openRound } from './ask';
import { practisePage } from './page';
import styles from './styles/practise.css';
import * as en from './texts/en';

export const texts: FeatureTexts<typeof en> = { en, 'zh-Hans': () => import('./texts/zh-Hans') };

export async function open(ui: UiController, request: FeatureRequest): Promise<void> {
  const { signal } = ui.activity;
  await addTexts(storyTexts);
  if (signal.aborted) return;
  adopt(ui.renderRoot, styles);
  const value = request.kind === 'parameters' ? request.parameters.get('practise') : null;
  const { name, wantsStory } = readName(value ?? '');
  const place = readRoundPlace(name);
  if (place) return openRound(ui, place, wantsStory);
  showPage(ui, { render: () => practisePage(ui) }, { address: PRACTISE_ADDRESS, section: 'practise', title: () => '' });
  if (value) ui.tell(en.PRACTISE.unknown(value.slice(0, 64)));
}
