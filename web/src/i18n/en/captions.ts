/** The captions: a sentence, a detail below it, and the answer to "Why?". `value` is a written value or the name of an entry. */

import { spoken } from '../registry';
import { plural } from './grammar';

export const CAPTIONS = spoken('captions', {
  why: 'Why?',
  back: 'Back',
  entry: (index: number) => `Entry ${index}`,
  ruleOff: 'A rule is off or a disk lies, so Raft’s guarantees may not hold in this run.',
  tooFast: { text: 'Events are too fast for captions.', detail: 'Pause, or choose a lower speed.' },
  noLeader: {
    text: 'There is no leader.',
    detail: 'Each ring is a timer. When it runs out, its server asks for votes.',
    why: 'A server leads only after it wins an election. Until then, writes have to wait.',
  },
  leads: {
    text: (id: number, term: number) => `S${id} is the leader of term ${term}.`,
    detail: 'Its heartbeats restart the timers of its followers.',
    why: 'A leader stays until it fails, steps down or hears of a newer term.',
  },
  candidate: {
    text: (id: number) => `S${id} starts an election and asks for votes.`,
    detail: (needed: number, term: number) => `It takes ${plural(needed, 'vote', 'votes')} to lead term ${term}.`,
    joint: 'It takes a majority of the old voters, and a majority of the new.',
    why: 'A server starts an election when its timer runs out, or when it is told to.',
  },
  cannotWin: {
    text: (id: number) => `S${id} cannot win: it is cut off from the majority.`,
    detail: (have: number, needed: number) =>
      `It reaches ${plural(have, 'voter', 'voters')}, counting itself, and needs ${needed}.`,
    answers: (have: number, needed: number) =>
      `Only ${plural(have, 'voter', 'voters')} can answer, counting itself. It needs ${needed}.`,
    outside: (have: number, needed: number) =>
      `It needs ${plural(needed, 'vote', 'votes')} besides its own. ${have === 0 ? 'No voter' : `Only ${have}`} can answer.`,
  },
  rivals: {
    text: (names: string) => `${names} ask for votes at the same time.`,
    many: (count: number) => `${count} candidates`,
    unlike: 'They disagree about who may vote.',
  },
  splitVote: {
    text: (candidates: number, needed: number) =>
      `Split vote: ${candidates === 2 ? 'neither' : 'none'} of the ${candidates} candidates gets ${needed} votes.`,
    detail: 'The next timeout starts a new election.',
    why: 'Each server has one vote per term. Random timeouts make another split unlikely.',
  },
  elected: {
    text: (id: number, needed: number) =>
      `S${id} is the new leader: it got the ${plural(needed, 'vote', 'votes')} it needs.`,
    joint: (id: number) => `S${id} is the new leader: a majority voted for it.`,
    unproven: (id: number) => `S${id} is the new leader.`,
    term: (id: number, term: number) => `S${id} leads term ${term}.`,
    took: (ms: number) => `The election took ${ms} ms.`,
    afterCrash: (ms: number, crashed: number, sinceMs: number) =>
      `The election took ${ms} ms and ended ${sinceMs} ms after S${crashed} crashed.`,
    why: 'Each server votes once per term, so only one candidate can get a majority.',
  },
  twoLeaders: {
    text: (id: number, old: number) => `Two leaders: S${id} is elected, but S${old} still thinks it leads.`,
    many: (leaders: number, id: number) => `${leaders} servers think they lead. S${id} has the newest term.`,
    detail: (old: number, term: number) =>
      `The old leader, S${old}, cannot commit new values: a majority has reached term ${term}.`,
    why: 'The old leader has not heard of the new term. Each term still has only one leader.',
  },
  steppedDown: {
    text: (id: number) => `S${id} is no longer the leader.`,
    removed: (id: number) => `S${id} stepped down: it was removed from the voters.`,
    noQuorum: (id: number) => `S${id} stepped down: no majority answered it in time.`,
    newerTerm: (term: number) => `It learned of the newer term ${term} and became a follower.`,
    why: {
      higher_term: 'A newer term may have another leader, so a leader that hears of one steps down.',
      no_quorum: 'With CheckQuorum, a leader steps down when it no longer hears from a majority.',
      removed: 'A leader steps down once its removal from the cluster is committed.',
    },
  },
  sent: {
    text: (id: number, value: string) => `S${id} waits for others to confirm ${value}.`,
    detail: 'It is committed if a majority confirms it in this term.',
    oldLeader: (old: number, values: string) => `The old leader, S${old}, is cut off and cannot commit ${values}.`,
    why: 'A value on one server would be lost with that server, so the leader copies it first.',
  },
  stuck: {
    text: (id: number, value: string) => `S${id} accepts ${value}, but cannot commit it.`,
    reaches: (have: number, voters: number, needed: number) =>
      `It reaches ${have} of ${voters} servers, counting itself, and needs ${needed}.`,
    answers: (have: number, voters: number, needed: number) =>
      `Only ${have} of ${voters} servers can answer, counting itself. It needs ${needed}.`,
    unanswered: (id: number) => `No majority can answer the leader, S${id}.`,
    joint: (id: number, lacksOld: boolean) =>
      `The leader, S${id}, lacks a majority of the ${lacksOld ? 'old' : 'new'} voters.`,
    cutOff: (id: number) => `The leader, S${id}, cannot reach a majority.`,
  },
  committed: {
    text: (value: string) => `${value} is committed: a majority confirmed it.`,
    servers: (count: number) => plural(count, 'server', 'servers'),
    joint: (old: number, count: number) => `${old} old and ${count} new voters`,
    detail: (quorum: string) => `It takes ${quorum} to commit a new entry. Older entries commit with it.`,
    along: (value: string, index: number) => `${value} is committed together with entry ${index}.`,
    alongDetail: (index: number, id: number, term: number) =>
      `A majority confirmed entry ${index}, from S${id}’s own term ${term}.`,
    unproven: (id: number, value: string, count: number) =>
      `S${id} counted ${plural(count, 'confirmation', 'confirmations')} and committed ${value}.`,
    why: 'A leader counts confirmations, including its own, only for entries of its own term.',
  },
  withheld: {
    text: (index: number) => `Entry ${index} is on a majority, but is not committed.`,
    detail: (term: number, current: number) =>
      `It is from term ${term}. The leader first has to commit an entry of term ${current}.`,
    why: 'A server with a more up-to-date log could still be elected and overwrite it.',
  },
  lost: {
    text: (value: string) => `${value} is lost: it was never committed.`,
    kept: (lost: string, kept: string) => `${lost} is lost, and ${kept} is kept.`,
    keptDetail: (lost: string, kept: string) =>
      `A majority committed ${kept}, but not ${lost}, so the new leader replaced ${lost}.`,
    several: (values: string, count: number) => `${values} ${count === 1 ? 'is' : 'are'} lost.`,
    severalKept: (values: string, count: number) => `${values} ${count === 1 ? 'is' : 'are'} kept.`,
    uncommitted: (count: number) => `${count === 1 ? 'It was' : 'They were'} never committed.`,
    entries: (first: number, last: number) => `Entries ${first} ${last === first + 1 ? 'and' : 'to'} ${last}`,
    others: 'more',
    deleted: (value: string, id: number) => `${value} is deleted from the log of S${id}.`,
    detail: 'The new leader’s entries replace it.',
    why: 'Only committed entries are safe. No client was told that this one succeeded.',
  },
  snapshot: {
    taken: (id: number, index: number) => `S${id} took a snapshot of its log up to entry ${index}.`,
    takenDetail: 'The snapshot keeps the result of those entries, so the log can drop them.',
    installed: (id: number, leader: number) => `S${id} installed a snapshot from S${leader}.`,
    installedDetail: (index: number) => `It replaces the entries up to ${index}, which the sender no longer had.`,
    why: 'A log cannot grow for ever. A snapshot stores the state in place of applied entries.',
  },
  members: {
    outside: (id: number) => `S${id} is new, and not a member yet.`,
    outsideDetail: 'A leader has to add it with an entry in the log.',
    changing: (id: number, count: number) => `S${id} is changing the members: ${plural(count, 'voter', 'voters')}.`,
    changed: (count: number) => `The new members are committed: ${plural(count, 'voter', 'voters')}.`,
    joint: 'Joint consensus: old and new voters decide together.',
    learns: (id: number) => `S${id} is a learner: it gets the log, but has no vote.`,
    waits: (id: number) => `S${id} stays a learner while it does not reply.`,
    unreachable: (leader: number) => `S${leader} cannot exchange messages with it now.`,
    abandoned: (id: number) => `S${id} stays a learner: it was silent or too slow.`,
    gaveUp: (leader: number) => `S${leader} has given up waiting. Ask for the promotion again.`,
    dropped: (id: number) => `S${id} stays a learner: a new term began first.`,
    askAgain: 'A new leader does not take over a waiting promotion. Ask for it again.',
    droppedWhy: "A waiting promotion is only in the leader's memory. It enters the log once the learner has caught up.",
    promotionWhy:
      'A silent or slow voter could stop all commits. So only a learner that replies and keeps up gets a vote.',
    voters: (count: number, needed: number) => `With ${plural(count, 'voter', 'voters')}, a majority is ${needed}.`,
    named: (names: string, count: number, needed: number) =>
      `${names} ${count === 1 ? 'votes' : 'vote'} now. A majority is ${needed}.`,
    bothMajorities: (old: number, needed: number) => `It takes ${old} of the old voters, and ${needed} of the new.`,
    why: 'The members are an entry in the log, which is copied and committed like a value.',
  },
  redirect: {
    text: (id: number, leader: number) => `S${id} is a follower: it sends the client to the leader, S${leader}.`,
    unknown: (id: number) => `S${id} refused the client: it was not the leader.`,
    detail: 'Only the leader accepts writes.',
    why: 'One server decides the order of all writes, so that all logs agree.',
  },
  crashed: {
    text: (id: number) => `S${id} has crashed.`,
    leader: (id: number) => `The leader, S${id}, has crashed.`,
    noHeartbeats: 'Without its heartbeats, the timers of the followers run out.',
    detail: 'A majority is left, so the cluster can continue.',
  },
  restarted: {
    text: (id: number) => `S${id} has restarted.`,
    detail: 'It starts as a follower, with the log from its disk.',
    why: 'Term, vote and log are on disk. A leader sends whatever the server has missed.',
  },
  network: {
    split: (names: string, count: number) => `The network is split: ${names} ${count === 1 ? 'is' : 'are'} cut off.`,
    parts: (parts: number) => `The network is split into ${parts} parts.`,
    detail: 'Only the side with a majority can elect a leader and commit.',
    link: (a: number, b: number) => `The link between S${a} and S${b} is cut.`,
    links: (count: number) => `${count} links are cut.`,
    oneWayLink: (from: number, to: number) => `Messages from S${from} to S${to} are blocked.`,
    oneWayLinks: (count: number) => `${count} links are cut in one direction.`,
    connected: (id: number) => `The leader, S${id}, still has links to a majority.`,
    lossy: (percent: number, isOneWay: boolean) =>
      `A wall stops ${percent} % of the messages${isOneWay ? ' one way' : ''}.`,
    lossyDetail: 'A follower that misses too many heartbeats times out.',
    lossyWhy: 'A leader sends entries again until they are confirmed, so a lost message costs time.',
    healed: 'The network is healed.',
    healedDetail: 'No link is cut.',
    healedWhy: 'Each message carries a term, so servers that are behind find out and catch up.',
  },
  allDown: {
    text: 'All servers have crashed.',
    detail: 'Restart a majority of the voters to elect a leader.',
    why: 'A crashed server does nothing until it restarts from its disk.',
  },
  noMajority: {
    text: (have: number) => `No majority: only ${have} servers can reach each other.`,
    needed: (needed: number) => `A majority is ${needed}.`,
    voters: 'No majority: too few voters can reach each other.',
    lacksOld: 'No majority: the new voters reach too few old voters.',
    lacksNew: 'No majority: the old voters reach too few new voters.',
    detail: 'No leader can be elected, and no new value committed.',
    why: 'Any two majorities share a server, so they cannot decide different things.',
  },
  violated: {
    text: (property: string) => `Raft is broken: ${property} is violated.`,
    detail: 'Time has stopped at the event that broke it.',
  },
});
