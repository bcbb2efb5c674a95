/**
 * Each released id of a shipped lesson that has changed since, with the current id. Progress under a former id continues,
 * so list one only if the steps and answers are the same. The grader also replays work on the former lesson.
 */
export const CURRENT_IDS: ReadonlyMap<string, string> = new Map([
  ['5ea1a302', '0e0a816b'], // asked-twice
  ['55728835', 'dd3250dc'], // bug-of-2015
  ['9a0cb491', 'c00a7167'], // counting-copies
  ['4caf43e2', 'edbdd523'], // deposed-leader
  ['b92c34d8', '482dc616'], // figure-7
  ['1d37dcb1', '8b240a45'], // figure-8
  ['724cc456', 'a21f0294'], // joining-and-leaving
  ['629a0c54', '3c6c1831'], // joint-consensus
  ['089bad46', '601788f7'], // late-message
  ['c44a38b2', 'f740d860'], // lease
  ['2efc7407', '83567757'], // log-matching
  ['f9bc53e7', '5c3c95b2'], // longer-is-not-newer
  ['869e4956', '9729bf3e'], // lying-disk
  ['56a92aaf', 'ad4cc100'], // one-order
  ['b84bbe54', '948cd553'], // partial-links
  ['00832318', '35814849'], // partition
  ['52c6e7ba', 'c84f9c53'], // pre-vote
  ['69c64ef7', '608a7c5f'], // questions/add-or-remove-first
  ['8f9dcf99', 'fbf97116'], // questions/after-restart
  ['8ab2d58c', '7542cf07'], // questions/applied-how-often
  ['8c856fed', '777c6568'], // questions/ask-follower
  ['e52ba769', '58a8a085'], // questions/candidate-meets-leader
  ['fd974290', '17823b5d'], // questions/commit-then-crash
  ['626745d0', 'efbbcce3'], // questions/configuration-at-commit
  ['8fb03570', 'a23ee51e'], // questions/cut-off-leader
  ['53c8c8bb', '86552e27'], // questions/empty-entry
  ['c60ef89f', 'ba3652af'], // questions/filter-duplicates
  ['b3886924', 'bcd71525'], // questions/flaky-lab
  ['4377d897', '385c2478'], // questions/follower-reads
  ['8da9a9fc', '6f9b3637'], // questions/four-indexes
  ['e8f01c9b', 'd0b9b309'], // questions/huge-term
  ['884e8837', '221e2d1f'], // questions/inherited-entries
  ['1f5f2c99', 'd1a90967'], // questions/late-reply
  ['563f77f0', 'dd891b00'], // questions/leader-dies
  ['1786bd2f', '97d7517d'], // questions/majority-dies
  ['b60fa593', 'bf4b1358'], // questions/no-leader
  ['32f737f0', 'e152b7d9'], // questions/nobody-takes-over
  ['fd85c02a', '50356234'], // questions/odd-number
  ['2ea40107', '3d718b50'], // questions/old-term-entry
  ['cf3c4eda', '34733d74'], // questions/pre-vote-or-check-quorum
  ['52893102', 'f876eeee'], // questions/removed-server
  ['837c9786', '2ec4c895'], // questions/split-for-ever
  ['69e5400f', 'abb818c7'], // questions/stale-read
  ['e231a09b', '78bab08d'], // questions/two-leaders
  ['a2e30899', 'c0cb50aa'], // questions/two-of-three-died
  ['e2db4088', 'adb1722d'], // questions/vote-is-split
  ['e26256c8', 'b3a3589c'], // questions/vote-twice
  ['3e6bfca8', '9838015d'], // questions/which-timeouts
  ['ea299ad8', '1872b26c'], // questions/who-can-win
  ['242df1d1', '75bea7db'], // questions/wiped-disk
  ['f16801fa', '2331622c'], // questions/write-timed-out
  ['925a64d4', '0da82617'], // reads
  ['0c2d67bd', 'da80b388'], // safe-to-apply
  ['756d31e5', 'da673c4d'], // snapshot
  ['370e11d0', '9f699544'], // split-vote
  ['7b0b8bc3', '9969d4f1'], // terms
  ['edffec98', '9969d4f1'], // terms
  ['8e93c748', '31b2d424'], // timeouts
  ['5685b09a', '3a2cda64'], // transfer
  ['f24576ed', '4e89211c'], // two-of-five
  ['f80b1d1e', 'fc87cdf3'], // who-knows-first
]);

export const currentId = (id: string): string => CURRENT_IDS.get(id) ?? id;
