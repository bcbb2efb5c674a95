/** The texts of the help sheet, which comes when somebody asks for it. */

import { plural } from './grammar';
import { spoken } from '../registry';

export const HELP = spoken('help', {
  close: 'Close',
  search: 'Search the help',
  placeholder: 'a key, a symbol, a Raft term …',
  found: (count: number) => plural(count, 'line found', 'lines found'),
  none: 'No results in the help. Ctrl K, or Command K, searches the page’s commands and views.',
  heads: {
    keys: 'Keys',
    focused: 'Keys for the focused item',
    gestures: 'With mouse or finger',
    reading: 'Symbols',
    words: 'Raft terms',
  },
  gestures: [
    ['drag a server', 'moves it, also into or out of a group; across a wall it changes sides; at the edge of the stage it is cut off'],
    ['circle servers', 'cuts them off; a line through the cluster draws a wall, and a short line across one link cuts that link; where one finger scrolls, use two fingers, or press “Cut the network” first'],
    ['drag a wall’s end', 'moves that end'],
    ['click an entry', 'highlights it in all logs, and lists the servers that know it is committed'],
    ['click a server', 'selects it; with Shift or Ctrl adds it'],
    ['click a wall', 'selects it; its × removes it'],
    ['right click, long press', 'opens the menu of a server, message, link, wall or the stage; so does … beside the selection'],
    ['drag the diagram', 'goes back and forth in time; two fingers or Ctrl and the wheel zoom; a click goes to that moment, a double click shows all of it'],
    ['drag the diagram’s times', 'moves the run back and forth in time'],
  ],
  focused: [
    ['Tab', 'goes from server to server, then to the walls and their ends'],
    ['Arrows', 'move the focused server, wall or wall end; with Shift further'],
    ['Enter', 'selects the focused server; with Shift adds it'],
    ['Timeline', 'arrows, Page Up and Down, Home and End move its handle; in lists of events, arrows go from one to the next'],
    ['In the logs', 'arrows go from entry to entry, Page Up and Down further, Home and End to the first and the last; Enter highlights the entry in all logs'],
    ['Shift F10, Menu key', 'open the menu of the focused server or wall; arrows go through it, Right opens a submenu (›), Left goes back'],
    ['1 … 9', 'select a server by its number; with Shift add it'],
    ['In the diagram', 'Left and Right go through time, + and − zoom, Up and Down go from event to event, Enter goes to its moment, Home shows all, End the present'],
  ],
  paper: 'Section numbers are those of the extended Raft paper:',
  paperName: 'In Search of an Understandable Consensus Algorithm',
  reading: [
    ['Fill', 'the colour of a server’s term; solid, with a crown: leader; tinted: follower; hollow: crashed'],
    ['Outline', 'continuous and coloured: candidate; dotted, with “pre-vote”: pre-candidate; a red halo: the violation involves this server'],
    ['Lines', 'the links of a leader, a candidate or the selected server; red and dashed: cut; an arrow: the direction that still passes'],
    ['Members', 'smaller, with a dashed outline: a learner, which receives the log but does not vote; faint: not a member'],
    ['Ring', 'the election timer, running out; a ring of ticks: the timer is held, and “Time out” ends it'],
    ['2 of 3 votes', 'a candidate or pre-candidate has counted 2 votes, including its own, and needs 3'],
    ['Disc', 'AppendEntries with its last value or its number of entries; small: a heartbeat'],
    ['Diamond', 'RequestVote with its term; small and dotted with ?: PreVote'],
    ['Stack', 'InstallSnapshot: a state that replaces the entries it covers'],
    ['Pill', 'TimeoutNow: the leader transfers leadership, and the receiver starts an election at once; read: ReadIndex, the index that a read must see'],
    ['Hollow', 'a reply: + yes, − no; small and empty: yes'],
    ['Timeline', 'numbers: elections with their terms; short strokes above: commits, below: your actions; dashed: where this branch begins; ribbons: bookmarks; thick: a violation'],
    ['Ringed numbers', 'the steps of the open explanation, shown at their servers and, on the diagram, joined to their effects'],
    ['Sign ≠', 'with two branches side by side: this server differs between them'],
    ['Boxes', 'the last entries of the log with their values; a small number: the term from this entry on; a number in place of a value: its term; solid: committed; pale and dashed: not committed, or in a lesson, not known to this server as committed; red and struck out: just replaced by a leader; –: a new leader’s no-op; three dots: a configuration; …5: a snapshot covers the log up to index 5'],
  ],
});
