//! Restores and recoveries that depart from the manual. Each must end with one cluster of three members.

use std::fs;
use std::process::Command;

use super::Operator;
use crate::forks::{ADD_WITH_JOIN, KEEP_ONE};
use crate::recovery::{backup, open_session};
use crate::support::{NO_ELECTIONS, printed_by, wait_for};

#[derive(Clone, Copy, Debug)]
enum Mistake {
    RestoreOnEach,
    RestoreOnOne,
    RestoreTwice,
    RecoverTwice,
    RecoverOnTwo,
    RecoverBesideMajority,
    OldPeersReturn,
}

use Mistake::*;

const MISTAKES: [Mistake; 7] =
    [RestoreOnEach, RestoreOnOne, RestoreTwice, RecoverTwice, RecoverOnTwo, RecoverBesideMajority, OldPeersReturn];

impl Operator<'_> {
    pub(super) fn any_recovery(&mut self, seed: u64) {
        let mistake = MISTAKES[self.below(MISTAKES.len())];
        println!("seed {seed}: {mistake:?}");
        self.make(mistake);
    }

    fn make(&mut self, mistake: Mistake) {
        let [a, b, c] = self.rotated_members();
        match mistake {
            RestoreOnEach => self.restore_on_each([a, b, c]),
            RestoreOnOne => self.restore_on_one(a, [b, c]),
            RestoreTwice => self.restore_twice(a),
            RecoverTwice => self.recover_twice(a, [b, c]),
            RecoverOnTwo => self.recover_on_two(),
            RecoverBesideMajority => self.recover_beside_majority(a),
            OldPeersReturn => self.old_peers_return(),
        }
        self.settle();
    }

    /// A command line that lists all members, as a founder's does.
    fn full_command(&self, id: u32, changes: &[(&str, &str)]) -> Command {
        let peers: Vec<_> = self.members.iter().map(|&id| format!("{id}={}", self.cluster.peer_address(id))).collect();
        self.cluster.command_without_join(id, &[&[("--peers", peers.join(",").as_str())], changes].concat())
    }

    fn start_with_all_peers(&mut self, id: u32) {
        self.cluster.start_with(id, self.full_command(id, &[]));
    }

    fn restore(&self, id: u32) {
        printed_by(self.full_command(id, &[]).args(["--restore", "backup"]));
    }

    /// Runs `--recover` or `--inspect`, and returns the term and the index that it prints.
    fn run_with(&self, id: u32, flag: &str) -> (u64, u64) {
        let printed = printed_by(self.full_command(id, &[]).arg(flag));
        let after = |word| printed.split_once(word).unwrap().1.split([',', '.']).next().unwrap().parse().unwrap();
        (after("term "), after("index "))
    }

    /// Sorts the members by the position that `flag` prints, best first, as the manual advises.
    fn ranked_by(&self, flag: &str) -> [u32; 3] {
        let mut ranked = self.members.clone();
        ranked.sort_by_cached_key(|&id| std::cmp::Reverse(self.run_with(id, flag)));
        ranked.try_into().unwrap()
    }

    fn kill_all(&mut self) {
        self.members.iter().for_each(|&id| self.cluster.kill(id));
    }

    /// Takes a backup with every acknowledged write, and then deletes all folders.
    fn lose_everything(&mut self) {
        let _paused = self.load.pause.write();
        fs::write(self.cluster.dir.join("backup"), backup(&self.cluster, self.members[0])).unwrap();
        self.open_new_session();
        self.kill_all();
        self.members.iter().for_each(|&id| fs::remove_dir_all(self.cluster.folder(id)).unwrap());
    }

    fn open_new_session(&mut self) {
        let id = open_session(&self.cluster);
        assert!(self.sessions.insert(id.clone()), "two sessions have the id {id}");
    }

    fn expect_refusal(&mut self, id: u32, remedy: &str) {
        self.cluster.wait_for_refusal(id, remedy);
        self.was_refused = true;
    }

    fn grow_from(&mut self, kept: u32) {
        for lost in self.members.clone().into_iter().filter(|&id| id != kept) {
            self.add_instead_of(lost);
        }
        self.open_new_session();
    }

    /// Restores the backup on every server, as is usual for etcd. A restored server stops if it finds another at its
    /// start. All start together, so timing decides which one keeps running, and all may stop.
    fn restore_on_each(&mut self, all: [u32; 3]) {
        self.lose_everything();
        all.iter().for_each(|&id| self.restore(id));
        all.iter().for_each(|&id| self.cluster.spawn(id, self.full_command(id, &[])));
        let serving = wait_for("one server or none", || {
            let serving = all.into_iter().find(|&id| self.cluster.accepts_write(id));
            (serving.is_some() || all.iter().all(|&id| self.cluster.has_ended(id))).then_some(serving)
        });
        all.into_iter().filter(|&id| Some(id) != serving).for_each(|id| self.expect_refusal(id, KEEP_ONE));
        let kept = serving.unwrap_or(all[0]);
        if serving.is_none() {
            fs::remove_file(self.cluster.folder(kept).join("refused.txt")).unwrap();
            self.start_with_all_peers(kept);
        }
        self.grow_from(kept);
    }

    /// Restores one server, while a service manager starts the others with empty folders. One of those may start first.
    fn restore_on_one(&mut self, restored: u32, empty: [u32; 2]) {
        self.lose_everything();
        self.restore(restored);
        let mut order = empty.to_vec();
        order.insert(self.below(2), restored);
        order.iter().for_each(|&id| self.start_with_all_peers(id));
        empty.iter().for_each(|&id| self.expect_refusal(id, ADD_WITH_JOIN));
        self.grow_from(restored);
    }

    fn restore_twice(&mut self, id: u32) {
        self.lose_everything();
        let paused = self.load.pause.write();
        for is_abandoned in [true, false] {
            self.restore(id);
            self.start_with_all_peers(id);
            self.open_new_session();
            if is_abandoned {
                self.cluster.kill(id);
                fs::remove_dir_all(self.cluster.folder(id)).unwrap();
            }
        }
        drop(paused);
        self.grow_from(id);
    }

    /// The operator first recovers the stale folder by mistake, then runs `--recover` on every folder to pick the best.
    fn recover_twice(&mut self, stale: u32, others: [u32; 2]) {
        self.cluster.kill(stale);
        self.await_writes();
        others.iter().for_each(|&id| self.cluster.kill(id));
        self.run_with(stale, "--recover");
        let [best, ..] = self.ranked_by("--recover");
        self.start_with_all_peers(best);
        self.grow_from(best);
    }

    fn recover_on_two(&mut self) {
        self.kill_all();
        let [best, second, _] = self.ranked_by("--recover");
        self.start_with_all_peers(best);
        self.cluster.get(best, "any");
        self.start_with_all_peers(second);
        self.expect_refusal(second, KEEP_ONE);
        self.grow_from(best);
    }

    /// Recovers one server while the majority still runs, and then undoes that with the old files.
    fn recover_beside_majority(&mut self, id: u32) {
        self.cluster.kill(id);
        let printed = printed_by(self.full_command(id, &[]).arg("--recover"));
        let alone = format!("{id}={}", self.cluster.peer_address(id));
        let changes = &[("--peers", alone.as_str())][..self.below(2)];
        self.cluster.start_with(id, self.full_command(id, changes));
        self.expect_refusal(id, KEEP_ONE);
        assert!(printed.contains("Stop that cluster before you start"), "{printed}");
        let old = printed.lines().find_map(|line| line.strip_suffix(" has the old files")).unwrap();
        fs::rename(self.cluster.dir.join(old), self.cluster.folder(id).with_extension("away")).unwrap();
        self.mount(id);
    }

    /// A majority that seemed lost starts again with its folders.
    fn old_peers_return(&mut self) {
        self.kill_all();
        let [best, returning @ ..] = self.ranked_by("--inspect");
        self.run_with(best, "--recover");
        self.start_with_all_peers(best);
        self.cluster.put("probe", "");
        // The returning servers must hear from the recovered one before they elect a leader, even on a loaded machine.
        returning.iter().for_each(|&id| self.cluster.spawn(id, self.full_command(id, &[NO_ELECTIONS])));
        returning.iter().for_each(|&id| self.expect_refusal(id, KEEP_ONE));
        self.grow_from(best);
    }
}

#[test]
#[ignore = "slow"]
fn each_mistake_in_a_recovery_ends_with_one_cluster() {
    std::thread::scope(|scope| {
        for mistake in MISTAKES {
            scope.spawn(move || crate::mistakes::run(&format!("{mistake:?}"), 0, |operator| operator.make(mistake)));
        }
    });
}
