//! Runs the stages of "Build your own Raft" up to the first failure.

use std::any::Any;
use std::collections::VecDeque;
use std::hash::{BuildHasher, RandomState};
use std::io::Write;

use raft_core::{ServerId, Time};
use raft_sim::hosted::{
    self, Command, Failure, Lapse, Program, ProgramError, Report, STAGES, Stage, TimedAction, Workshop,
};

use super::Test;
use super::grade::{FailedTest, Grade, Printed, StageResult};
use super::harm::with_harm;
use super::pool::{NoResult, Pool};
use super::protocol::Connection;
use super::report::Finding;
use crate::shared::error::Error;
use crate::shared::interrupt::{interrupted, until_interrupted};
use crate::shared::parallel::in_parallel;
use crate::shared::progress::Progress;
use crate::{Verdict, write_line};

const PRINTED_LINES_MAX: usize = 20;
const PRINTED_CHARS_MAX: usize = 500;

/// Runs the stages and prints their result. Returns the verdict and the failed run, if any.
pub(super) fn run(args: &Test, pool: &Pool<'_>, out: &mut impl Write) -> Result<(Verdict, Option<Failure>), Error> {
    // Grading with `--json` uses a random seed, so that a submission cannot be tuned to known seeds.
    let seed = args.seed.unwrap_or_else(|| if args.json { RandomState::new().hash_one(0) as u32 } else { 0 });
    let stages = &STAGES[..args.stage.map_or(STAGES.len(), |last| last as usize)];
    let mut grade = Grade::new(pool.file.as_ref().map(|file| file.name.clone()), seed, stages, args.schedules);
    let mut workshop = None;
    for (at, stage) in stages.iter().enumerate() {
        let tests: Vec<_> = stage.tests(seed.into(), args.schedules).collect();
        match first_failure(pool, &mut workshop, stage, &tests) {
            // The stage has neither passed nor failed. On Windows, Ctrl+C also ends the program.
            Ok(None) | Err(_) if interrupted() => {
                grade.interrupted = true;
                break;
            }
            Ok(failure) => grade.failure = failure,
            Err(NoResult::Code(problem)) => grade.problem = Some(problem),
            Err(error) => return Err(error.into()),
        }
        let result = grade.end_stage(at);
        if !args.json {
            grade.stages[at].write(out)?;
            out.flush()?;
        }
        if result == StageResult::Failed {
            break;
        }
    }
    if let Some(workshop) = workshop.filter(|_| grade.highest_passed == stages.len()) {
        // The notes list harmless departures from Figure 2. If collecting them fails, the stages still count as passed.
        grade.notes = pool.with(|program| workshop.notes(program, stages.len())).unwrap_or_default();
    }
    if args.json { write_line(out, &grade) } else { grade.write_end(out) }?;
    let verdict = if grade.interrupted {
        Verdict::Undecided
    } else if grade.highest_passed == stages.len() {
        Verdict::Holds
    } else {
        Verdict::Fails
    };
    Ok((verdict, grade.failure.map(|failed| failed.finding.failure)))
}

/// Runs a stage's tests on all threads. The first call measures the program's election timeout into `measured`.
fn first_failure(
    pool: &Pool<'_>,
    measured: &mut Option<Workshop>,
    stage: &Stage,
    tests: &[hosted::Test],
) -> Result<Option<FailedTest>, NoResult> {
    let progress = Progress::start(tests.len() as u64, "tests");
    progress.set_status(stage.name);
    let workshop = *measured.insert(measured.map_or_else(|| pool.with(Workshop::measure), Ok)?);
    let run = |test: &hosted::Test| {
        let outcome = pool.with(|program| workshop.run(program, stage, test))?;
        Ok(outcome.failure.map(|failure| (test.clone(), failure)))
    };
    let ended = in_parallel(pool.args.jobs, until_interrupted(tests), run, |result: Result<_, NoResult>| {
        progress.advance(1);
        result.transpose().map_or(Ok(()), Err)
    });
    drop(progress);
    let Some((test, failure)) = ended.err().transpose()? else { return Ok(None) };
    let _progress = Progress::waiting("Shortening a failed test");
    explain(pool, workshop, stage, &test, *failure).map(Some)
}

/// Shortens a failure, and replays it to collect the servers' output and the source lines involved.
fn explain(
    pool: &Pool<'_>,
    workshop: Workshop,
    stage: &Stage,
    test: &hosted::Test,
    failure: Failure,
) -> Result<FailedTest, NoResult> {
    let (situation, mut failure) = match test {
        hosted::Test::Situation(situation, _) => (Some(situation.name), failure),
        _ => (None, pool.with(|program| workshop.shorten(program, stage, &failure))?.unwrap_or(failure)),
    };
    let search = workshop.search(stage);
    let mut printed = VecDeque::new();
    let replay =
        pool.with(|program| search.replay(&mut OutputRecorder { program, printed: &mut printed }, &failure.schedule))?;
    let repeats = replay.failure.is_some_and(|again| again.symptom.is_like(&failure.symptom));
    let marks = match pool.start(true)? {
        // If the source lines cannot be found, the failure is reported without them.
        Connection::Handlers(mut handlers) => {
            handlers.set_source(pool.file.as_ref().map_or("", |file| &file.source));
            handlers.explain(&search, &mut failure).unwrap_or_default()
        }
        Connection::General(_) => Vec::new(),
    };
    let stderr = pool.stderr_at(&search, &failure);
    let failure = with_harm(pool, &search, failure);
    Ok(FailedTest::new(situation, Finding { failure, repeats, stderr }, marks, printed.into()))
}

/// Wraps a program, and keeps the last lines that its servers print.
struct OutputRecorder<'a> {
    program: &'a mut dyn Program,
    printed: &'a mut VecDeque<Printed>,
}

#[deny(clippy::missing_trait_methods)] // A default would silently replace the program's own method.
impl Program for OutputRecorder<'_> {
    fn step(&mut self, server: ServerId, now_us: Time, command: Command<'_>) -> Result<Report, ProgramError> {
        let report = self.program.step(server, now_us, command)?;
        let lines = report.output.lines().map(|line| line.chars().take(PRINTED_CHARS_MAX).collect());
        self.printed.extend(lines.map(|text| Printed { server, now_us, text }));
        self.printed.drain(..self.printed.len().saturating_sub(PRINTED_LINES_MAX));
        Ok(report)
    }

    fn crash(&mut self, server: ServerId) {
        self.program.crash(server);
    }

    fn save(&mut self) -> Option<Box<dyn Any>> {
        self.program.save()
    }

    fn restore(&mut self, image: &dyn Any) {
        self.program.restore(image);
    }

    fn before_step(&mut self, now: Time, actions: &[TimedAction]) {
        self.program.before_step(now, actions);
    }

    fn choose_timer(&mut self, server: ServerId, name: &str, random: u32) -> Option<Time> {
        self.program.choose_timer(server, name, random)
    }

    fn tear(&mut self, server: ServerId, saves: u32) {
        self.program.tear(server, saves);
    }

    fn reports_votes(&self) -> bool {
        self.program.reports_votes()
    }

    fn lapses(&self) -> &[Lapse] {
        self.program.lapses()
    }
}
