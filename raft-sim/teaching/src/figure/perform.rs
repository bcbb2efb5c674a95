//! Runs a script, and records it as ordinary scenarios with timed inputs and bookmarks.

use raft_core::{Flow, Index, Progress, Rejected, Role, Server, ServerId};
use raft_sim_world::internal::{index_of, invalid_field, reaches};
use raft_sim_world::{Bookmark, HELD_TIMER_US_MIN, InFlight, Input, InputError, Page, Scenario, World};

use super::client::is_refusal;
use super::command::Command;
use super::mistake::{Expected, Mistake};
use super::reason::Reason;
use super::script::ScriptStep;
use super::{DURATION_US_MAX, too_long};

/// The pause before each step, in which a reader sees the result of the previous one.
const PAUSE_US: u64 = 30_000;
/// The longest wait for a quiet cluster. With running timers, heartbeats on a slow link never leave it quiet.
const QUIET_WITHIN_US: u64 = 2_000_000;
const QUIET_WITHIN_US_WITH_TIMERS: u64 = 300_000;
/// The factor by which the command `slow` lengthens a server's message delays.
const SLOW_FACTOR: u64 = 3;

/// Runs a script in each world, so that each step ends at the same time in all of them. Returns their scenarios. The
/// first bookmark is the figure's start.
///
/// A disabled rule changes what is possible, so a command is a mistake only if every world refuses it.
pub(super) fn perform(script: &[ScriptStep], mut worlds: Vec<World>) -> Result<Vec<Scenario>, Mistake> {
    let bookmark = |at_us, name: &str| Bookmark { at_us, after_events: 0, name: name.to_owned() };
    let mut bookmarks = vec![bookmark(0, "start")];
    for step in script {
        if step.only() == Some(&Command::Start) {
            bookmarks = vec![bookmark(worlds[0].now().0, &step.name)];
            continue;
        }
        for world in &mut worlds {
            world.advance(PAUSE_US, u64::MAX);
        }
        for (text, command) in &step.commands {
            let errors: Vec<_> = worlds.iter_mut().filter_map(|world| act(world, command).err()).collect();
            if let Some(error) = errors.first().filter(|_| errors.len() == worlds.len()) {
                return Err(step.locate(refused(text, command, error)));
            }
            if worlds[0].now().0 > DURATION_US_MAX {
                return Err(step.locate(too_long("do", text)));
            }
        }
        worlds.iter_mut().for_each(become_quiet);
        if repairs_followers(step) {
            worlds.iter_mut().for_each(resend_lost_data);
        }
        // One microsecond later, so that the bookmark comes after every event of the step.
        let end = worlds.iter().map(World::now).max().unwrap_or_default().next();
        for world in &mut worlds {
            world.advance(end.since(world.now()), u64::MAX);
        }
        if step.commands.iter().any(|(_, command)| *command == Command::Start) {
            bookmarks.clear();
        }
        bookmarks.push(bookmark(end.0, &step.name));
    }
    let page = Some(Page { bookmarks });
    Ok(worlds.iter().map(|world| Scenario { page: page.clone(), ..world.scenario() }).collect())
}

/// Whether no save is pending and no message is in flight, except held messages.
pub(super) fn is_quiet(world: &World) -> bool {
    world.in_flight().all(|flight| flight.held_at().is_some())
        && world.servers().iter().all(|node| node.saves_under_way() == 0)
}

pub(super) fn has_held_timers(world: &World) -> bool {
    world.options().election_timeout_us_min > HELD_TIMER_US_MIN
}

fn become_quiet(world: &mut World) {
    run_until(world, &is_quiet);
}

/// Runs until `is_reached` holds, but no longer than the maximum wait for a quiet cluster.
fn run_until(world: &mut World, is_reached: &dyn Fn(&World) -> bool) {
    let until = world.now().plus(if has_held_timers(world) { QUIET_WITHIN_US } else { QUIET_WITHIN_US_WITH_TIMERS });
    while !is_reached(world) && world.next_event_at().is_some_and(|next| next <= until) && world.step_event() {}
}

fn act(world: &mut World, command: &Command) -> Result<(), InputError> {
    let leader = world.leader().map(Server::id).ok_or(InputError::NobodyLeads);
    let command = &command.resolve_leader(world.leader().map(Server::id)).ok_or(InputError::NobodyLeads)?;
    let all: Vec<ServerId> = world.servers().iter().map(|node| node.id()).collect();
    let mut each = |servers: &[ServerId], input: fn(ServerId) -> Input| {
        servers.iter().try_for_each(|&server| world.apply(input(server)))
    };
    match command {
        Command::Elect(servers) => elect(world, servers),
        Command::TimeOut(servers) => each(servers, |server| Input::TimeOut { server }),
        Command::Crash(servers) => each(servers, |server| Input::Crash { server, written: 0 }),
        Command::Restart(servers) => each(servers, |server| Input::Restart { server }).map(|()| send_heartbeats(world)),
        Command::Wipe(servers) => servers.iter().try_for_each(|&server| wipe(world, server)),
        Command::Clock { servers, rate_ppm } => servers
            .iter()
            .try_for_each(|&server| world.apply(Input::SetClock { server, rate_ppm: *rate_ppm, ahead_us: 0 })),
        Command::Hold(from, to) => hold(world, *from, *to),
        Command::Release => release(world),
        Command::Snapshot(servers) => each(servers, |server| Input::Compact { server }),
        Command::Write(value, at) => {
            ask(world, Input::Propose { value: value.clone(), server: Some(at.map_or(leader, Ok)?) })
        }
        Command::Send(value) => world.apply(Input::Propose { value: value.clone(), server: None }),
        Command::Read(key, at) => ask(world, Input::Read { key: key.clone(), server: Some(at.map_or(leader, Ok)?) }),
        Command::Cut(one, Some(other)) => on_links(world, &[*one], &[*other], |from, to| Input::Cut { from, to }),
        Command::Cut(one, None) => on_links(world, &[*one], &all, |from, to| Input::Cut { from, to }),
        Command::Uncut(one, other) => {
            let others = other.map_or_else(|| not_cut_off(world, &all), |other| vec![other]);
            on_links(world, &[*one], &others, |from, to| Input::Uncut { from, to }).map(|()| send_heartbeats(world))
        }
        Command::Partition(groups) => world.apply(Input::Partition { groups: groups.clone() }),
        Command::Heal => world.apply(Input::Heal {}).map(|()| send_heartbeats(world)),
        Command::Slow(servers) => {
            let us = world.options().delay_us_max * SLOW_FACTOR;
            on_links(world, servers, &all, |from, to| slow_link(from, to, us))
        }
        // A leader from the initial state has just sent its first heartbeats, so send no more.
        Command::Heartbeat if world.applied().is_empty() && !is_quiet(world) => leader.map(drop),
        Command::Heartbeat => leader.map(|_| send_heartbeats(world)),
        Command::Members(voters) => set_members(world, voters.clone(), Vec::new()),
        Command::Learner(servers) => add_learners(world, servers),
        Command::Transfer(to) => world.apply(Input::Transfer { server: leader?, to: *to }),
        Command::Wait { us } => {
            world.advance(*us, u64::MAX);
            Ok(())
        }
        Command::Start | Command::Exchange(_) => Ok(()),
    }
}

/// Makes these servers learners, even if they are voters. The existing learners stay.
fn add_learners(world: &mut World, servers: &[ServerId]) -> Result<(), InputError> {
    let members = world.leader().ok_or(InputError::NobodyLeads)?.configuration();
    let others = |all: &[ServerId]| all.iter().copied().filter(|one| !servers.contains(one)).collect::<Vec<_>>();
    let (voters, mut learners) = (others(members.voters()), others(members.learners()));
    learners.extend_from_slice(servers);
    set_members(world, voters, learners)
}

/// A learner must catch up before it votes. A script can add a voter without that step, to show why it is needed.
fn set_members(world: &mut World, voters: Vec<ServerId>, learners: Vec<ServerId>) -> Result<(), InputError> {
    let catch_up =
        world.leader().is_some_and(|leader| leader.configuration().learners().iter().any(|id| voters.contains(id)));
    world.apply(Input::SetMembers { voters, learners, server: None, catch_up, stays_joint: false })
}

/// Erases the log, the term and the vote. The simulator has no input that erases a snapshot.
/// Losing a disk breaks an assumption of Raft, even where no write is lost.
fn wipe(world: &mut World, server: ServerId) -> Result<(), InputError> {
    if world.servers()[index_of(server)].durable().log.base().index > Index::ZERO {
        return Err(InputError::Invalid(invalid_field("the wiped server", server, "one without a snapshot")));
    }
    world.apply(Input::EditDisk { server, term: Some(0), voted_for: None, keep: Some(0), log: Vec::new() })
}

/// Runs until a message from `from` to `to` is in flight, and holds it.
fn hold(world: &mut World, from: ServerId, to: ServerId) -> Result<(), InputError> {
    let is_meant =
        |flight: &InFlight| flight.held_at().is_none() && (flight.message().from, flight.message().to) == (from, to);
    run_until(world, &|world| world.in_flight().any(is_meant));
    world.apply(Input::HoldLatest { from, to })
}

/// Delivers the held messages now, even if their link has been cut since.
fn release(world: &mut World) -> Result<(), InputError> {
    let held: Vec<_> = world.in_flight().filter(|flight| flight.held_at().is_some()).map(InFlight::id).collect();
    if held.is_empty() {
        return Err(InputError::NothingToChange { because: "no message is held" });
    }
    held.into_iter().try_for_each(|message| world.apply(Input::Deliver { message }))
}

/// Sends a request to one server. A refused request stays in the scenario, so that the figure shows the refusal.
fn ask(world: &mut World, input: Input) -> Result<(), InputError> {
    match world.apply(input.clone()) {
        Err(error) if is_refusal(&error) => {
            world.keep_refused_input(input);
            Ok(())
        }
        result => result,
    }
}

/// The servers that have an uncut link, or all servers if none has. Restoring one server's links connects it only to
/// these, so that other isolated servers stay isolated.
fn not_cut_off(world: &World, all: &[ServerId]) -> Vec<ServerId> {
    let has_link =
        |&one: &ServerId| all.iter().any(|&to| to != one && world.link(one, to).is_some_and(|link| !link.cut));
    let mut servers = all.to_vec();
    if all.iter().any(has_link) {
        servers.retain(has_link);
    }
    servers
}

const fn slow_link(from: ServerId, to: ServerId, us: u64) -> Input {
    let (delay_us_min, delay_us_max) = (us, us);
    Input::SetLink {
        from,
        to,
        delay_us_min,
        delay_us_max,
        loss_ppm: 0,
        duplicate_ppm: 0,
        delay_tail_us: 0,
        in_order: false,
    }
}

/// Applies an input to both directions of each link between two groups. Fails if that changes no link.
fn on_links(
    world: &mut World,
    these: &[ServerId],
    those: &[ServerId],
    input: impl Fn(ServerId, ServerId) -> Input,
) -> Result<(), InputError> {
    let mut result = Err(InputError::NothingToChange { because: "no link differs" });
    for &one in these {
        for &other in those {
            let applied = [input(one, other), input(other, one)].map(|input| world.apply(input).is_ok());
            if applied.contains(&true) {
                result = Ok(());
            }
        }
    }
    result
}

/// Makes every leader send heartbeats. In a script, the heartbeat timers normally never run out.
fn send_heartbeats(world: &mut World) {
    for server in (1..=world.servers().len() as u32).map(ServerId) {
        // A server that is not a leader rejects this input, which is fine.
        let _ = world.apply(Input::Heartbeat { server });
    }
}

/// Whether the step sends heartbeats, and holds no message back.
fn repairs_followers(step: &ScriptStep) -> bool {
    let commands = || step.commands.iter().map(|(_, command)| command);
    commands().any(|it| matches!(it, Command::Heartbeat | Command::Heal | Command::Uncut(..) | Command::Restart(_)))
        && !commands().any(|it| matches!(it, Command::Hold(..)))
}

/// A leader resends a lost probe or snapshot only after two heartbeats. Sends the second one if a follower needs it.
fn resend_lost_data(world: &mut World) {
    let Some(leader) = world.leader() else { return };
    let Role::Leader(leading) = leader.role() else { return };
    let server = leader.id();
    let can_reply = |id| {
        world.servers().iter().any(|node| node.id() == id && node.is_up())
            && reaches(world, server, id)
            && reaches(world, id, server)
    };
    let is_waiting = |follower: &Progress| follower.flow != Flow::Replicate && can_reply(follower.id);
    if leading.followers.iter().any(is_waiting) && world.apply(Input::Heartbeat { server }).is_ok() {
        become_quiet(world);
    }
}

/// Makes the servers start elections one after another, until one of them is the leader.
fn elect(world: &mut World, servers: &[ServerId]) -> Result<(), InputError> {
    for &server in servers {
        let leads = |world: &World| world.leader().is_some_and(|leader| leader.id() == server);
        // A server with an old term may need two elections: the first only raises its term to the current one.
        let attempts = if is_behind(world, server) { 2 } else { 1 };
        for _ in 0..attempts {
            if !leads(world) {
                time_out_after_lease(world, server)?;
                become_quiet(world);
            }
        }
        if leads(world) {
            break;
        }
    }
    Ok(())
}

/// Triggers an election timeout. If the server refuses because a leader's lease may still run, waits and retries.
fn time_out_after_lease(world: &mut World, server: ServerId) -> Result<(), InputError> {
    let result = world.apply(Input::TimeOut { server });
    let Err(InputError::Refused { why: Rejected::LeaseMayRun { us_ago }, .. }) = result else { return result };
    world.advance(world.options().election_timeout_us_min - us_ago, u64::MAX);
    world.apply(Input::TimeOut { server })
}

fn is_behind(world: &World, server: ServerId) -> bool {
    let term = world.servers()[index_of(server)].durable().current_term;
    let mut peers = world.servers().iter().filter_map(|node| node.server());
    peers.any(|peer| peer.current_term() > term && world.link(server, peer.id()).is_some_and(|link| !link.cut))
}

fn refused(text: &str, command: &Command, error: &InputError) -> Mistake {
    if matches!(command, Command::Hold(..)) {
        return Mistake::new("do", text, Expected::Like, "write x=1, hold S2 to S1");
    }
    let expected = match error {
        InputError::NobodyLeads | InputError::Refused { why: Rejected::NotLeader { .. }, .. } => Expected::Leader,
        InputError::Refused { server, why: Rejected::LeaderHasNoElectionTimer, .. } => {
            return Mistake::new("do", text, Expected::NonLeader, &server.to_string());
        }
        InputError::ServerIsDown(_) => Expected::Running,
        InputError::ServerIsUp(_) => Expected::Crashed,
        InputError::NothingToChange { .. } => Expected::Change,
        _ => Expected::Valid,
    };
    Mistake::new("do", text, expected, "").because(Reason::Refused { error: error.clone() })
}
