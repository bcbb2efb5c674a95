/** The other parts that nearly every visit loads, as one script. The classic script plays a scene without them. */

export { ElectionPace } from '../controller/election-pace';
export { Print } from '../export/print/print';
export { Client } from '../stage/client';
export { keepForLater } from '../storage/offline/register';
export { CaptionBand } from '../views/captions/caption-band';
export { PartitionView } from '../views/partition/partition-view';
export { Invitation } from './scenes/invitation';
