/** The one link that starts or continues the course. */

import { html, nothing } from 'lit';
import { offeredCatalogue } from '../../catalogue/offered';
import { hasCourse } from '../../controller/feature';
import { hrefOf } from '../../controller/place';
import type { UiController } from '../../controller/ui-controller';
import { itemToContinue, lastWorkedOn } from '../../storage/progress/course';
import { lessonStore } from '../../storage/progress/lessons';
import { progress } from '../../storage/progress/progress';
import { labelOf } from '../../views/guide/related';
import { linkButton } from '../../views/parts/button';
import { LEARN } from './texts/en';

export function continueLink(ui: UiController): unknown {
  if (!hasCourse(ui)) return nothing;
  const catalogue = offeredCatalogue();
  const next = itemToContinue(catalogue, progress, lessonStore);
  const invite = lastWorkedOn(catalogue, progress) ? LEARN.continue : LEARN.start;
  const [address, text] = next ? [next.address, invite(labelOf(next))] : ['?practise', LEARN.finished];
  const label = html`<span>${text} <span aria-hidden="true">→</span></span>`;
  return linkButton({ part: 'continue', label, look: 'primary', href: hrefOf(ui, address) });
}
