//! Uses what this release added to raft-core, with the features `rule-switches` and `serde`.

use raft_core::{
    Change, Command, Configuration, Durable, Effect, Effects, Input, Limits, LogWrite, Options, Rejected, Role, Rule,
    RuleSet, Save, Server, ServerId, Time,
};

/// A time after every election timeout.
const NOW: Time = Time(10_000_000);

fn start(voters: u32, options: Options) -> Server {
    let members = Configuration::of_voters((1..=voters).map(ServerId)).unwrap();
    Server::start(ServerId(1), members, options, Durable::default(), Time(0)).unwrap()
}

/// Passes an input and confirms its saves. Returns all effects.
fn step(server: &mut Server, input: Input) -> Vec<Effect> {
    let mut effects = Effects::observed();
    server.step(NOW, input, &mut effects).unwrap();
    let mut all = Vec::new();
    for effect in effects.drain() {
        let saved = if let Effect::Save(save) = &effect { step(server, Input::Saved(save.number)) } else { Vec::new() };
        all.push(effect);
        all.extend(saved);
    }
    all
}

#[test]
fn limits_bound_uncommitted_commands() {
    let mut limits = Limits::RECOMMENDED;
    limits.uncommitted_bytes_max = Some(Limits::COMMAND_OVERHEAD_BYTES + 3);
    let mut server = start(1, Options::default()).with_limits(limits);
    step(&mut server, Input::WakeUp);
    assert!(matches!(server.role(), Role::Leader(_)));

    let mut propose = || server.step(NOW, Input::Propose(Command::from(b"x=1".to_vec())), &mut Effects::new());
    assert!(propose().is_ok());
    assert!(matches!(propose(), Err(Rejected::TooMuchUncommitted { found, limit }) if found > limit));
    assert_eq!(Limits::PAPER.uncommitted_bytes_max, None);
}

#[test]
fn a_server_with_a_disabled_rule_votes_twice() {
    let votes = |rules: RuleSet| {
        let mut voter = start(3, Options::default()).with_disabled_rules(rules);
        for id in [2, 3] {
            let members = Configuration::of_voters((1..=3).map(ServerId)).unwrap();
            let mut candidate =
                Server::start(ServerId(id), members, Options::default(), Durable::default(), Time(0)).unwrap();
            for effect in step(&mut candidate, Input::WakeUp) {
                match effect {
                    Effect::Send { message, .. } if message.to == ServerId(1) => {
                        step(&mut voter, Input::Receive(message));
                    }
                    _ => {}
                }
            }
        }
        voter.voted_for()
    };
    assert_eq!(votes([].into_iter().collect()), Some(ServerId(2)));
    assert_eq!(votes([Rule::OneVotePerTerm].into_iter().collect()), Some(ServerId(3)));
}

#[test]
fn events_are_displayed_and_saves_are_serialized() {
    fn serializable<T: serde::Serialize + serde::de::DeserializeOwned>() {}
    serializable::<LogWrite>();
    serializable::<Change>();

    let mut server = start(1, Options::default());
    let (mut texts, mut disk) = (Vec::new(), Durable::default());
    for effect in step(&mut server, Input::WakeUp) {
        match effect {
            Effect::Event(event) => texts.push(event.to_string()),
            Effect::Save(save) => {
                disk.write(&serde_json::from_str::<Save>(&serde_json::to_string(&save).unwrap()).unwrap());
            }
            _ => {}
        }
    }
    assert!(!texts.is_empty() && texts.iter().all(|text| !text.is_empty()));
    assert_eq!((disk.current_term, disk.voted_for), (server.current_term(), Some(ServerId(1))));
    assert_eq!(server.lease_until(NOW), None, "lease reads are off by default");
}
