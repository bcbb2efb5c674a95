import type { Difference } from '../../engine/types';
import type { Owner } from '../../shell/host';
import type { PastHost } from './timeline';

/** What time line and branches do to the run of an element. */
export const pastHost = (owner: Owner): PastHost => ({
  attempt: (act) => void owner.ui.attempt(act),
  bookmarks: owner.ui.bookmarks,
  diff: (a, b) => {
    const { live, ui } = owner;
    let found: Difference | undefined;
    ui.attempt(() => (found = live?.guarded(() => live.cluster.diff(a, b))));
    return found;
  },
  beside: (a, b) => owner.ui.reveal([a, b]),
  visit: (branch, us, at) =>
    void owner.ui.attempt(() => {
      if ('number' in at) {
        owner.switchBranch(branch);
        owner.goTo(us, at.number);
      } else owner.ui.visit({ branch, timeUs: us, events: at.events });
    }),
  seek: (us) => void owner.ui.attempt(() => owner.seek((owner.live?.within(us) ?? us) / 1000)),
  goToMark: (mark) => void owner.ui.attempt(() => owner.goToMark(mark)),
  switchBranch: (branch) => void owner.ui.attempt(() => owner.switchBranch(branch)),
  renameBranch: (branch, name) => void owner.ui.attempt(() => owner.renameBranch(branch, name)),
});
