/** Why typed logs are impossible or unreadable. The solver and the figures share the translations. */

export const PROOFS = {
  order: (server: number, term: number, after: number) =>
    `S${server} has term ${term} after term ${after}. Terms never decrease along a log.`,
  term: (server: number, term: number, current: number) =>
    `S${server} has an entry of term ${term}, so it cannot be in term ${current}.`,
  commit_beyond_log: (server: number, index: number) => `S${server} has no entry ${index} to commit.`,
  matching: (a: number, b: number, term: number, index: number, differs: number) =>
    `S${a} and S${b} both have term ${term} at index ${index}, so they must agree before it. They differ at index ${differs}.`,
  one_start: (a: number, b: number, term: number, inA: number, inB: number) =>
    `Term ${term} had one leader, which began writing at one index. It begins at ${inA} in S${a} and at ${inB} in S${b}.`,
  commit_conflict: (a: number, b: number, index: number) =>
    `S${a} and S${b} have committed different entries at index ${index}.`,
  two_leaders: (a: number, b: number, term: number) =>
    `S${a} and S${b} cannot both lead term ${term}: each server votes once in a term.`,
  leader_lacks_entry: (leader: number, holder: number, term: number) =>
    `S${holder} has an entry of term ${term} that S${leader}, the leader of that term, lacks.`,
  needed: (term: number, need: number) => `The leader of term ${term} needed ${need} votes.`,
  elected: (term: number, log: string, need: number) =>
    `The leader of term ${term} was elected with ${log} and needed ${need} votes.`,
  electedEmpty: (term: number, need: number) =>
    `The leader of term ${term} was elected with an empty log and needed ${need} votes.`,
  absent: (servers: string) => `${servers} never reached that term.`,
  ahead: (servers: string) => `${servers} already had a more up-to-date log, which no later leader can have sent.`,
  held: (count: number, logs: string) =>
    `By then ${count} other ${count === 1 ? 'server' : 'servers'} held a more up-to-date log: ${logs}.`,
  left: (votes: number) => `So it could get at most ${votes}.`,
  uncommitted: (server: number, index: number) =>
    `These logs can arise, but not with entry ${index} of S${server} committed. In no history does a majority store it together with an entry of the leader’s own term.`,
  learnedThrough: (servers: string, server: number) =>
    `${servers} can have learned of the commit only through S${server}.`,
  committedLater: (server: number, index: number) =>
    `Entry ${index} is committed only with a later entry, and here only S${server} can do that.`,
  hadHigherCommit: (server: number, index: number) => `So S${server} had a commit index above ${index}.`,
  commitNeverFalls: 'A leader’s commit index never falls.',
  notToldAgain: (index: number) => `A restart resets it to 0, and no later leader can have told it ${index}.`,
  search: (servers: string) => `No order of elections produces the rows of ${servers} together.`,
};

export const ROW_ERRORS = {
  ambiguous: (found: string) => `“${found}” is ambiguous. Write one row of terms per server, such as S1: 1 1 2.`,
  past_header: (found: string) => `The row has ${found} entries, but the header has fewer indexes.`,
  no_rows: 'Type one row of terms per server, such as 1 1 2.',
  too_long: (found: string, most: number) => `The text has ${found} bytes; the limit is ${most}.`,
  too_many_servers: (found: string, most: number) => `There are ${found} rows; the limit is ${most} servers.`,
  too_many_entries: (found: string, most: number) => `The row has ${found} entries; the limit is ${most}.`,
  term_range: (found: string, most: number) => `${found} is not a term from 1 to ${most}. Put spaces between terms.`,
  unexpected: (found: string) => `The solver cannot read “${found}”. Write terms, such as 1 1 2.`,
  gap: (found: string) => `There is a gap before ${found}. A log has no gaps.`,
  partly_unknown: (found: string) => `“?” means a whole unknown log, so its row cannot have ${found}.`,
  one_number: (found: string) => `Write “${found}” once, with one number after it.`,
  leader_without_term: 'A leader needs its current term. Add “term” and a number.',
  server_number: (found: string, servers: number) => `The rows must be S1 to S${servers}, but one is ${found}.`,
  server_twice: (found: string) => `This is a second row for ${found}.`,
  header_start: (found: string) =>
    `The header has index ${found}. Logs start at index 1, so add the earlier entries or remove the header.`,
  header_or_log: (found: string) => `${found} could be a header or a log. Write “index:” or “S1:” before it.`,
  blank_line: 'A blank line could be an empty log. Write “-” for one, or remove the line.',
  joined_digits: (found: string) => `${found} could be one term or several. Use spaces, or write [${found}].`,
  cells_or_rows: (found: string) => `“${found}” could separate entries or rows. Use spaces, and a line per server.`,
};
