//! Uses raft-sim as tests of somebody's would: worlds, histories, faults, searches, traces.

use raft_core::{Index, Rule, ServerId, Time};
use raft_sim::explore::{Ask, Bounds, Exhaustive, Expression, Goal, Ground, Pieces, Search, SmallWorld, shorten};
use raft_sim::faults::{Intensities, random_inputs};
use raft_sim::plain::{Meter, Tree};
use raft_sim::plans::Plan;
use raft_sim::trace::{Limits, OnError, Reader, Verdict, read};
use raft_sim::{
    Bookmark, Calm, ClientLoop, Fingerprint, Happening, History, Initial, InitialEntry, InitialMembers, InitialRole,
    InitialRun, InitialServer, Input, InputError, Mark, Moment, OperationKind, Page, Position, Property, ReadsBy,
    Scenario, Stage, Stops, TimedInput, World, WorldOptions, crossing,
};

type Outcome = Result<(), Box<dyn std::error::Error>>;

fn ensure(holds: bool, what: &str) -> Outcome {
    if holds { Ok(()) } else { Err(what.into()) }
}

const S: u64 = 1_000_000;

#[test]
fn worlds() -> Outcome {
    let mut world = World::new(Scenario { seed: 42, servers: 3, ..Scenario::default() })?;
    let advanced = world.advance(S, u64::MAX);
    ensure(advanced.reached && !advanced.violation && advanced.steps > 0, "time passes")?;
    let leader = world.leader().ok_or("a leader after a second")?.id();
    world.apply(Input::Propose { value: "color=blue".into(), server: None })?;
    world.apply(Input::Read { key: "color".into(), server: None })?;
    world.advance(S, u64::MAX);
    ensure(world.servers().iter().all(|node| node.store().values()["color"] == "blue"), "all hold the value")?;
    ensure(world.servers().iter().all(|node| node.store().value("color") == Some("blue")), "by another way")?;
    ensure(
        world.committed() > Index(0) && world.commits() > 0 && world.leader_changes() == 1 && world.reads_asked() == 1,
        "counts",
    )?;
    ensure(world.now() == Time(2 * S) && world.events() > 0 && world.next_event_at().is_some(), "where it stands")?;
    let mut again = World::new(world.scenario())?;
    again.advance(2 * S, u64::MAX);
    ensure(again.fingerprint() == world.fingerprint(), "the same run again")?;

    let other = ServerId(leader.0 % 3 + 1);
    world.apply(Input::Crash { server: leader, written: 0 })?;
    ensure(!world.servers()[leader.0 as usize - 1].is_up(), "a crash")?;
    world.apply(Input::Restart { server: leader })?;
    world.apply(Input::Partition { groups: vec![vec![leader], vec![other]] })?;
    ensure(world.link(leader, other).is_some_and(|link| link.cut), "a link is cut")?;
    world.apply(Input::Heal {})?;
    world.apply(Input::Move { server: other, x: 5, y: 6 })?;
    ensure(world.position(other) == Some(Position { x: 5, y: 6 }), "a place")?;
    world.apply(Input::Wall { wall: 1, ax: 0, ay: 0, bx: 9_000, by: 9_000 })?;
    world.apply(Input::SetWall { wall: 1, stops: Stops::Rightward, loss_ppm: 500_000 })?;
    ensure(world.walls().any(|wall| wall.id == 1 && wall.loss_ppm == 500_000), "a wall")?;
    world.apply(Input::RemoveWall { wall: 1 })?;
    world.apply(Input::NewServer {})?;
    world.advance(S, u64::MAX);
    let voters = (1..=4).map(ServerId).collect();
    world.apply(Input::SetMembers { voters, learners: vec![], server: None, catch_up: true, stays_joint: false })?;
    world.advance(2 * S, u64::MAX);
    ensure(world.leader().is_some_and(|leader| leader.configuration().voters().len() == 4), "a fourth server")?;
    let wrong = world.apply(Input::Crash { server: ServerId(9), written: 0 });
    ensure(wrong.is_err_and(|why: InputError| why.to_string().contains('9')), "a server that is not there")?;
    ensure(world.violation().is_none() && world.linearizability().answered > 0, "all is well")?;
    let told = world.events_since(0).any(|record| matches!(record.happening, Happening::Violated { .. }));
    ensure(!told && world.event_count() > 0, "what was told")
}

#[test]
fn scenarios() -> Outcome {
    // The file of a teacher, written in December 2026.
    let text = r#"{
        "version": 1, "seed": 7, "servers": 5, "title": "A wall", "text": "S1 is alone.",
        "options": { "pre_vote": true, "check_quorum": true, "loss_ppm": 10000, "clients": 3, "client_loop": "open",
            "client_reads_by": "log", "rules_off": ["one_vote_per_term"] },
        "inputs": [
            { "at_us": 1000000, "input": { "kind": "partition", "groups": [[1], [2, 3, 4, 5]] } },
            { "at_us": 1500000, "after_events": 1, "input": { "kind": "propose", "value": "x=1" } },
            { "at_us": 2000000, "input": { "kind": "heal" } }
        ],
        "page": { "bookmarks": [{ "at_us": 1000000, "name": "cut" }] }
    }"#;
    let scenario: Scenario = serde_json::from_str(text)?;
    scenario.check()?;
    ensure(scenario.inputs.len() == 3 && scenario.options.client_loop == ClientLoop::Open, "it is read")?;
    ensure(
        scenario.options.client_reads_by == ReadsBy::Log && scenario.options.rules_off == [Rule::OneVotePerTerm],
        "its options",
    )?;
    let written = serde_json::to_string(&scenario)?;
    ensure(serde_json::from_str::<Scenario>(&written)? == scenario, "and written")?;
    let page = Page { bookmarks: vec![Bookmark { at_us: S, after_events: 0, name: "cut".into() }] };
    ensure(scenario.page == Some(page), "its bookmarks")?;
    let wrong = serde_json::from_str::<Scenario>(r#"{ "servers": 99 }"#).map(|scenario| scenario.check());
    ensure(!matches!(wrong, Ok(Ok(()))), "99 servers are too many")?;
    let schema = Scenario::schema();
    ensure(schema["properties"]["servers"].is_object(), "its schema")?;

    let server = |id, role, runs: &[u64]| InitialServer {
        server: ServerId(id),
        role,
        log: runs.iter().map(|&term| InitialRun { term, entries: vec![InitialEntry::Nothing(1)] }).collect(),
        ..InitialServer::default()
    };
    let initial = Initial {
        configuration: Some(InitialMembers { voters: [1, 2, 3].map(ServerId).to_vec(), ..InitialMembers::default() }),
        servers: vec![server(1, InitialRole::Leader, &[1, 2]), server(2, InitialRole::Follower, &[1])],
        messages: vec![],
    };
    let world = World::new(Scenario { servers: 3, initial: Some(initial), ..Scenario::default() })?;
    ensure(world.leader().is_some_and(|leader| leader.id() == ServerId(1)), "a scene begins in the middle")
}

#[test]
fn histories() -> Outcome {
    let mut history = History::new(Scenario { seed: 3, ..Scenario::default() })?;
    history.advance(2 * S, u64::MAX);
    let end = history.moment();
    ensure(history.jump(Mark::Leader, false).is_some(), "back to the election")?;
    let leader = history.world().leader().ok_or("a leader")?.id();
    let why = history.why_leader(leader).ok_or("why it leads")?;
    ensure(why.len() > 1 && why[0].explains.is_none(), "the reasons")?;
    ensure(history.why(why[0].record.number).is_some(), "one of them")?;
    history.apply(Input::Crash { server: leader, written: 0 })?;
    history.advance(2 * S, u64::MAX);
    ensure(history.branches().count() == 2 && history.branch() == 1, "another branch")?;
    history.rename(1, "without it")?;
    ensure(history.branches().any(|branch| branch.name == "without it" && branch.parent == Some(0)), "its name")?;
    let difference = history.diff(0, 1)?;
    ensure(!difference.servers.is_empty() && difference.first.is_some(), "what differs")?;
    history.switch(0)?;
    history.seek(Moment::end_of(S))?;
    ensure(history.step_back() && history.step_event() && history.lived() >= end, "steps")?;
    ensure(history.seek(Moment::end_of(900 * S)).is_err() && history.weight() > 0, "what was not lived")
}

#[test]
fn plans_and_faults() -> Outcome {
    for plan in Plan::ALL {
        let lived = plan.run(5, 5 * S, &[]).live()?;
        ensure(lived.world.violation().is_none() && lived.stalled.is_none(), plan.name())?;
    }
    let names: Vec<_> = Plan::ALL.iter().map(|plan| plan.name()).collect();
    ensure(["calm", "storm", "swarm", "hunt"].iter().all(|name| names.contains(name)), "plans keep their names")?;
    let intensities = Intensities { crash_every_us: S / 2, ..Intensities::default() };
    let inputs: Vec<TimedInput> = random_inputs(1, 5, 10 * S, &intensities);
    ensure(!inputs.is_empty() && inputs.iter().all(|timed| timed.at_us <= 10 * S), "random inputs")?;
    let options = WorldOptions { pre_vote: true, check_quorum: true, clients: 2, ..WorldOptions::default() };
    let mut world = World::new(Scenario { inputs, options, ..Scenario::default() })?;
    world.observe(false);
    world.advance(10 * S, u64::MAX);
    ensure(world.violation().is_none(), "a storm of one's own")?;
    let mut calm = World::new(Scenario::default())?;
    let progress = Calm { from_us: 0, until_us: 5 * S }.live_through(&mut calm).map_err(|stall| stall.to_string())?;
    let made = [progress.leader_us, progress.answered_us, progress.agreed_us];
    ensure(made.iter().all(|&us| us <= 5 * S) && Calm::owes_progress(world.options()), "progress in a calm")
}

#[test]
fn searches() -> Outcome {
    let ask = Ask { rules_off: vec![Rule::OneVotePerTerm], ..Ask::default() };
    let search: Search = ask.search()?;
    let found = (0..200).find_map(|epoch| search.epoch(epoch).ok()?.found.into_iter().next()).ok_or("nothing found")?;
    let story = search.shrink(&found)?.story()?.ok_or("no story")?;
    ensure(story.property.is_some() && !story.steps.is_empty(), "a story")?;
    let mut world = World::new(story.scenario.clone())?;
    world.advance(story.ends_us, u64::MAX);
    ensure(world.violation().map(|violation| violation.property) == story.property, "it can be played")?;
    let short = shorten(&story.scenario, story.ends_us)?;
    ensure(short.property == story.property && short.replays > 0, "and shortened")?;
    let mut search = Search::new(0, vec![Ground::plain(3, &[])])?;
    search.goal = "two_leaders".parse::<Goal>()?;
    ensure((0..200).any(|epoch| search.epoch(epoch).is_ok_and(|epoch| !epoch.found.is_empty())), "a goal by its name")?;
    ensure(
        Expression::parse("any(L: L.leads and L.term > 1) and committed > 0")?.text().contains("leads"),
        "an expression",
    )?;
    let names = ["two_leaders", "split_vote_thrice", "overwritten_entry", "leader_without_contact", "figure_8_c"];
    ensure(names.iter().all(|name| Goal::NAMED.iter().any(|goal| goal.name == *name)), "goals keep their names")?;

    let mut all = Exhaustive::new(SmallWorld::new(2, &[]))?;
    while all.tally(None).depth < 5 {
        ensure(all.deepen().is_none(), "nothing is broken in a small world")?;
    }
    ensure(all.tally(None).unique > 1, "states")?;
    let mut pieces = Pieces::new(Bounds { small: SmallWorld::new(2, &[]), depth: 4, ..Bounds::default() })?;
    while pieces.ended().is_none() {
        pieces.go_on(1);
    }
    ensure(pieces.violation().is_none(), "piece by piece")
}

#[test]
fn traces() -> Outcome {
    let (mut world, header) = World::traced(Scenario { seed: 2, servers: 3, ..Scenario::default() })?;
    world.advance(S, u64::MAX);
    world.apply(Input::Propose { value: "x=1".into(), server: None })?;
    world.advance(S, u64::MAX);
    let mut text = header.to_json() + "\n";
    for line in world.take_trace() {
        text += &line.to_json();
        text.push('\n');
    }
    let checked = read(text.as_bytes(), Limits::DEFAULT, OnError::Refuse, true)?;
    ensure(checked.holds() && checked.facts > 10 && checked.moments.is_some(), "a trace of its own holds")?;
    ensure(matches!(checked.verdict(Property::ElectionSafety), Verdict::Holds { .. }), "and says so")?;

    // A trace that another Raft wrote in December 2026, as docs/trace.md has it.
    let two = r#"{"raft_trace": 1, "servers": 3, "observed": ["vote"]}
{"time_us": 1, "event": "term", "server": 1, "term": 2}
{"time_us": 2, "event": "term", "server": 2, "term": 2}
{"time_us": 3, "event": "leader", "server": 1, "term": 2}
{"time_us": 4, "event": "leader", "server": 2, "term": 2}
"#;
    let mut reader = Reader::new(Limits::SMALL, OnError::Refuse, false);
    let mut refused = None;
    for line in two.lines() {
        refused = refused.or(reader.line(line.as_bytes()).err().map(|why| why.to_string()));
    }
    match refused {
        None => ensure(!reader.end()?.holds(), "two leaders in a term do not hold"),
        Some(why) => Err(why.into()),
    }
}

#[test]
fn the_rest() -> Outcome {
    use std::hash::Hasher;
    let mut print = Fingerprint::new();
    print.write_u64(1);
    ensure(print.finish() != Fingerprint::new().finish(), "fingerprints")?;
    let at = |x, y| Position { x, y };
    ensure(crossing(at(0, 0), at(10, 10), at(0, 10), at(10, 0)).is_some() && Stage::SIZE == 10_000, "geometry")?;
    let tree = Tree::Fields(vec![("seed".into(), Tree::Whole(4))]);
    ensure(Scenario::read_from(tree)?.seed == 4, "plain data")?;
    ensure(Meter::for_files().count(10).is_ok() && Meter::for_links().enter().is_ok(), "meters")?;
    let names = [
        "Election Safety",
        "Leader Append-Only",
        "Log Matching",
        "Leader Completeness",
        "State Machine Safety",
        "Linearizability",
    ];
    let known: Vec<_> = Property::ALL.iter().map(|property| property.name()).collect();
    for name in names {
        ensure(known.contains(&name), &format!("{name} is none of {known:?}"))?;
    }
    ensure(OperationKind::Read != OperationKind::Write, "kinds of operations")
}
