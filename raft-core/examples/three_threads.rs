//! Three servers with real threads and files. Each has a server thread and a disk thread, and channels are the network.
//! `cargo run -p raft-core --example three_threads -- DIRECTORY x=1 y=2` elects a leader, sends it the commands and
//! ends when all three servers have applied them. Kill it at any moment and run it again with the same directory: every
//! committed command is still there.
use raft_core::random::draw;
use raft_core::{
    Command, Configuration, Durable, Effect, Effects, Entries, Index, Input, LogWrite, Message, Options, Payload, Save,
    SaveNumber, Server, ServerId, Term, Time,
};
use std::fs::{File, OpenOptions, create_dir_all};
use std::hash::{BuildHasher, RandomState};
use std::io::{Read, Write};
use std::sync::mpsc::{Receiver, Sender, SyncSender, channel, sync_channel};
use std::time::{Duration, Instant};

type Failure = Box<dyn std::error::Error + Send + Sync>;
const IDS: [ServerId; 3] = [ServerId(1), ServerId(2), ServerId(3)];
/// The maximum number of jobs in a disk's queue, and of jobs handled per sync. Without these limits, a steady load
/// could fill the memory or delay a sync forever.
const DISK_JOBS_MAX: usize = 1_000;

/// Locks and replays a server's file, which has one line per save. A line's fields are a checksum, the save's number,
/// the term, the vote, the first changed index, the term of the new entries, and their commands. A vote of zero means
/// no vote, and an index of zero means that the log is unchanged. An empty command is a no-op. A real format also needs
/// snapshots: see "Building a service" in `lib.rs`.
fn open(path: &str) -> Result<(File, Durable), Failure> {
    let mut file = OpenOptions::new().read(true).append(true).create(true).open(path)?;
    // Two processes on one file would be one server that votes twice. The lock ends with this process.
    file.try_lock().map_err(|why| format!("cannot lock {path}; is another process using it? ({why})"))?;
    let (mut bytes, mut durable) = (Vec::new(), Durable::default());
    file.read_to_end(&mut bytes)?;
    let mut length = 0;
    for (number, line) in (1..).zip(bytes.split_inclusive(|&byte| byte == b'\n')) {
        match line.split_last().map(|(end, record)| (parsed(record), end)) {
            Some((Some(save), b'\n')) => durable.write(&save),
            // An incomplete last line was never reported as saved, so it can be discarded.
            Some((None, &end)) if end != b'\n' => break,
            _ => return Err(format!("{path}: line {number} is damaged").into()),
        }
        length += line.len() as u64;
    }
    durable.check().map_err(|why| format!("{path}: {why}"))?;
    file.set_len(length)?;
    // The previous process may have died between a write and its sync. Sync now, because a server assumes that the
    // state it starts from is durable.
    file.sync_all()?;
    Ok((file, durable))
}

/// raft-core has no dependencies, so this borrows its hash function. A service would use a CRC.
fn checksum(bytes: &[u8]) -> u64 {
    bytes.iter().fold(0, |sum, &byte| draw(&[sum, byte.into()]))
}

fn parsed(line: &[u8]) -> Option<Save> {
    let (sum, record) = str::from_utf8(line).ok()?.split_once('\t')?;
    if sum != checksum(record.as_bytes()).to_string() {
        return None;
    }
    let mut fields = record.split('\t');
    let mut next = || fields.next()?.parse::<u64>().ok();
    let (number, current_term, vote) = (SaveNumber(next()?), Term(next()?), next()? as u32);
    let (from, term) = (Index(next()?), Term(next()?));
    let payload = |text: &str| if text.is_empty() { Payload::Noop } else { Payload::Command(Command::from(text)) };
    let log = (from > Index::ZERO).then(|| LogWrite { from, entries: Entries::new(term, fields.map(payload)) });
    let voted_for = (vote > 0).then_some(ServerId(vote));
    Some(Save { number, current_term, voted_for, snapshot: None, log })
}

fn write(mut disk: &File, save: &Save) -> std::io::Result<()> {
    // With the feature `serde`, a `Save` can be written whole, in any format.
    assert!(save.snapshot.is_none(), "this file format has no snapshots");
    let (from, entries) = save.log.as_ref().map_or((Index::ZERO, &Entries::NONE), |log| (log.from, &log.entries));
    let vote = save.voted_for.map_or(0, |id| id.0);
    let mut record = format!("{}\t{}\t{vote}\t{from}\t{}", save.number, save.current_term, entries.term()).into_bytes();
    for payload in entries.payloads() {
        record.push(b'\t');
        match payload {
            Payload::Command(command) => record.extend(command.bytes()),
            Payload::Noop => {}
            Payload::Configuration(_) => unreachable!("this file format has no membership changes"),
        }
    }
    disk.write_all(&[format!("{}\t", checksum(&record)).as_bytes(), &record, b"\n"].concat())
}

/// Work for a disk thread. A message that must wait for a save is queued behind that save.
enum DiskJob {
    Write(Save),
    SendWhenSynced(Message),
}

/// Writes all queued saves, syncs once, and only then reports them and releases the messages that waited.
fn run_disk(id: ServerId, file: &File, jobs: &Receiver<DiskJob>, network: &[Sender<Input>]) -> Result<(), Failure> {
    while let Ok(first) = jobs.recv() {
        let (mut written, mut held) = (None, Vec::new());
        for job in std::iter::once(first).chain(jobs.try_iter()).take(DISK_JOBS_MAX) {
            match job {
                DiskJob::Write(save) => {
                    write(file, &save)?;
                    written = Some(save.number);
                }
                DiskJob::SendWhenSynced(message) => held.push(message),
            }
        }
        if let Some(number) = written {
            file.sync_data()?;
            network[id.0 as usize - 1].send(Input::Saved(number))?;
        }
        held.into_iter().try_for_each(|message| send(network, message))?;
    }
    Ok(())
}

fn send(network: &[Sender<Input>], message: Message) -> Result<(), Failure> {
    Ok(network[message.to.0 as usize - 1].send(Input::Receive(message))?)
}

/// Sent to the client for each applied entry. The fields are the server, a flag, and all commands applied so far. The
/// flag is true if the server is the leader and the entry is the no-op of its current term.
struct Report(ServerId, bool, Vec<String>);

struct Node {
    server: Server,
    disk: SyncSender<DiskJob>,
    /// The state machine is the list of commands. Each has a number, so a resent command is applied once (P§8).
    applied: Vec<String>,
    network: Vec<Sender<Input>>,
    client: Sender<Result<Report, Failure>>,
}

impl Node {
    fn run(&mut self, inbox: &Receiver<Input>) -> Result<(), Failure> {
        let (began, mut effects) = (Instant::now(), Effects::new());
        let now = || Time(began.elapsed().as_micros() as u64);
        loop {
            // Handle an expired timer before reading the inbox, so that a full inbox cannot delay the timer.
            let idle = Duration::from_micros(self.server.next_wake_up().since(now()));
            let input = if idle.is_zero() { Input::WakeUp } else { inbox.recv_timeout(idle).unwrap_or(Input::WakeUp) };
            // A former leader rejects proposals. The client sends them again to the next leader.
            let _ = self.server.step(now(), input, &mut effects);
            effects.drain().try_for_each(|effect| self.carry_out(effect))?;
        }
    }

    fn carry_out(&mut self, effect: Effect) -> Result<(), Failure> {
        match effect {
            Effect::Save(save) => self.disk.send(DiskJob::Write(save))?,
            Effect::Send { message, after: None } => send(&self.network, message)?,
            Effect::Send { message, after: Some(_) } => self.disk.send(DiskJob::SendWhenSynced(message))?,
            Effect::Apply { entries, .. } => {
                let own = self.server.is_leader() && entries.term() == self.server.current_term();
                for payload in entries.payloads() {
                    let next = format!("{} ", self.applied.len() + 1);
                    if let Payload::Command(command) = payload {
                        let text = String::from_utf8_lossy(command.bytes()).into_owned();
                        self.applied.extend(Some(text).filter(|text| text.starts_with(&next)));
                    }
                    // When a leader's own no-op is committed, so are all entries of earlier terms (P§8).
                    let leads = own && *payload == Payload::Noop;
                    self.client.send(Ok(Report(self.server.id(), leads, self.applied.clone())))?;
                }
            }
            // Nothing to do: the client resends its unapplied commands to the next leader.
            Effect::LeadershipLost { .. } | Effect::Event(_) => {}
            Effect::Restore(_)
            | Effect::ReadReady { .. }
            | Effect::ReadFailed { .. }
            | Effect::ChangeAbandoned { .. } => {
                unreachable!("this example has no snapshots, reads or membership changes")
            }
        }
        Ok(())
    }
}

fn main() -> Result<(), Failure> {
    let mut words = std::env::args().skip(1);
    let directory = words.next().ok_or("expected a directory for the disks, then commands such as x=1")?;
    let puts: Vec<String> = words.collect();
    if let Some(put) = puts.iter().find(|put| put.contains(char::is_control)) {
        return Err(format!("{put:?} is no command; expected text without tabs and ends of lines, such as x=1").into());
    }
    create_dir_all(&directory)?;
    let (network, inboxes): (Vec<_>, Vec<_>) = IDS.map(|_| channel()).into_iter().unzip();
    let (client, reports) = channel();
    for (id, inbox) in IDS.into_iter().zip(inboxes) {
        let (file, durable) = open(&format!("{directory}/{id}.disk"))?;
        // A new file survives a power cut only if its directory is synced too.
        #[cfg(unix)]
        File::open(&directory)?.sync_all()?;
        println!("{id} starts in term {} with {} entries", durable.current_term, durable.log.len());
        // Every start needs a new random seed. `RandomState` provides one without a dependency.
        let seed = RandomState::new().hash_one(id);
        let members = Configuration::of_voters(IDS)?;
        let server = Server::start_service(id, members, Options::default(), durable, Time::ZERO, seed)?;
        let ((disk, jobs), peers, failures) = (sync_channel(DISK_JOBS_MAX), network.clone(), client.clone());
        std::thread::spawn(move || run_disk(id, &file, &jobs, &peers).or_else(|failure| failures.send(Err(failure))));
        let mut node = Node { server, disk, applied: Vec::new(), network: network.clone(), client: client.clone() };
        std::thread::spawn(move || node.run(&inbox).or_else(|failure| node.client.send(Err(failure))));
    }
    // This thread is the client. `before` is the number of commands from earlier runs, as reported by this run's first
    // leader. New commands are numbered from `before + 1`. The client sends each new leader the commands that this
    // leader has not applied.
    let (mut before, mut states) = (None, IDS.map(|_| Vec::new()));
    while before.is_none_or(|before| states.iter().any(|state| state.len() < before + puts.len())) {
        let Report(server, leads, applied) = reports.recv()??;
        let committed = states.iter().map(Vec::len).max().unwrap_or(0);
        applied.iter().skip(committed).for_each(|command| println!("committed: {command}"));
        if leads {
            println!("{server} leads");
            let before = *before.get_or_insert(applied.len());
            for (at, put) in puts.iter().enumerate().skip(applied.len().saturating_sub(before)) {
                let command = Command::from(format!("{} {put}", before + at + 1).as_str());
                network[server.0 as usize - 1].send(Input::Propose(command))?;
            }
        }
        states[server.0 as usize - 1] = applied;
    }
    assert!(states.iter().all(|state| *state == states[0]), "the servers have applied different commands: {states:?}");
    println!("all three have applied: {}", states[0].join(", "));
    Ok(())
}
