//! Starts a server with a given role and commit index, so that a simulation or test can skip the steps that lead there.

use alloc::vec::Vec;

use crate::server::{Role, Votes};
use crate::{Index, InvalidStart, InvalidStartState, SaveNumber, Server, ServerId, Term, Time};

/// The volatile state for [`Server::with_start_state`]. The default is a follower without a leader, at commit index
/// zero.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct StartState {
    /// The highest index known to be committed: at least the snapshot's last index, at most the log's last index.
    /// Entries up to it count as applied, so the caller must apply them to its state machine.
    pub commit_index: Index,
    /// The initial role.
    pub role: StartRole,
}

/// The role in which [`Server::with_start_state`] starts a server.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum StartRole {
    /// A follower. If it has a leader, the start counts as contact with that leader.
    Follower {
        /// The leader, if known. It must be another server, and term 0 has no leader.
        leader: Option<ServerId>,
    },
    /// A candidate in its current term that has voted for itself and has too few votes to win. It sends no vote
    /// requests, as if it had sent them before the start.
    Candidate {
        /// The servers that have voted for the candidate. Its own vote is added if it is a voter.
        votes: Vec<ServerId>,
    },
    /// The newly elected leader of its current term. It has voted for itself and has no information about other logs.
    /// It sends its first heartbeats at the next wake-up, and does not append a no-op.
    Leader,
}

impl Default for StartRole {
    fn default() -> Self {
        Self::Follower { leader: None }
    }
}

impl Server {
    /// Sets the role and commit index of a server that has just been started, for teaching and tests. It needs the
    /// feature `rule-switches`. Call [`with_disabled_rules`](Self::with_disabled_rules) before this method, because
    /// disabled rules change which states are valid.
    ///
    /// Only this server's state is validated. The caller must check that the states of all servers are consistent.
    ///
    /// ```
    /// use raft_core::{Configuration, Durable, Entry, Index, Options, Server, ServerId, StartState, StartRole, Term, Time};
    /// let ids = [1, 2, 3].map(ServerId);
    /// let log = [Entry::command(Term(1), "x=1"), Entry::command(Term(2), "x=2")].into_iter().collect();
    /// let disk = Durable { current_term: Term(2), voted_for: Some(ids[0]), log, ..Durable::default() };
    /// let state = StartState { commit_index: Index(1), role: StartRole::Leader };
    /// let members = Configuration::of_voters(ids)?;
    /// let follower = Server::start(ids[0], members, Options::default(), disk, Time(0), 7)?;
    /// let leader = follower.with_start_state(state, Time(0))?;
    /// assert!(leader.is_leader() && leader.commit_index() == Index(1) && leader.log().last_index() == Index(2));
    /// # Ok::<(), Box<dyn std::error::Error>>(())
    /// ```
    ///
    /// # Errors
    /// When the state contradicts the server's disk or configuration.
    pub fn with_start_state(mut self, state: StartState, now: Time) -> Result<Self, InvalidStart> {
        self.apply_start_state(state, now).map_err(InvalidStart::StartState)?;
        Ok(self)
    }

    fn apply_start_state(
        &mut self,
        StartState { commit_index, role }: StartState,
        now: Time,
    ) -> Result<(), InvalidStartState> {
        let (at_least, at_most) = (self.commit_index, self.log.last_index());
        if commit_index < at_least || commit_index > at_most {
            return Err(InvalidStartState::CommitIndex { found: commit_index, at_least, at_most });
        }
        (self.commit_index, self.last_applied) = (commit_index, commit_index);
        self.select_configuration();
        match role {
            StartRole::Follower { leader } => {
                if let Some(leader) = leader.filter(|&leader| leader == self.id || self.current_term == Term::ZERO) {
                    return Err(InvalidStartState::LeaderCannotBe { leader });
                }
                self.role = Role::Follower { leader, heard_at: now };
            }
            StartRole::Candidate { votes } => {
                self.check_could_campaign()?;
                let mut granted: Vec<ServerId> =
                    self.configuration.is_voter(self.id).then_some(self.id).into_iter().collect();
                for from in votes {
                    if !self.configuration.is_voter(from) {
                        return Err(InvalidStartState::VoteOfNoVoter { from });
                    }
                    if !granted.contains(&from) {
                        granted.push(from);
                    }
                }
                if self.tally(|voter| granted.contains(&voter)).reached() {
                    return Err(InvalidStartState::VotesEnough);
                }
                self.votes = Votes { granted, refused: Vec::new() };
                // The candidate's own vote is already on disk, so it waits for no save.
                self.role = Role::Candidate { own_vote: SaveNumber::ZERO };
            }
            StartRole::Leader => {
                self.check_could_campaign()?;
                self.enter_leader_role(now);
            }
        }
        Ok(())
    }

    /// Checks that this server could have started an election in its current term.
    fn check_could_campaign(&self) -> Result<(), InvalidStartState> {
        if self.voted_for != Some(self.id) {
            return Err(InvalidStartState::VotedForAnother { voted_for: self.voted_for });
        }
        self.may_campaign().map_err(|_| InvalidStartState::NotAVoter)
    }
}
