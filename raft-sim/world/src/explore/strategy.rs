//! The strategies by which a search chooses the next step.
//!
//! Macro steps find the most violations. They elect a server, replicate a round, isolate a leader, transfer leadership,
//! or deliver a very old reply.

use raft_core::{Role, Server, ServerId};

use super::action::{Action, Kind, MessageSignature};
use super::stepped_world::SteppedWorld;
use crate::net::InFlight;
use crate::scenario::MILLION;
use crate::util::index_of;
use crate::util::rng::Rng;

/// The method by which the runs of an epoch choose their steps.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Strategy {
    /// Each run draws its own weights, and may disable some kinds of actions and cut and restore links.
    Swarm,
    /// Each run uses the configuration's weights unchanged.
    Weighted,
    /// Runs consist of sequences of steps, such as an election or a replication round with a subset of the servers.
    Macro,
    /// Each link delivers in order, and links are served by priorities that change a few times per run.
    Priorities,
    /// Most runs continue from a state that an earlier run was the first to reach.
    Coverage,
}

impl Strategy {
    /// All strategies.
    pub const ALL: [Self; 5] = [Self::Swarm, Self::Weighted, Self::Macro, Self::Priorities, Self::Coverage];

    /// The strategy's name.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Swarm => "swarm",
            Self::Weighted => "weighted",
            Self::Macro => "macro",
            Self::Priorities => "priorities",
            Self::Coverage => "coverage",
        }
    }
}

/// The preference among the messages in flight.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Order {
    Any,
    /// The older of two random messages.
    Older,
    /// The newer of two random messages.
    Newer,
}

/// Chooses the steps of one run.
pub(crate) struct Chooser {
    strategy: Strategy,
    chance: Rng,
    weights: [u32; 14],
    order: Order,
    /// The chance per step that a link is cut or restored, in thousandths.
    cuts_permille: u32,
    /// Whether each link is cut, indexed by sender and receiver.
    cut: Vec<bool>,
    servers: usize,
    /// For the macro strategy: the remaining moves, with the next one last.
    moves: Vec<Move>,
    /// For the priorities strategy: the priority of each link. `changes` holds the steps at which one changes.
    priorities: Vec<u32>,
    changes: [u32; 3],
    /// The slots of the deliverable messages. The buffer is reused between steps to avoid allocations.
    flying: Vec<u32>,
}

/// One step of a macro move.
#[derive(Clone, Debug)]
enum Move {
    Do(Action),
    /// Delivers the newest election or non-election message on a link.
    Bring {
        from: ServerId,
        to: ServerId,
        election: bool,
    },
}

impl Chooser {
    pub(crate) fn new(strategy: Strategy, field: &SteppedWorld, mut chance: Rng) -> Self {
        let servers = field.world().nodes.len();
        let mut weights = field.config().weights.by_class();
        let (mut order, mut cuts_permille) = (Order::Any, 0);
        if matches!(strategy, Strategy::Swarm | Strategy::Coverage) {
            for weight in &mut weights {
                *weight = *weight * [3, 10, 30][chance.below(3)] / 10;
            }
            // Disable some kinds of actions at random. A run without losses, duplicates or crashes gets further.
            for (class, permille) in [(DROP, 400), (CRASH, 400), (DUPLICATE, 500), (COMPACT, 300), (TRANSFER, 300)] {
                if chance.permille(permille) {
                    weights[class] = 0;
                }
            }
            order = [Order::Any, Order::Any, Order::Older, Order::Newer][chance.below(4)];
            cuts_permille = if chance.permille(500) { 30 } else { 0 };
        }
        let priorities = (0..servers * servers).map(|_| chance.next() as u32).collect();
        let most = field.config().actions_max as usize;
        let changes = [0; 3].map(|_: u32| chance.below(most) as u32);
        let (cut, moves, flying) = (vec![false; servers * servers], Vec::new(), Vec::new());
        Self { strategy, chance, weights, order, cuts_permille, cut, servers, moves, priorities, changes, flying }
    }

    /// Takes a step. Returns `None` if the chosen step, or every step, is impossible.
    pub(crate) fn step(&mut self, field: &mut SteppedWorld) -> Option<Action> {
        if self.cuts_permille > 0 && self.chance.permille(self.cuts_permille) {
            let link = self.chance.below(self.cut.len());
            self.cut[link] = !self.cut[link];
        }
        match self.strategy {
            Strategy::Macro => self.larger_step(field),
            Strategy::Priorities => self.step_by_priorities(field),
            Strategy::Swarm | Strategy::Weighted | Strategy::Coverage => self.weighted_step(field),
        }
    }

    fn weighted_step(&mut self, field: &mut SteppedWorld) -> Option<Action> {
        self.look(field);
        let mut weights = self.weights;
        if self.flying.is_empty() {
            (weights[DELIVER], weights[DROP], weights[DUPLICATE]) = (0, 0, 0);
        }
        if self.flying.len() > FLYING_MAX {
            weights[DUPLICATE] = 0;
        }
        self.without_the_impossible(field, &mut weights);
        match self.chance.weighted(&weights)? {
            DELIVER => {
                let slot = self.pick_message(field)?;
                field.deliver(slot)
            }
            DROP => {
                let slot = self.pick_message(field)?;
                field.drop(slot)
            }
            DUPLICATE => {
                let slot = self.pick_message(field)?;
                field.duplicate(slot)
            }
            class => self.act(field, class),
        }
    }

    /// Collects the messages that can be delivered.
    fn look(&mut self, field: &SteppedWorld) {
        self.flying.clear();
        let (cut, servers) = (&self.cut, self.servers);
        let goes = |guest: &InFlight| !cut[index_of(guest.message().from) * servers + index_of(guest.message().to)];
        self.flying
            .extend(field.world().network.slots_in_flight().filter(|(_, guest)| goes(guest)).map(|(slot, _)| slot));
    }

    fn pick_message(&mut self, field: &SteppedWorld) -> Option<u32> {
        let one = *self.chance.one_of(&self.flying)?;
        if self.order == Order::Any {
            return Some(one);
        }
        let other = *self.chance.one_of(&self.flying)?;
        let id = |slot| field.world().network.get(slot).map(InFlight::id);
        let older_first = id(one) <= id(other);
        Some(if older_first == (self.order == Order::Older) { one } else { other })
    }

    /// Sets the weights of impossible actions to 0.
    fn without_the_impossible(&self, field: &SteppedWorld, weights: &mut [u32; 14]) {
        let (mut leaders, mut up, mut down) = (0, 0, 0);
        for node in field.world().servers() {
            match node.server() {
                Some(server) => {
                    up += 1;
                    leaders += u32::from(server.is_leader());
                }
                None => down += 1,
            }
        }
        if leaders == 0 {
            for class in [HEARTBEAT, PROPOSE, TRANSFER, MEMBERS] {
                weights[class] = 0;
            }
        }
        if down == 0 {
            weights[RESTART] = 0;
        }
        if field.written() >= WRITTEN_MAX {
            weights[PROPOSE] = 0;
        }
        if field.read() >= READ_MAX {
            weights[READ] = 0;
        }
        if up == 0 {
            for class in [CRASH, TIME_OUT, READ, COMPACT, CLOCK] {
                weights[class] = 0;
            }
        }
    }

    /// Draws and performs an action of a class that involves no message.
    fn act(&mut self, field: &mut SteppedWorld, class: usize) -> Option<Action> {
        let action = self.draw(field, class)?;
        field.perform(&action)
    }

    fn draw(&mut self, field: &SteppedWorld, class: usize) -> Option<Action> {
        let some = |which: &dyn Fn(&Server) -> bool| -> Vec<ServerId> {
            let servers = field.world().servers().iter().filter_map(crate::world::node::Node::server);
            servers.filter(|server| which(server)).map(Server::id).collect()
        };
        let leaders = || some(&Server::is_leader);
        Some(match class {
            TIME_OUT => {
                let others = some(&|server| !server.is_leader());
                Action::TimeOut(*self.chance.one_of(&others)?)
            }
            HEARTBEAT => Action::Heartbeat(*self.chance.one_of(&leaders())?),
            PROPOSE => Action::Propose(*self.chance.one_of(&leaders())?),
            READ => {
                // Send most reads to leaders, including stale ones.
                let asked = if self.chance.permille(800) { leaders() } else { some(&|_| true) };
                Action::Read(*self.chance.one_of(&asked)?)
            }
            CRASH => Action::Crash(*self.chance.one_of(&some(&|_| true))?),
            RESTART => {
                let down = field.world().servers().iter().filter(|node| !node.is_up());
                Action::Restart(*self.chance.one_of(&down.map(crate::world::node::Node::id).collect::<Vec<_>>())?)
            }
            TRANSFER => {
                let leader = *self.chance.one_of(&leaders())?;
                let to = some(&|server| server.id() != leader);
                Action::Transfer { leader, to: *self.chance.one_of(&to)? }
            }
            COMPACT => {
                let can = some(&|server| server.last_applied() > server.log().base().index);
                Action::Compact(*self.chance.one_of(&can)?)
            }
            MEMBERS => {
                let leader = *self.chance.one_of(&leaders())?;
                self.other_members(field, leader)?
            }
            CLOCK => {
                let server = *self.chance.one_of(&some(&|_| true))?;
                let rate_ppm = if self.chance.permille(700) { field.config().slowest_rate_ppm() } else { MILLION };
                if field.world().servers()[index_of(server)].clock().rate_ppm() == rate_ppm {
                    return None;
                }
                Action::SetClock { server, rate_ppm }
            }
            WAIT => {
                let timeout = field.config().timeout_us_min();
                let us = [timeout / 4, timeout / 2, timeout * 9 / 10, timeout, timeout * 3 / 2][self.chance.below(5)];
                Action::Wait { us }
            }
            _ => return None,
        })
    }

    /// A membership change that alters the leader's configuration by one server, or sometimes by two.
    fn other_members(&mut self, field: &SteppedWorld, leader: ServerId) -> Option<Action> {
        let configuration = field.world().servers()[index_of(leader)].server()?.configuration();
        let (mut voters, mut learners) = (configuration.voters().to_vec(), configuration.learners().to_vec());
        let all: Vec<ServerId> = field.config().servers().collect();
        for _ in 0..if self.chance.permille(250) { 2 } else { 1 } {
            let which = *self.chance.one_of(&all)?;
            let votes = voters.contains(&which);
            voters.retain(|&voter| voter != which);
            learners.retain(|&learner| learner != which);
            if !votes {
                if self.chance.permille(200) { &mut learners } else { &mut voters }.push(which);
            }
        }
        voters.sort_unstable();
        learners.sort_unstable();
        let catch_up = self.chance.permille(200);
        (!voters.is_empty()).then_some(Action::SetMembers { leader, voters, learners, catch_up })
    }

    /// Takes the next step of a macro move. Single steps are sometimes inserted between moves.
    fn larger_step(&mut self, field: &mut SteppedWorld) -> Option<Action> {
        while let Some(next) = self.moves.pop() {
            let done = match next {
                Move::Do(action) => field.perform(&action),
                Move::Bring { from, to, election } => {
                    let wanted = |kind: Kind| kind.is_of_election() == election;
                    let messages = field.world().network.slots_in_flight().filter(|(_, guest)| {
                        let message = guest.message();
                        (message.from, message.to) == (from, to) && wanted(MessageSignature::of(message).kind)
                    });
                    let newest = messages.max_by_key(|(_, guest)| guest.id()).map(|(slot, _)| slot);
                    newest.and_then(|slot| field.deliver(slot))
                }
            };
            if done.is_some() {
                return done;
            }
        }
        if self.chance.permille(LATE_PERMILLE)
            && let Some(slot) = self.late(field)
        {
            return field.deliver(slot);
        }
        if self.chance.permille(SINGLE_PERMILLE) {
            return self.weighted_step(field);
        }
        // Between macro moves, perform a server action such as a crash, with the configuration's weights.
        let mut weights = self.weights;
        for class in [DELIVER, DROP, DUPLICATE, TIME_OUT, HEARTBEAT, PROPOSE] {
            weights[class] = 0;
        }
        self.without_the_impossible(field, &mut weights);
        if self.chance.permille((weights.iter().sum::<u32>() * 2).min(BETWEEN_PERMILLE_MAX)) {
            let class = self.chance.weighted(&weights);
            return class.and_then(|class| self.act(field, class));
        }
        self.plan_a_move(field);
        None
    }

    /// A message left over from macro moves: a reply from a term older than its receiver's, or any older message.
    fn late(&mut self, field: &SteppedWorld) -> Option<u32> {
        let of_the_past = |guest: &InFlight| {
            let message = guest.message();
            let node = &field.world().nodes[index_of(message.to)];
            // Skip followers, because they ignore replies.
            let asks = |server: &Server| !matches!(server.role(), Role::Follower { .. });
            MessageSignature::of(message).kind.is_reply()
                && node.server().is_some_and(|server| message.term < server.current_term() && asks(server))
        };
        let only_those = self.chance.permille(500);
        let flying = field.world().network.slots_in_flight().filter(|(_, guest)| !only_those || of_the_past(guest));
        let late: Vec<(u64, u32)> = flying.map(|(slot, guest)| (guest.id(), slot)).collect();
        let (one, other) = (self.chance.one_of(&late)?, self.chance.one_of(&late)?);
        Some(one.min(other).1)
    }

    fn plan_a_move(&mut self, field: &SteppedWorld) {
        let up = field.world().servers().iter().filter_map(crate::world::node::Node::server);
        let (leaders, others): (Vec<_>, Vec<_>) = up.partition(|server| server.is_leader());
        let id = |server: &&Server| server.id();
        if let (Some(leader), Some(other)) = (self.chance.one_of(&leaders).map(id), self.chance.one_of(&others).map(id))
        {
            if self.chance.permille(LEFT_BEHIND_PERMILLE) {
                return self.leave_behind(field, leader, other);
            }
            if self.weights[TRANSFER] > 0 && self.chance.permille(TRANSFER_PERMILLE) {
                return self.hand_over(field, leader, other);
            }
        }
        let elect = leaders.is_empty() || self.chance.permille(300);
        let from = if elect { &others } else { &leaders };
        let Some(one) = self.chance.one_of(from).map(id) else { return };
        let often = [400, 600, 1_000][self.chance.below(3)];
        let asked = self.some_of(field, one, often);
        // The replies of some or all receivers arrive.
        let back = if self.chance.permille(550) { 1_000 } else { 500 };
        let chance = &mut self.chance;
        let answer: Vec<ServerId> = asked.iter().copied().filter(|_| chance.permille(back)).collect();
        // `moves` is a stack, so the trigger is pushed last and runs first.
        for _ in 0..if elect { elections(field) } else { 1 } {
            self.round(one, &asked, &answer, elect);
        }
        if elect {
            self.moves.push(Move::Do(Action::TimeOut(one)));
        } else if field.written() < WRITTEN_MAX && self.chance.permille(500) {
            self.moves.push(Move::Do(Action::Propose(one)));
        } else if self.chance.permille(700) {
            self.moves.push(Move::Do(Action::Heartbeat(one)));
        }
    }

    /// A random subset of the other servers. Each is included with a chance of `often` in 1,000.
    fn some_of(&mut self, field: &SteppedWorld, one: ServerId, often: u32) -> Vec<ServerId> {
        field.config().servers().filter(|&server| server != one && self.chance.permille(often)).collect()
    }

    /// Plans a round: `one`'s requests reach `asked`, and the replies of `answer` return. Moves are pushed in reverse.
    fn round(&mut self, one: ServerId, asked: &[ServerId], answer: &[ServerId], election: bool) {
        self.moves.extend(answer.iter().map(|&from| Move::Bring { from, to: one, election }));
        self.moves.extend(asked.iter().map(|&to| Move::Bring { from: one, to, election }));
    }

    /// Isolates a leader while the others elect a new one and commit an entry. A client then reads from the old one.
    fn leave_behind(&mut self, field: &SteppedWorld, leader: ServerId, other: ServerId) {
        let mut asked = self.some_of(field, other, 850);
        asked.retain(|&server| server != leader);
        self.commit_behind_its_back(field, leader, other, &asked);
        for _ in 0..elections(field) {
            self.round(other, &asked, &asked, true);
        }
        self.moves.push(Move::Do(Action::TimeOut(other)));
        if self.weights[WAIT] > 0 {
            self.moves.push(Move::Do(Action::Wait { us: field.config().timeout_us_min() }));
        }
    }

    /// Plans a leadership transfer, and the election of its target by some of the servers.
    fn hand_over(&mut self, field: &SteppedWorld, leader: ServerId, to: ServerId) {
        let mut asked = self.some_of(field, to, 700);
        if self.chance.permille(500) {
            asked.retain(|&server| server != leader);
            self.commit_behind_its_back(field, leader, to, &asked);
        }
        self.round(to, &asked, &asked, true);
        self.moves.push(Move::Bring { from: leader, to, election: true });
        self.moves.push(Move::Do(Action::Transfer { leader, to }));
    }

    /// Plans a commit by the new leader without the old one, followed by a read from the old one.
    fn commit_behind_its_back(&mut self, field: &SteppedWorld, before: ServerId, leader: ServerId, asked: &[ServerId]) {
        if self.weights[READ] > 0 && field.read() < READ_MAX {
            self.moves.push(Move::Do(Action::Read(before)));
        }
        // Two rounds, because the first may only find out where the logs match.
        for _ in 0..2 {
            self.round(leader, asked, asked, false);
        }
        if field.written() < WRITTEN_MAX {
            self.moves.push(Move::Do(Action::Propose(leader)));
        }
    }

    /// Delivers the oldest message on the link with the highest priority. 15% of the steps are random instead.
    fn step_by_priorities(&mut self, field: &mut SteppedWorld) -> Option<Action> {
        if self.changes.contains(&field.taken()) {
            let highest = (0..self.priorities.len()).max_by_key(|&link| self.priorities[link])?;
            self.priorities[highest] = (self.chance.next() as u32) >> 8;
        }
        if self.chance.permille(150) {
            return self.weighted_step(field);
        }
        let servers = self.servers;
        let priority =
            |guest: &InFlight| self.priorities[index_of(guest.message().from) * servers + index_of(guest.message().to)];
        let flying = field.world().network.slots_in_flight();
        let first = flying.max_by_key(|(_, guest)| (priority(guest), std::cmp::Reverse(guest.id())));
        match first.map(|(slot, _)| slot) {
            Some(slot) => field.deliver(slot),
            None => self.weighted_step(field),
        }
    }
}

const DELIVER: usize = 0;
const DROP: usize = 1;
const DUPLICATE: usize = 2;
const TIME_OUT: usize = 3;
const HEARTBEAT: usize = 4;
const PROPOSE: usize = 5;
const READ: usize = 6;
const CRASH: usize = 7;
const RESTART: usize = 8;
const TRANSFER: usize = 9;
const COMPACT: usize = 10;
const MEMBERS: usize = 11;
const CLOCK: usize = 12;
const WAIT: usize = 13;

/// The chance of a single step before the next macro move, in thousandths.
const SINGLE_PERMILLE: u32 = 120;

/// The maximum chance of a server action, such as a crash, before the next macro move, in thousandths.
const BETWEEN_PERMILLE_MAX: u32 = 300;

/// The chance that a late message arrives before the next macro move, in thousandths.
const LATE_PERMILLE: u32 = 250;

/// The chances that a macro move isolates a leader or transfers leadership, in thousandths.
const LEFT_BEHIND_PERMILLE: u32 = 120;
const TRANSFER_PERMILLE: u32 = 120;

/// The number of message rounds in an election.
fn elections(field: &SteppedWorld) -> usize {
    if field.world().options().pre_vote { 2 } else { 1 }
}

/// No message is duplicated while more than this number are in flight.
const FLYING_MAX: usize = 100;

/// The maximum numbers of writes and reads in a run. An unanswered operation stays open, and each open one doubles the
/// orders that the linearizability check must consider.
const WRITTEN_MAX: u32 = 16;
const READ_MAX: u32 = 12;
