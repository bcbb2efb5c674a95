//! `Server::start_service`.

use raft_core::{
    Body, Command, Configuration, Durable, Effect, Effects, Entries, Index, Input, Message, Options, ReadId, Rejected,
    Round, Server, ServerId, Term, Time,
};

fn start(voters: u32, options: Options, seed: u64) -> Server {
    let members = Configuration::of_voters((1..=voters).map(ServerId)).unwrap();
    Server::start_service(ServerId(1), members, options, Durable::default(), Time::ZERO, seed).unwrap()
}

#[test]
fn a_service_has_pre_vote_and_check_quorum_and_keeps_its_other_options() {
    // A lease is valid only with CheckQuorum.
    let given = Options { heartbeat_us: 1_234, lease_reads: true, ..Options::default() };
    let server = start(3, given.clone(), 7);
    assert_eq!(server.options(), &Options { seed: 7, pre_vote: true, check_quorum: true, ..given });
}

#[test]
fn a_service_limits_its_uncommitted_commands() {
    let mut server = start(1, Options::default(), 7);
    server.step(Time::ZERO, Input::TimeOut, &mut Effects::new().saved_at_once()).unwrap();
    let megabyte = Command::from(vec![0; 1 << 20]);
    let refusal =
        (0..64).find_map(|_| server.step(Time::ZERO, Input::Propose(megabyte.clone()), &mut Effects::new()).err());
    assert!(matches!(refusal, Some(Rejected::TooMuchUncommitted { .. })), "{refusal:?}");
}

/// The id with which a follower forwards its first read.
fn first_read_id(seed: u64) -> u64 {
    let (mut server, mut effects) = (start(3, Options::default(), seed), Effects::new());
    let body = Body::AppendEntries {
        prev_log_index: Index::ZERO,
        prev_log_term: Term::ZERO,
        entries: Entries::NONE,
        leader_commit: Index::ZERO,
        round: Round(1),
    };
    let heartbeat = Message { from: ServerId(2), to: ServerId(1), term: Term(1), body };
    for input in [Input::Receive(heartbeat), Input::Read(ReadId(1))] {
        server.step(Time::ZERO, input, &mut effects).unwrap();
    }
    let id = effects.drain().find_map(|effect| match effect {
        Effect::Send { message: Message { body: Body::ReadIndex { context }, .. }, .. } => Some(context),
        _ => None,
    });
    id.unwrap()
}

#[test]
fn two_starts_with_the_default_options_forward_reads_with_different_ids() {
    assert_ne!(first_read_id(1), first_read_id(2));
}
