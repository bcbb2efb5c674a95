//! Compares the solver with a model that tries every move, on every small input. They share no code.

use std::collections::{BTreeSet, HashSet};
use std::hash::{Hash, Hasher};

use raft_sim::solve::{Row, format_rows, solve};

/// A log as decimal digits: 112 is `1 1 2`.
type Log = u32;

const fn length(log: Log) -> u32 {
    if log == 0 { 0 } else { log.ilog10() + 1 }
}

fn prefixes(log: Log) -> impl Iterator<Item = Log> {
    (0..length(log)).map(move |cut| log / 10_u32.pow(cut))
}

fn has(log: Log, prefix: Log) -> bool {
    prefixes(log).any(|own| own == prefix)
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
struct Server {
    log: Log,
    term: u32,
    leads: bool,
}

/// The state of the cluster. The slots of unused servers keep their default value.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
struct State {
    servers: [Server; 5],
    committed: Log,
}

/// Hashes one packed number. These tests are not optimised, and hashing each field would take most of their time.
impl Hash for State {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let mut packed = u128::from(self.committed);
        for server in &self.servers {
            packed = packed << 20 | u128::from(server.log << 5 | server.term << 1 | u32::from(server.leads));
        }
        hasher.write_u128(packed);
    }
}

/// The information that the solver's input gives besides the logs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Given {
    /// The input has only logs. The brute-force model then runs three more terms than the logs have.
    Nothing,
    /// All servers are in the last term.
    LastTerm,
    TermsAndLeaders,
    /// Like `LastTerm`, with one commit index.
    Commit,
}

#[derive(Clone, Copy, Debug)]
struct Model {
    servers: usize,
    entries: u32,
    terms: u32,
    given: Given,
}

impl Model {
    fn sorted(self, mut state: State, from: usize) -> State {
        state.servers[from..self.servers].sort_unstable();
        state
    }

    fn joins(self, server: &mut Server, term: u32, leads: bool) {
        if self.given == Given::TermsAndLeaders {
            (server.term, server.leads) = (term, leads);
        }
    }

    /// The states after each possible election. The winner is moved to position 0.
    fn elections(self, state: State, term: u32) -> impl Iterator<Item = State> {
        let rank = |server: Server| (server.log % 10, length(server.log));
        let majorities =
            (0..1_u32 << self.servers).filter(move |set| set.count_ones() as usize == self.servers / 2 + 1);
        majorities.flat_map(move |set| {
            let voters = move || (0..self.servers).filter(move |voter| set >> voter & 1 == 1);
            let wins = move |&winner: &usize| voters().all(|at| rank(state.servers[at]) <= rank(state.servers[winner]));
            voters().filter(wins).map(move |winner| {
                let mut next = state;
                voters().for_each(|voter| self.joins(&mut next.servers[voter], term, voter == winner));
                next.servers.swap(0, winner);
                self.sorted(next, 1)
            })
        })
    }

    /// The states after one append of the leader, one delivery or one commit.
    fn moves(self, state: State, term: u32, mut add: impl FnMut(State)) {
        let own = state.servers[0].log;
        let mut next = state;
        next.servers[0].log = own * 10 + term;
        if length(own) < self.entries {
            add(next);
        }
        for sent in prefixes(own) {
            for follower in (1..self.servers).filter(|&follower| !has(state.servers[follower].log, sent)) {
                let mut next = state;
                next.servers[follower].log = sent;
                self.joins(&mut next.servers[follower], term, false);
                add(next);
            }
            let copies = state.servers.iter().filter(|server| has(server.log, sent)).count();
            if self.given == Given::Commit && sent % 10 == term && copies * 2 > self.servers {
                add(State { committed: sent.max(state.committed), ..state });
            }
        }
    }

    /// Adds every state that one more term can lead to.
    fn run_term(self, states: &mut HashSet<State>, term: u32) {
        let mut led: HashSet<State> = states.iter().flat_map(|&state| self.elections(state, term)).collect();
        let mut open: Vec<State> = led.iter().copied().collect();
        while let Some(state) = open.pop() {
            self.moves(state, term, |next| open.extend(Some(self.sorted(next, 1)).filter(|&next| led.insert(next))));
            // raft-core's leader can crash after it has sent entries and before it has saved them.
            let mut crashed = state;
            while crashed.servers[0].log % 10 == term && self.given != Given::Commit {
                crashed.servers[0] = Server { log: crashed.servers[0].log / 10, leads: false, ..state.servers[0] };
                states.insert(self.sorted(crashed, 0));
            }
            states.insert(self.sorted(state, 0));
        }
        // Any server can time out or hear of this term, and a leader can restart.
        for _ in (0..self.servers).filter(|_| self.given == Given::TermsAndLeaders) {
            for (state, server) in
                states.clone().into_iter().flat_map(|state| (0..self.servers).map(move |at| (state, at)))
            {
                let mut next = state;
                self.joins(&mut next.servers[server], term, false);
                states.insert(self.sorted(next, 0));
            }
        }
    }

    /// Every state that one server can have in the solver's input. Logs in which a term decreases are left out.
    fn choices(self) -> Vec<Server> {
        let digits = |log: Log| prefixes(log).map(|prefix| prefix % 10).collect::<Vec<_>>();
        let is_log = |&log: &Log| {
            digits(log).iter().rev().is_sorted() && digits(log).iter().all(|term| (1..=self.terms).contains(term))
        };
        let mut choices = Vec::new();
        for log in (0..10_u32.pow(self.entries)).filter(is_log) {
            if self.given == Given::TermsAndLeaders {
                let roles = (0..=self.terms).flat_map(|term| [false, true].map(|leads| Server { log, term, leads }));
                choices.extend(roles.filter(|server| server.term >= log % 10 && (server.term > 0 || !server.leads)));
            } else {
                choices.push(Server { log, ..Server::default() });
            }
        }
        choices
    }

    /// Visits every input, up to the order of its servers.
    fn inputs(self, state: State, chosen: usize, choices: &[Server], visit: &mut impl FnMut(State)) {
        if chosen == self.servers {
            return visit(state);
        }
        for (at, &server) in choices.iter().enumerate() {
            let mut next = state;
            next.servers[chosen] = server;
            self.inputs(next, chosen + 1, &choices[at..], visit);
        }
    }

    fn rows(self, state: State) -> Vec<Row> {
        let row = |server: &Server| Row {
            term: match self.given {
                Given::Nothing => None,
                Given::LastTerm | Given::Commit => Some(self.terms),
                Given::TermsAndLeaders => Some(server.term),
            },
            leader: server.leads,
            ..Row::of_log((0..length(server.log)).rev().map(|cut| server.log / 10_u32.pow(cut) % 10).collect())
        };
        let mut rows: Vec<Row> = state.servers[..self.servers].iter().map(row).collect();
        if let Some(holder) = state.servers.iter().position(|server| has(server.log, state.committed)) {
            rows[holder].commit = length(state.committed);
        }
        rows
    }

    /// Compares the solver's verdict with the model's on every input. Returns the number of inputs.
    fn compare_verdicts(self) -> usize {
        let mut reached = HashSet::from([State::default()]);
        (1..=self.terms + if self.given == Given::Nothing { 3 } else { 0 })
            .for_each(|term| self.run_term(&mut reached, term));
        for state in reached.clone() {
            reached.extend(prefixes(state.committed).map(|committed| State { committed, ..state }));
        }
        let mut count = 0;
        self.inputs(State::default(), 0, &self.choices(), &mut |state| {
            let entries = state.servers.iter().flat_map(|server| prefixes(server.log));
            let claims: BTreeSet<Log> = if self.given == Given::Commit { entries.collect() } else { [0].into() };
            for state in claims.into_iter().map(|committed| State { committed, ..state }) {
                let rows = self.rows(state);
                assert_eq!(solve(&rows).possible, Some(reached.contains(&state)), "{}", format_rows(&rows));
                count += 1;
            }
        });
        count
    }

    /// Compares the solver with the model on which entries survive. In the model, the logs of all possible future
    /// leaders decide that, because a leader can overwrite all other logs.
    fn compare_fates(self, future_entries: u32) -> usize {
        let mut reached = HashSet::from([State::default()]);
        (1..=self.terms).for_each(|term| self.run_term(&mut reached, term));
        for &state in &reached {
            let mut futures = HashSet::from([state]);
            (1..=3)
                .for_each(|later| Self { entries: future_entries, ..self }.run_term(&mut futures, self.terms + later));
            let winners = |state: State| self.elections(state, 0).map(|led| led.servers[0].log);
            let leaders: BTreeSet<Log> = futures.into_iter().flat_map(winners).collect();
            let fate = |entry: Log| match leaders.iter().filter(|&&log| has(log, entry)).count() {
                0 => 'd',
                count if count == leaders.len() => 'c',
                _ => 'o',
            };
            let servers = &state.servers[..self.servers];
            let fates = |server: &Server| prefixes(server.log).map(fate).collect::<String>().chars().rev().collect();
            let now: BTreeSet<Log> = winners(state).collect();
            let now = (1..)
                .zip(servers)
                .filter(|(_, server)| now.contains(&server.log))
                .map(|(id, _)| raft_core::ServerId(id));
            let rows = self.rows(state);
            let answer = solve(&rows);
            let expected = (Some(servers.iter().map(fates).collect()), Some(now.collect()));
            assert_eq!((answer.fates, answer.winners), expected, "{}", format_rows(&rows));
        }
        reached.len()
    }
}

const fn model(servers: usize, entries: u32, terms: u32, given: Given) -> Model {
    Model { servers, entries, terms, given }
}

#[test]
#[ignore = "slow"]
fn three_servers_agree_with_brute_force() {
    for given in [Given::Nothing, Given::LastTerm, Given::Commit] {
        model(3, 2, 3, given).compare_verdicts();
    }
    model(3, 2, 2, Given::TermsAndLeaders).compare_verdicts();
    model(3, 2, 3, Given::LastTerm).compare_fates(3);
}

#[test]
#[ignore = "slow"]
fn up_to_five_servers_agree_with_brute_force() {
    compare_up_to_five_servers(3);
    model(3, 2, 4, Given::LastTerm).compare_verdicts();
}

#[test]
#[ignore = "a long search"]
fn manual_up_to_five_servers_agree_with_brute_force_in_four_terms() {
    compare_up_to_five_servers(4);
}

fn compare_up_to_five_servers(terms: u32) {
    for given in [Given::Nothing, Given::LastTerm, Given::Commit] {
        model(3, 3, terms, given).compare_verdicts();
        model(5, 2, terms, given).compare_verdicts();
    }
    model(3, 2, terms, Given::TermsAndLeaders).compare_verdicts();
    model(5, 2, terms, Given::LastTerm).compare_fates(0);
}

#[test]
#[ignore = "takes a minute"]
fn manual_larger_inputs_agree_with_brute_force() {
    for model in [
        model(3, 4, 5, Given::LastTerm),
        model(4, 3, 5, Given::LastTerm),
        model(5, 3, 4, Given::LastTerm),
        model(3, 3, 5, Given::Nothing),
        model(4, 3, 4, Given::Commit),
        model(3, 3, 4, Given::TermsAndLeaders),
        model(4, 2, 3, Given::TermsAndLeaders),
    ] {
        println!("{model:?}: {} verdicts", model.compare_verdicts());
    }
    for (model, future_entries) in [(model(3, 3, 4, Given::LastTerm), 4), (model(5, 3, 4, Given::LastTerm), 0)] {
        println!("{model:?}: {} fates", model.compare_fates(future_entries));
    }
}
