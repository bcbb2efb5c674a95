/** What the search box knows about how people ask. */

import { spoken } from '../registry';

export const SEARCH_WORDS = spoken('searchWords', {
  /** Words that carry no meaning in a question. */
  fillers: 'a an and are as at be but by can could did do does for from get gets happen happens has have how i if in is it its may me my of on or s should that the then there these this to was we what when which while who why will with would you',
  /** Groups of words, each led by the one that the page uses. */
  synonyms: 'server node nodes machine machines peer peers replica replicas/crash kill kills killed die dies died dead death/leader master primary/majority quorum/partition netsplit partitioned isolate isolated disconnect/lost lose loses losing loss/write written wrote/two 2/three 3/five 5/ever forever/odd even/disk persist persisted persistence/huge high higher/disturb disrupt disrupts upset',
  /** Other words for scenes and actions, by the id of their search result. */
  keywords: {
    'scene:introduction': 'what is raft, how it works, introduction, tutorial, tour, lesson',
    'scene:leader-dies': 'crash, failover, how long does an election take',
    'scene:two-leaders': 'network partition, split brain, multiple leaders',
    'scene:split-vote': 'split, tie, equal timeouts, two candidates',
    'scene:majority-dies': 'quorum lost, no majority, three of five, unavailable, outage',
    'scene:cut-off-leader': 'write to the old leader, lost write, partition, minority, data loss',
    'scene:ask-follower': 'redirect, forward a request, not the leader',
    'scene:figure-6': 'log replication, catch up',
    'scene:figure-7': 'log conflict, repair, truncate',
    'scene:figure-10': 'membership change, reconfiguration',
    'action:laboratory': 'histogram, figure 16, measure election times, experiment, downtime',
    'action:part': 'network partition, split, cut the network',
    'action:add-server': 'node, new node, grow, scale out',
    'action:heal': 'reconnect, end the partition',
    'action:crash': 'stop a server, shut down',
    'action:restart': 'revive, recover, reboot',
    'action:propose': 'write, put, set',
    'action:slower': 'slow motion, slow down, speed',
    'action:faster': 'fast forward, speed up',
    'action:present': 'full screen, fullscreen, presentation, slides, projector',
    'action:hunt': 'break raft, find a bug',
    'action:first-screen': 'welcome, guide, home',
    'action:open-trace': 'import, recording, own implementation',
  },
  /** Frequent questions with short answers. */
  questions: {
    odd: ['Why an odd number of servers? Why not two?', 'A majority of 4 is 3, so 4 servers survive one failure, just as 3 do. Two survive none.'],
    alone: ['Two of three died: why does the last one not carry on alone?', 'The others might only be cut off, and still be committing.'],
    noSuccessor: ['The leader died and nobody takes over. Why?', 'A candidate has to reach a majority of all voters, counting those that are down.'],
    oldTerm: ['Why is an old-term entry on a majority not yet committed?', 'A server with a newer last entry can still win and overwrite it (Figure 8).'],
    committedSurvives: ['The leader commits and crashes before telling anyone. Is the entry lost?', 'No. A majority has it, and votes only for a server that has it too.'],
    inherited: ['What becomes of the uncommitted entries of a new leader?', 'It keeps them, and commits them with the first entry of its own term.'],
    hugeTerm: ['A server comes back with a huge term: why does it upset the leader?', 'Any higher term deposes a leader. Pre-Vote keeps the term of a cut-off server from growing.'],
    preVote: ['Pre-Vote or CheckQuorum: which helps with what?', 'Pre-Vote stops hopeless elections. CheckQuorum makes a cut-off leader step down. Use both.'],
    noLeader: ['What happens to requests while there is no leader?', 'They are refused or time out. Clients retry until a leader is elected.'],
    retry: ['My write timed out. Was it done? May I retry?', 'The client cannot know. With sessions, a retried write is applied only once.'],
    stale: ['Can I read stale data from an old leader or a follower?', 'Yes, unless a majority confirms the leader before the read is answered.'],
    noOp: ['Why does a new leader write an empty entry?', 'Committing this no-op also commits the entries of earlier terms.'],
    indexes: ['commitIndex, lastApplied, matchIndex, nextIndex: what is the difference?', 'The last entry that is committed, applied, or known to be on a follower, and the next to send.'],
    lateReply: ['A reply arrives late or twice. What breaks?', 'Nothing, if replies of older terms are ignored and each server counts once.'],
    whoWins: ['Given these logs, who can win?', 'Any server whose log is at least as new as those of a majority: by last term, then by length.'],
    voteTwice: ['May a server vote twice in one term? What is votedFor for?', 'No, or two candidates could win. votedFor stores the vote, also across a restart.'],
    candidate: ['A candidate hears from a leader of its own term, but the logs differ. What now?', 'It becomes a follower, and the leader repairs its log.'],
    timeouts: ['Which timeouts should I choose? Why does my leader keep changing?', 'The election timeout has to be well above the heartbeat interval plus the network delay.'],
    splitForever: ['Can votes split for ever?', 'In theory, and with equal timeouts. Random timeouts make each repeat unlikely.'],
    removed: ['Why does a removed or re-added server disturb the cluster?', 'It gets no heartbeats, and starts elections. Pre-Vote with CheckQuorum stops the disturbance.'],
    wiped: ['I wiped a server’s disk and let it rejoin. Is that safe?', 'No: it has lost its vote and acknowledged entries. Remove it, and add it as a new server.'],
    persisted: ['After a restart, what is replayed, and what must be on disk?', 'Term, vote and log are on disk. Committed entries after the snapshot are applied again.'],
    lab: ['Why does my lab fail one run in a hundred?', 'Usually a rare order of messages and crashes. Open a trace of a failing run to have it checked.'],
  },
});
