//! Typical uses of what this release added to raft-core and raft-sim.

use raft_core::{Configuration, Durable, Options, Server, ServerId, Time};
use raft_sim::explore::shorten_while;
use raft_sim::figure::{Block, Figure};
use raft_sim::partition::{Disc, Outlook, Pixel, Stroke, VoterCount};
use raft_sim::solve::drill::Game;
use raft_sim::solve::{SolvedText, solve_text};
use raft_sim::{Conclusion, Scenario, World};

fn scenario() -> Scenario {
    serde_json::from_str(include_str!("../scenarios/version-3.json")).unwrap()
}

#[test]
fn a_service_starts_with_a_seed() {
    let voters = Configuration::of_voters([ServerId(1), ServerId(2), ServerId(3)]).unwrap();
    let start = |id| Server::start_service(id, voters.clone(), Options::default(), Durable::default(), Time(0), 7);
    assert!(start(ServerId(1)).unwrap().can_start_election());
    assert!(!start(ServerId(4)).unwrap().can_start_election());
}

#[test]
fn a_block_becomes_a_figure_or_names_its_line() {
    let block = Block::parse("v1\nservers: 3\n\nelect S1\nwrite x=1").unwrap();
    let mut figure = Figure::new(&block.tag()).unwrap();
    figure.go_to(figure.outline().last_us);
    assert_eq!(figure.moment().pictures[0].acknowledged, ["x=1"]);

    let wrong = Block::parse("servers: 3\n\nelect S1\ncrash S4").unwrap();
    let mistake = Figure::new(&wrong.tag()).unwrap_err();
    assert_eq!(wrong.line_of(mistake.attribute, mistake.line), 4);
}

#[test]
fn texts_of_each_kind_are_solved() {
    assert!(matches!(solve_text("1 1 / 1 / 1"), SolvedText::Solved { .. }));
    assert!(matches!(solve_text("Who can win?\n1 1 / 1 / 1"), SolvedText::Unclear { .. }));
    let SolvedText::History { answer } = solve_text("C1: put(x,1) 0..5; put(x,2) 6..7; get(x)=1 8..9") else {
        panic!()
    };
    assert_eq!(answer.linearizable, Some(false));
    let SolvedText::Steps { answer } = solve_text("1 term 1 / ? / ?\nS1 times out") else { panic!() };
    assert_eq!(answer.after.term, 2);
}

#[test]
fn a_game_has_ten_rounds() {
    let game = Game::draw(0);
    assert_eq!(game.rounds.len(), 10);
    assert_eq!(game.rounds[1].right.log, [1, 1, 3]);
}

#[test]
fn a_loop_encloses_a_server() {
    let disc = |id, x, y| Disc { server: ServerId(id), centre: Pixel::new(x, y), group: 0 };
    let discs = [disc(1, 100, 100), disc(2, 500, 100), disc(3, 300, 400)];
    let path = [(40, 40), (160, 40), (160, 160), (40, 160), (40, 40)].map(|(x, y)| Pixel::new(x, y));
    assert_eq!(Stroke::read(&path, &discs, 20), Stroke::Encloses { servers: vec![ServerId(1)] });
}

#[test]
fn a_world_lists_its_groups() {
    let mut world = World::new(scenario()).unwrap();
    let _ = world.advance(1_000_000, u64::MAX);
    let groups = world.groups();
    assert_eq!((groups.len(), groups[0].outlook), (1, Outlook::Commits));
    assert_eq!(groups[0].voters, Some(VoterCount { have: 2, of: 3 }));
}

#[test]
fn shortening_returns_the_conclusion() {
    let (shortened, conclusion) = shorten_while(&scenario(), 1_000_000, &mut |_| true).unwrap();
    assert_eq!((shortened.property, conclusion), (None, Conclusion::Holds));
}
