/** What the search box knows about how people ask. */

import { spoken } from '../registry';

export const SEARCH_WORDS = spoken('searchWords', {
  /** Words that carry no meaning in a question. */
  fillers:
    'a an and are as at be but by can could did do does for from get gets happen happens has have how i if in is it its may me my of on or s should that the then there these this to was we what when which while who why will with would you',
  /** Groups of words, each led by the one that the page uses. */
  synonyms:
    'server node nodes machine machines peer peers replica replicas/crash kill kills killed die dies died dead death fail fails failed failure/leader master primary/majority quorum/partition netsplit partitioned isolate isolated disconnect/lost lose loses losing loss/write written wrote/two 2/three 3/five 5/ever forever/odd even/disk persist persisted persistence/huge high higher/disturb disrupt disrupts upset',
  /** Other words for lessons, scenes and actions, by the id of their search result. */
  keywords: {
    'lesson:figure-8': 'commit rule',
    'lesson:asked-twice': 'sessions, exactly once, idempotent',
    'lesson:reads': 'ReadIndex, linearizable reads',
    'lesson:pre-vote': 'disruptive server',
    'lesson:joint-consensus': 'membership change',
    'lesson:joining-and-leaving': 'learner',
    'scene:introduction': 'what is raft, how it works, introduction, tutorial, tour, lesson',
    'scene:leader-dies': 'crash, failover, how long does an election take',
    'scene:two-leaders': 'network partition, split brain, multiple leaders',
    'scene:split-vote': 'split, tie, equal timeouts, two candidates',
    'scene:majority-dies': 'quorum lost, no majority, three of five, unavailable, outage',
    'scene:cut-off-leader': 'write to the old leader, lost write, partition, minority, data loss',
    'scene:ask-follower': 'redirect, forward a request, not the leader',
    'scene:figure-6': 'log replication, catch up',
    'scene:figure-7': 'log conflict, repair, truncate',
    'scene:figure-8': 'figure 8',
    'scene:figure-10': 'membership change, reconfiguration',
    'action:laboratory': 'histogram, figure 16, measure election times, experiment, downtime',
    'action:part': 'partition, network partition, split, cut the network',
    'action:add-server': 'node, new node, grow, scale out',
    'action:heal': 'reconnect, end the partition',
    'action:crash': 'stop a server, shut down',
    'action:restart': 'revive, recover, reboot',
    'action:propose': 'propose, put, set',
    'action:slower': 'slow motion, slow down, speed',
    'action:faster': 'fast forward, speed up',
    'action:present': 'full screen, fullscreen, presentation, slides, projector',
    'action:hunt': 'find a bug',
    'action:own-raft':
      'raft.go, run my raft.go, 6.824, 6.5840, MIT lab, Go lab, debug, debug my raft, test my implementation, my code',
    'action:build': 'implement raft, write raft, editor, programming',
    'action:worksheet': 'worksheet, handout, exercise sheet, PDF',
    'action:open-trace': 'import, recording, own implementation',
  },
  worksheet: { name: 'Print a worksheet', about: 'the exercises of this lesson', needsLesson: 'Open a lesson first.' },
  minutes: (minutes: number) => `${minutes} min`,
});
