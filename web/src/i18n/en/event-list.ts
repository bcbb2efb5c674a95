/** The controls of the event list, and the questions that open an explanation in it. */

import { spoken } from '../registry';

export const EVENT_LIST = spoken('eventList', {
  echoes: {
    learn: (count: number) => `${count} followers learn this`,
    copy: (count: number) => `${count} followers copy this`,
    refuse: (count: number) => `${count} servers refuse this`,
    vote: (count: number) => `${count} servers vote this way`,
  },
  all: 'Show every message and timer',
  only: (servers: string) => `only ${servers}`,
  subject: 'Events listed',
  anySubject: 'All events',
  subjects: {
    elections: 'elections and terms',
    log: 'log and commits',
    members: 'members',
    snapshots: 'snapshots',
    clients: 'clients and reads',
    messages: 'messages',
    done: 'actions and crashes',
  },
  noneSuch: 'No matching events.',
  onlyRoutine: 'Only minor events lately, such as routine messages and timers.',
  goTo: 'go to this moment',
  why: 'why?',
  read: 'Message',
  readAbout: 'Read the message',
  whyAbout: 'show the cause',
  more: 'Show more',
  gap: 'Not all events are listed.',
  ask: {
    message: 'Why was it sent?',
    role: {
      follower: 'Why is it a follower?',
      pre_candidate: 'Why is it a pre-candidate?',
      candidate: 'Why is it a candidate?',
      leader: 'Why does it lead?',
    },
    term: (term: number) => `Why is it in term ${term}?`,
    vote: (server: number, to: number) =>
      server === to ? 'Why did it vote for itself?' : `Why did it vote for S${to}?`,
    anyVote: 'Why did it vote?',
    noVote: 'It has not voted in this term.',
    entry: (server: number) => `Why does S${server} hold it?`,
  },
});
