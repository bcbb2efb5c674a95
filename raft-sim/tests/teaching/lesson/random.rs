//! Randomly edited lessons. `RAFT_LESSON_CASES` sets their number.

use raft_core::random::draw;
use raft_sim::lesson::{Code, Lesson, Mode};
use serde_json::json;

use super::{example, load, work};

const PIECES: &str = "\n|\n## x\n|#|```|<!--|-->|：|？|“|'|(|)|\\|-| : |é|😀|\u{0}|\r|0|9|.|99999999999999999999|S0|S3|not \
    |\nto: 1.2 s\n|\nto: 0\n|\njudge: 1100 ms\n|\nauto: crash\n|\nmark: S2.1-2 index 1 S1>S2 timer\n|\nscene: figure-8\n\
    |\n- c : possible(S2: 0 4294967295)\n|\n## p\ndo: p\npick: entries where S.copies(I - 1) >= 0\n| or S1.reaches(0 - 1)\
    | and did('crash', 0) < 2|\n---\n|   (x)";

fn edited(seed: u64, original: &str) -> String {
    let pieces: Vec<_> = PIECES.split('|').collect();
    let mut text = original.to_owned();
    for edit in 0..=seed % 3 {
        let below = |purpose, count: usize| (draw(&[seed, edit, purpose]) % count as u64) as usize;
        let mut from = text.floor_char_boundary(below(0, text.len()));
        if below(1, 2) == 0 {
            from += text[from..].find('\n').unwrap_or(0);
        }
        let to = text.floor_char_boundary(from + below(2, 2) * below(3, 20));
        text.replace_range(from..to, pieces[below(4, pieces.len())]);
    }
    text
}

/// Checks that a text is rejected with a line number or can be completed. Returns whether it is a valid lesson.
fn refuse_or_play(text: &str, original: &Lesson) -> bool {
    drop(original.definition().translated(text));
    let lesson = match load(text) {
        Ok(lesson) => lesson,
        Err(error) => {
            assert!((1..=text.split(['\n', '\r']).count()).contains(&error.line), "{error}");
            return false;
        }
    };
    for step in lesson.select("").unwrap() {
        let plan = lesson.plan(step).unwrap();
        let code = lesson.code(&work(json!([{"step": step, "inputs": plan.inputs, "picks": plan.picks}]))).unwrap();
        let grade = lesson.grade(&Code::parse(&code).unwrap(), &[step]).unwrap();
        assert_eq!(grade.own == 0, matches!(plan.mode, Mode::Read | Mode::Watch));
    }
    true
}

#[test]
fn an_edited_lesson_is_refused_with_a_line_or_can_be_completed() {
    let cases = std::env::var("RAFT_LESSON_CASES").map_or(1_000, |cases| cases.parse().unwrap());
    let example = example();
    let original = load(&example).unwrap();
    let accepted = (0..cases).filter(|&seed| {
        let text = edited(seed, &example);
        let result = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| refuse_or_play(&text, &original)));
        result.unwrap_or_else(|_| panic!("seed {seed}:\n{text}"))
    });
    assert!(accepted.count() as u64 > cases / 20);
}
