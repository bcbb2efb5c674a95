/** Fills the late parts of the catalogue. Each of their English files imports this, so it runs before their texts are read. */

import { type LateParts, lateParts } from './late-parts';
import { workshop } from './workshop';
import { workshopEditor } from './workshop-editor';
import { workshopHelp } from './workshop-help';
import { workshopInterface } from './workshop-interface';
import { workshopSaving } from './workshop-saving';
import { workshopStages } from './workshop-stages';

const parts: LateParts = { workshop, workshopEditor, workshopHelp, workshopInterface, workshopSaving, workshopStages };

for (const name of Object.keys(parts) as (keyof LateParts)[]) Object.assign(lateParts[name], parts[name]);
