//! Typical uses of what this release added to raft-core and raft-sim.

use raft_core::{Configuration, Rule, ServerId};
use raft_sim::figure::{Block, Figure};
use raft_sim::reading::{Content, MessageId, Reason, Status, Step};
use raft_sim::{History, Scenario};

#[test]
fn a_message_has_its_receivers_decisions() {
    let mut history = History::new(Scenario::default()).unwrap();
    let _ = history.advance(1_000_000, u64::MAX);
    let reading = history.message(MessageId::Server(1)).unwrap();
    assert_eq!(reading.status, Status::Delivered);
    assert!(matches!(reading.content, Content::Server(message) if message.name() == "RequestVote"));
    let reception = reading.reception.unwrap();
    assert_eq!(reception.steps[0], Step::Reason { reason: Reason::TermAdopted { term: 1, own_term: 0 } });
    assert_eq!((reception.sends.len(), reception.saves_first), (1, true));
    assert!(history.message(MessageId::Server(1_000_000)).is_none());
}

#[test]
fn a_disabled_rule_changes_the_tally() {
    let voters = Configuration::of_voters([1, 2, 3, 4, 5].map(ServerId)).unwrap();
    let needed = |disabled: &[Rule]| voters.tally_under(disabled, |_| true).voters.needed;
    assert_eq!((needed(&[]), needed(&[Rule::QuorumIsMoreThanHalf])), (3, 2));
}

#[test]
fn a_block_has_arrows_and_marks() {
    let block = Block::parse("logs: 1 leader term 1 / - / ?\nS1 <-> S2 append after 0\nmark S2 1: copied").unwrap();
    let mut figure = Figure::new(&block.tag()).unwrap();
    assert!(figure.outline().is_by_hand);
    assert_eq!(figure.outline().marks[0].text, "copied");
    figure.go_to(figure.outline().last_us);
    assert_eq!(figure.moment().pictures[0].servers[1].log.len(), 1);
}
