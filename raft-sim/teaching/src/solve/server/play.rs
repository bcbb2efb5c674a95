//! Plays the steps of a case on raft-core.

use raft_core::{Event, RuleSet, TimerReset};
use serde::Serialize;

use super::machine::{Machine, Setup, reply_of};
use super::reason::{of_rejection, reasons};
use super::{
    Action, Case, Difference, Figure2, Reason, Repair, Reply, ServerState, Step, StepsError, StepsProblem, repair,
};

/// A step with its result.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct PlayedStep {
    /// The step.
    pub step: Step,
    /// The step in the standard notation.
    pub text: String,
    /// The server's state before the step.
    pub before: ServerState,
    /// The server's state after the step.
    pub after: ServerState,
    /// The reply, if the step is a request that was not dropped.
    pub reply: Option<Reply>,
    /// Whether the step resets the election timer.
    pub timer_reset: bool,
    /// The server's decisions.
    pub reasons: Vec<Reason>,
    /// The leader's attempts, if the step is a log repair.
    pub repair: Option<Repair>,
    /// The result according to Figure 2, if it differs from that of raft-core with all rules enabled.
    pub figure2: Option<Figure2>,
}

impl PlayedStep {
    /// Whether raft-core dropped a message because no correct server sends it.
    #[must_use]
    pub fn is_rejected(&self) -> bool {
        matches!(self.reasons[..], [Reason::Rejected { .. }])
    }

    fn by_figure2(&self, last_reset: Option<TimerReset>) -> Option<Figure2> {
        let apply = |difference| Figure2::apply(difference, &self.before, &self.step.action);
        match self.reasons.last() {
            Some(Reason::Rejected { .. }) => apply(Difference::Unchecked),
            Some(Reason::CommitStays { .. }) => {
                apply(Difference::CommitFalls).filter(|paper| paper.after != self.after)
            }
            _ => (last_reset == Some(TimerReset::NoLongerLeads)).then(|| Figure2 {
                difference: Difference::DeposedTimer,
                reply: self.reply,
                after: self.after.clone(),
                timer_reset: false,
            }),
        }
    }
}

impl Case {
    /// Plays all steps, with these rules disabled on every server.
    ///
    /// # Errors
    /// When a state contradicts itself, or a step needs a server that is unknown.
    pub fn play(&self, disabled: RuleSet) -> Result<Vec<PlayedStep>, StepsError> {
        let mut cluster = self.start(disabled)?;
        self.steps.iter().map(|step| cluster.play(step)).collect()
    }

    pub(super) fn start(&self, disabled: RuleSet) -> Result<Cluster, StepsError> {
        let mut cluster = Cluster(Vec::new());
        let setup = Setup { servers: self.servers.len(), disabled, has_no_op: false };
        for (number, state) in (1..).zip(&self.servers) {
            let started = state.as_ref().map(|state| Machine::start(number, state, &[], setup));
            cluster.0.push(started.transpose()?);
        }
        Ok(cluster)
    }
}

/// The servers by position, with `None` for a server whose state is unknown.
pub(super) struct Cluster(Vec<Option<Machine>>);

impl Cluster {
    pub(super) fn states(&self) -> Vec<Option<ServerState>> {
        self.0.iter().map(|known| known.as_ref().map(Machine::state)).collect()
    }

    fn place(&mut self, server: u32) -> Result<&mut Option<Machine>, StepsError> {
        let servers = self.0.len();
        let place = (server as usize).checked_sub(1).and_then(|at| self.0.get_mut(at));
        place.ok_or_else(|| StepsProblem::NoSuchServer { servers }.of_server(server))
    }

    /// Clones a server. A step works on clones, so that a message that is rejected halfway through changes nothing.
    fn copy(&mut self, server: u32) -> Result<Machine, StepsError> {
        self.place(server)?.clone().ok_or_else(|| StepsProblem::UnknownState.of_server(server))
    }

    pub(super) fn play(&mut self, step: &Step) -> Result<PlayedStep, StepsError> {
        let mut machine = self.copy(step.server)?;
        if let Some(peer) = step.action.peer() {
            self.place(peer)?;
        }
        let (before, server_before) = (machine.state(), machine.server.clone());
        let mut played = PlayedStep {
            step: step.clone(),
            text: step.to_string(),
            after: before.clone(),
            before,
            reply: None,
            timer_reset: false,
            reasons: Vec::new(),
            repair: None,
            figure2: None,
        };
        let result = match step.action {
            Action::Restarts => Ok(machine.restart()?),
            Action::Repairs { follower } => {
                let mut other = self.copy(follower)?;
                let one_by_one = repair::one_by_one(&machine, &other)?;
                let place = self.place(follower)?;
                repair::run(&mut machine, &mut other, one_by_one).map(|repair| {
                    played.repair = Some(repair);
                    *place = Some(other);
                })
            }
            _ => machine.receive(&step.action, &[]).map(|reply| played.reply = reply.as_ref().and_then(reply_of)),
        };
        if let Err(rejected) = result {
            played.reasons.push(of_rejection(rejected));
            played.figure2 = played.by_figure2(None);
            return Ok(played);
        }
        let events = std::mem::take(&mut machine.events);
        let last_reset = events.iter().rev().find_map(|event| match *event {
            Event::TimerReset { reason, .. } => Some(reason),
            _ => None,
        });
        played.after = machine.state();
        played.timer_reset = last_reset.is_some() || step.action == Action::Restarts;
        played.reasons = reasons(&step.action, &events, &server_before, &machine.server);
        played.figure2 = played.by_figure2(last_reset);
        *self.place(step.server)? = Some(machine);
        Ok(played)
    }
}
