import type { FeatureRequest } from '../../controller/feature';
import type { UiController } from '../../controller/ui-controller';
import type { FeatureTexts } from '../../i18n/feature-texts';
import { openFromAddress } from './from-address';
import { openerOf } from './opener';
import * as en from './texts/en';

export const texts: FeatureTexts<typeof en> = { en, 'zh-Hans': () => import('./texts/zh-Hans') };

const byName = (a: File, b: File): number => a.name.localeCompare(b.name, 'en', { numeric: true });

export async function open(ui: UiController, request: FeatureRequest): Promise<void> {
  if (request.kind === 'files') await openerOf(ui).open([...request.files].sort(byName), {}, request.refusal);
  else if (request.kind === 'src') await openerOf(ui).load([request.file]);
  else if (request.kind === 'parameters') openFromAddress(ui, request.parameters);
}
