/** The dialog "Bring your own Raft". */

import { spoken } from '../registry';

export const OWN_OFFER = spoken('ownOffer', {
  head: 'Bring your own Raft',
  about: 'run your raft.go, or check a trace or logs',
  build: ['Build your own Raft', 'Twelve stages in JavaScript or Python, in this page'],
  code: ['Run your raft.go', 'From the lab of MIT 6.5840 or 6.824. Crash and partition it, and search for its bugs.'],
  trace: ['Open a trace', 'Written by your Raft, in any language. See the first event that breaks a rule.'],
  logs: ['Open logs', 'From etcd, raft-rs or hashicorp/raft, or your own lines with a pattern.'],
  drop: 'You can also drop the files onto the page. Nothing is uploaded.',
  close: 'Close',
});
