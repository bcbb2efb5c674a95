/** The texts of the solver for typed logs. */

import { PROOFS, ROW_ERRORS } from '../../../i18n/en/typed-logs';
import { translatable } from '../../../i18n/feature-texts';

export { REASONS } from '../../../views/message/texts/en/reasons';
export { FRAME } from './frame-en';
export { HISTORY } from './history-en';
export { READS } from './reads-en';
export { SERVER_STEPS } from './server-en';
export { DRILL } from './drill-en';

export const SOLVER = translatable({
  title: 'Solve an exam question',
  notLoaded: 'The solver did not load',
  loading: 'Loading the solver …',
  lastTyped: 'Your last text',
  takeRun: 'Logs of the current run',
  membersChanged: 'The members of this run have changed. The solver needs a fixed set of voters.',
  impossibleStart: (why: string) =>
    `Raft cannot reach this run’s initial state, so a violation is not its fault. ${why}`,
  term: (term: number) => `Term ${term}`,
  inTerm: (term: number, text: string) => `Term ${term}: ${text}`,
  inLine: (line: number, text: string) => `Line ${line}: ${text}`,
  entry: (server: number, index: number, term: number) => `Entry ${index} of S${server} has term ${term}.`,
  select: 'Select an entry or a server to see the reason, or to change it.',
  notes: {
    unknown: 'unknown log',
    term: (term: number) => `in term ${term}`,
    leader: (term: number) => `leads term ${term}`,
    commit: (index: number) => `commit ${index}`,
    anyCommit: 'commit not stated',
  },
  legend: {
    certain: 'certain to survive',
    open: 'open: may survive',
    doomed: 'doomed',
    wins: 'can win the next election',
  },
  edit: {
    append: (server: number) => `Append an entry to S${server}`,
    lower: 'Term −',
    raise: 'Term +',
    cut: 'Delete from here',
    addServer: 'Add a server',
    removeServer: 'Remove the server',
    down: 'Crash it',
    up: 'Restart it',
  },
  verdict: {
    possible: 'Possible.',
    impossible: 'Impossible.',
    undecided: 'Undecided.',
    limit: 'The search found neither a history nor a proof within its limits.',
    fewRows: 'The solver treats these rows as the whole cluster. Add a row “?” for each other server.',
    dueToTerms: 'With other current terms, the logs are possible.',
    laterTerm: (term: number) => `This needs a leader in a later term, such as term ${term}.`,
    winners: (servers: string) => `${servers} can win the next election.`,
    noWinner: 'No server can win the next election.',
    unknownRows: 'The winners and each entry’s fate depend on the unknown logs.',
  },
  reasons: PROOFS,
  step: {
    wins: (leader: number, voters: string) => `S${leader} wins with ${voters}.`,
    winsAlone: (leader: number) => `S${leader} wins alone.`,
    continues: (leader: number) => `S${leader} still leads.`,
    writes: (count: number) => `It writes ${count} ${count === 1 ? 'entry' : 'entries'}.`,
    writesNothing: 'It writes nothing.',
    sends: (index: number, servers: string) => `It sends its entries up to index ${index} to ${servers}.`,
    commits: (index: number) => `It commits index ${index}.`,
    tells: (index: number, servers: string) => `It tells ${servers} commit index ${index}.`,
    waitsForRestart: (server: number) => `It waits for S${server} to restart.`,
    restarts: 'It restarts.',
  },
  history: {
    head: 'One history',
    about: 'Select a term to see the logs after it.',
    play: 'Play',
    after: (term: number) => `These are the logs after term ${term}.`,
    present: 'Show the typed logs',
    others: 'A server may crash right after it votes or receives entries.',
    future: (server: number, index: number) => `One future of entry ${index} of S${server}`,
  },
  ending: {
    restarts: 'The servers return to their typed state.',
    rows: 'These are the typed logs, but commit indexes can differ.',
    onward: 'Press Play to continue with normal timers.',
    survives: (server: number, index: number) => `Entry ${index} of S${server} is committed on every server.`,
    lost: (server: number, index: number) => `Entry ${index} of S${server} is lost: no server has it any more.`,
  },
  ballot: {
    head: 'The next election',
    wins: (server: number, voters: string) => `S${server} can win with the votes of ${voters}.`,
    loses: (server: number, voters: string, need: number) =>
      `S${server} needs ${need} votes, but only ${voters} would vote for it.`,
    laterTerm: (servers: string, count: number) =>
      count === 1 ? `${servers} refuses: its last term is higher.` : `${servers} refuse: their last terms are higher.`,
    longerLog: (servers: string, count: number) =>
      count === 1
        ? `${servers} refuses: its last term is the same, and its log is longer.`
        : `${servers} refuse: their last terms are the same, and their logs are longer.`,
    down: (server: number) => `S${server} has crashed.`,
  },
  fate: {
    assumption: 'This assumes that no message is in flight, and that only a row marked “leader” still leads its term.',
    certain: (index: number, term: number, leaders: string) =>
      `Entry ${index} of term ${term} is certain to survive. It is in every log that can win the next or a later election: ${leaders}.`,
    open: (index: number, term: number, keepers: string, others: string) =>
      `Entry ${index} of term ${term} is open: it may survive or be lost. Of the logs that can win the next or a later election, it is in ${keepers}, but not in ${others}.`,
    doomed: (index: number, term: number, leaders: string) =>
      `Entry ${index} of term ${term} is doomed. It is in no log that can win the next or a later election: ${leaders}.`,
  },
  future: {
    survives: 'Play: it survives',
    lost: 'Play: it is lost',
    none: 'The search reached its limit before it found such a run.',
  },
  quiz: {
    start: 'Test me',
    head: 'Log quiz',
    ask: {
      possible: 'Can Raft produce these logs?',
      winners: 'Which servers can win the next election?',
      certain: 'Which entries are certain to survive?',
      doomed: 'Which entries can never be committed?',
    },
    how: {
      possible: 'Each number is the term of an entry. Any number of later terms may have passed.',
      winners: 'Select their names. Each number is the term of an entry.',
      certain: 'Select every entry that no future leader can overwrite. Its copies are selected with it.',
      doomed: 'Select every entry that no future leader can have. Its copies are selected with it.',
    },
    yes: 'Yes',
    no: 'No',
    entry: (index: number, term: number) => `entry ${index} of term ${term}`,
    missed: (names: string) => `You missed ${names}.`,
    extra: (names: string) => `You wrongly selected ${names}.`,
    history: 'This history produces these logs:',
    explore: 'Explore these logs',
  },
  link: {
    tooLong: (length: number, most: number) => `This input takes ${length} characters; a link holds at most ${most}.`,
    version: (found: number, known: number) =>
      `The logs in it have version ${found}; this page reads version ${known}.`,
    damaged: 'The logs in it are damaged or cut short.',
  },
  doubt: {
    prose: 'The solver does not read these words, and they may change the answer.',
    part: (found: string) => `“${found}” can be read in more than one way.`,
    blank_line: 'A row without entries could be an empty log.',
    leader_without_term: 'The leader’s row does not give its term.',
    header_start: (found: string) => `The logs start at index ${found}, but the solver needs them from index 1.`,
  },
  meanings: {
    padded: (first: number) => `All logs have entries of term 1 before index ${first}.`,
    renumbered: (first: number) => `Index ${first} is the first entry, and becomes index 1.`,
    without_prose: 'The question without those words.',
    term_first: 'The first part of each pair is the term; the second is left out.',
    term_second: 'The second part of each pair is the term; the first is left out.',
    terms_only:
      'Only the terms count. As written, two different entries have the same index and term, which Raft never allows.',
    several_logs: 'Each group of numbers is a log.',
    one_log: 'The groups of numbers form one log.',
    header: 'The first row has the indexes.',
    no_header: 'The first row is a log.',
    numbered_rows: 'The first number of a row names its server.',
    unnumbered_rows: 'The first number of a row is a term.',
    empty_logs: 'A row without entries is a server with an empty log.',
    no_empty_logs: 'Rows without entries are left out.',
    odd_rows: 'A row that is named unlike the others is a server too.',
    no_odd_rows: 'Rows that are named unlike the others are left out.',
    lines_joined: 'The lines below a name form its log.',
    digits: 'Each digit is a term.',
    numbers: 'Each number is one term.',
    leads_last_term: 'The leader is in the term of its last entry.',
    leads_next_term: 'The leader has just been elected, in a term later than that of every entry.',
    no_leader: 'Only the leader’s log counts, not its role.',
    case_ignored: 'Upper and lower case mean the same.',
    case_matters: 'Upper and lower case make different keys and values.',
    word_is_unset: 'The result that nobody wrote means that the key is unset.',
    word_is_value: 'The result that nobody wrote is a value like any other.',
  },
  errors: ROW_ERRORS,
});
