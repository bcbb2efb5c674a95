//! The servers of a manual figure, the commands that act on single servers, and the picture of the cluster.

use raft_core::{Index, Input, RuleSet, ServerId, Term};
use raft_sim_world::internal::index_of;

use super::guarantees::Guarantees;
use super::member::{Member, text_of};
use super::messages::WaitingReply;
use super::turn::{Consequence, ConsequenceKind, Content, Turn};
use crate::figure::arrows::CLIENT;
use crate::figure::command::Command;
use crate::figure::mistake::{Expected, Mistake};
use crate::figure::outline::Outline;
use crate::figure::picture::{Cell, Picture, ServerPicture};
use crate::figure::reason::Reason;
use crate::figure::script::Script;
use crate::figure::typed_logs::TypedLogs;
use crate::solve::majority;
use crate::solve::server::Machine;

/// Why a command cannot run. Becomes a [`Mistake`] once the command's text is added.
pub(super) enum Refusal {
    Detail(Expected, String),
    Because(Expected, Reason),
}

impl From<Expected> for Refusal {
    fn from(expected: Expected) -> Self {
        Self::Detail(expected, String::new())
    }
}

impl Refusal {
    pub(super) fn of(self, command: &str) -> Mistake {
        match self {
            Self::Detail(expected, detail) => Mistake::new("do", command, expected, &detail),
            Self::Because(expected, reason) => Mistake::new("do", command, expected, "").because(reason),
        }
    }
}

pub(super) struct Cluster {
    /// All servers, except those whose row is `?`.
    members: Vec<Member>,
    servers: usize,
    /// The number of entries that are not drawn, because they precede the attribute `first-index`.
    pub(super) hidden: u32,
    pub(super) waiting: Vec<WaitingReply>,
    pub(super) guarantees: Guarantees,
    /// The messages and other actions since the last picture.
    pub(super) turns: Vec<Turn>,
    /// The author's name for the current step. The next [`Turn`] takes it.
    pub(super) title: String,
    acknowledged: Vec<String>,
}

impl Cluster {
    pub(super) fn new(logs: &TypedLogs, disabled: RuleSet, has_no_op: bool) -> Self {
        let members: Vec<Member> = logs.known().map(|(at, _)| Member::new(logs, at, disabled, has_no_op)).collect();
        let mut guarantees = Guarantees::default();
        members.iter().for_each(|member| guarantees.remember(member));
        Self {
            members,
            servers: logs.rows.len(),
            hidden: logs.hidden as u32,
            waiting: Vec::new(),
            guarantees,
            turns: Vec::new(),
            title: String::new(),
            acknowledged: Vec::new(),
        }
    }

    /// Initializes each follower's nextIndex from the leader's first append to it, such as `append after 3`. Sending
    /// that append sets the same value, so this affects only the pictures before it.
    pub(super) fn preset_next_indexes(&mut self, script: &Script) {
        let Some(leader) = self.leader().and_then(|id| self.member(id).ok()) else { return };
        let mut addressed = Vec::new();
        for (_, command) in script.steps.iter().flat_map(|step| &step.commands) {
            let Command::Exchange(exchange) = command else { continue };
            if !exchange.senders.contains(&leader.id) {
                continue;
            }
            for &follower in &exchange.receivers {
                if let Some(after) = exchange.after.filter(|_| !addressed.contains(&follower)) {
                    leader.set_next_index(follower, after.saturating_add(1));
                }
                addressed.push(follower);
            }
        }
    }

    fn latest_leader(&self) -> Option<&Member> {
        self.members.iter().filter(|member| member.leads()).max_by_key(|member| member.state.term)
    }

    pub(super) fn leader(&self) -> Option<ServerId> {
        self.latest_leader().map(|leader| leader.id)
    }

    pub(super) fn member(&mut self, id: ServerId) -> Result<&mut Member, Refusal> {
        Ok(self.members.iter_mut().find(|member| member.id == id).ok_or(Expected::KnownServer)?)
    }

    pub(super) fn running(&mut self, id: ServerId) -> Result<&mut Member, Refusal> {
        Ok(Some(self.member(id)?).filter(|member| !member.is_down).ok_or(Expected::Running)?)
    }

    pub(super) fn machine(&mut self, id: ServerId) -> Result<&mut Machine, Refusal> {
        Ok(self.member(id)?.machine.as_mut().ok_or(Expected::OnlyMarks)?)
    }

    pub(super) fn execute(&mut self, command: &Command) -> Result<(), Refusal> {
        let (servers, kind) = match command {
            Command::Exchange(exchange) => return self.exchange(exchange),
            Command::Write(value, at) => return self.write(value, at.or(self.leader()).ok_or(Expected::LeaderByHand)?),
            Command::Start => return Ok(()),
            Command::TimeOut(servers) => (servers, ConsequenceKind::TimesOut),
            Command::Crash(servers) => (servers, ConsequenceKind::Crashes),
            Command::Restart(servers) => (servers, ConsequenceKind::Restarts),
            _ => return Err(Expected::ByHand.into()),
        };
        // Record `timeout S1, timeout S2` as a single `Turn`, like `timeout S1 S2`.
        let is_alike = |one: &Consequence| one.kind == kind && !servers.contains(&one.server);
        if !self.turns.last().is_some_and(|last| last.content.is_none() && last.consequences.iter().all(is_alike)) {
            self.begin_turn(servers[0], None);
        }
        for &server in servers {
            match kind {
                ConsequenceKind::Crashes => self.running(server)?.is_down = true,
                ConsequenceKind::Restarts => self.restart(server)?,
                _ => {
                    self.running(server)?;
                    let leads = |_| Refusal::Detail(Expected::NonLeader, server.to_string());
                    self.machine(server)?.input(Input::TimeOut).map_err(leads)?;
                }
            }
            self.observe(server, Some(kind))?;
        }
        Ok(())
    }

    fn restart(&mut self, server: ServerId) -> Result<(), Refusal> {
        if !self.member(server)?.is_down {
            return Err(Expected::Crashed.into());
        }
        let unreadable = |_| Refusal::Because(Expected::Valid, Reason::CannotStart { server });
        self.machine(server)?.restart().map_err(unreadable)?;
        let member = self.member(server)?;
        member.sync_state();
        member.is_down = false;
        Ok(())
    }

    fn write(&mut self, value: &str, server: ServerId) -> Result<(), Refusal> {
        let index = self.running(server)?.last_index() + 1;
        self.draw_arrow(CLIENT, server, Content::Write { value: value.to_owned() }, false);
        if self.machine(server)?.input(Input::Propose(value.into())).is_err() {
            let typed = self.member(server).map(|member| member.typed_leader.filter(|_| member.age == 0))?;
            let leader = self.machine(server)?.server.leader().or(typed);
            self.draw_arrow(server, CLIENT, Content::Redirect { leader }, false);
            return Ok(());
        }
        self.member(server)?.unanswered.push(index);
        self.observe(server, None)
    }

    fn begin_turn(&mut self, from: ServerId, content: Option<Content>) {
        self.turns.push(Turn {
            title: std::mem::take(&mut self.title),
            content,
            from,
            to: Vec::new(),
            lost: Vec::new(),
            is_late: false,
            consequences: Vec::new(),
            phases: self.members.iter().map(Member::phase).collect(),
        });
    }

    /// Records a message. Identical requests from one server to several receivers are recorded as a single [`Turn`].
    pub(super) fn draw_arrow(&mut self, from: ServerId, to: ServerId, content: Content, is_lost: bool) {
        let is_request = matches!(content, Content::Append { .. } | Content::RequestVote { .. });
        let content = Some(content);
        let is_copy =
            |last: &Turn| is_request && last.from == from && last.content == content && !last.to.contains(&to);
        if !self.turns.last().is_some_and(is_copy) {
            self.begin_turn(from, content);
        }
        if let Some(turn) = self.turns.last_mut() {
            turn.to.push(to);
            turn.lost.extend(is_lost.then_some(to));
        }
    }

    /// Adds `cause` and the server's state changes to the last [`Turn`]. Then checks Raft's safety properties, and
    /// answers the client's writes that the server has committed.
    pub(super) fn observe(&mut self, server: ServerId, cause: Option<ConsequenceKind>) -> Result<(), Refusal> {
        let member = self.member(server)?;
        let changes = member.sync_state();
        let mut answers = Vec::new();
        while member.unanswered.first().is_some_and(|&index| index <= member.state.commit) {
            answers.extend(member.payloads.get(member.unanswered.remove(0) as usize - 1).map(text_of));
        }
        if let Some(turn) = self.turns.last_mut() {
            turn.consequences.extend(cause.map(|kind| Consequence { server, kind, numbers: [0, 0] }));
            turn.consequences.extend(changes);
            turn.phases = self.members.iter().map(Member::phase).collect();
        }
        for changed in self.members.iter().filter(|member| member.id == server) {
            self.guarantees.check(changed, &self.members);
        }
        for value in answers {
            self.acknowledged.push(value.clone());
            self.draw_arrow(server, CLIENT, Content::Written { value }, false);
        }
        Ok(())
    }

    /// The picture of the current state. It lists the actions ([`Turn`]s) since the previous picture, `before`.
    pub(super) fn picture(&mut self, outline: &Outline, before: Option<&Picture>) -> Picture {
        let down = self.members.iter().filter(|member| member.is_down).count();
        let mut picture = Picture {
            turns: std::mem::take(&mut self.turns),
            phases: self.members.iter().map(Member::phase).collect(),
            acknowledged: self.acknowledged.clone(),
            has_quorum: self.servers - down >= majority(self.servers),
            violated: self.guarantees.violated,
            ..Picture::default()
        };
        for (row, member) in self.members.iter().enumerate() {
            let has_match = outline.typed.get(index_of(member.id)).is_some_and(|typed| typed.has_match);
            let shows_match = outline.shows_next_index || (has_match && outline.shows_typed_matches);
            let leader = self.latest_leader().filter(|_| shows_match && !member.leads());
            let next_index = leader.map(|leader| Index(leader.next_index[index_of(member.id)].into()));
            let is_vote_known = member.assumed_vote != Some(member.state.term);
            picture.servers.push(ServerPicture {
                voted_for: member.state.voted.filter(|_| is_vote_known).map(ServerId),
                next_index: next_index.filter(|_| outline.shows_next_index),
                match_index: leader.map(|leader| Index(leader.match_index(member.id).into())),
                commit_index: outline.has_own_commits.then_some(Index(member.state.commit.into())),
                log: self.cells(member, outline, before.map(|before| &before.servers[row].log[..])),
                ..ServerPicture::of(member.phase())
            });
        }
        picture
    }

    fn cells(&self, member: &Member, outline: &Outline, before: Option<&[Cell]>) -> Vec<Cell> {
        let mut cells = Vec::new();
        for at in self.hidden as usize..member.state.log.len() {
            let (term, text) = (Term(member.state.log[at].into()), text_of(&member.payloads[at]));
            let (is_known, is_committed) =
                (at < member.state.commit as usize, self.guarantees.has_committed(member, at));
            let is_same = |cell: &Cell| cell.term == term && cell.text == text;
            let committed = if outline.has_own_commits { is_known } else { is_committed };
            cells.push(Cell {
                index: Index(at as u64 + 1),
                known: committed && !member.is_down,
                committed_in_cluster: is_committed || is_known,
                committed,
                lost: false,
                changed: before.is_some_and(|log| !log.get(cells.len()).is_some_and(is_same)),
                wrong: is_known && !is_committed && self.guarantees.violated.is_some(),
                term,
                text,
            });
        }
        cells
    }
}
