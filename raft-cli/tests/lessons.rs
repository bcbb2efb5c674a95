//! `raft-sim lesson`, and the shipped lessons and questions.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::support::{assert_contains, raft_sim};
use raft_sim::lesson::{Definition, Lesson, Work};
use serde_json::Value;

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../lessons")
}

fn folders(parent: &str) -> Vec<String> {
    let entries = fs::read_dir(root().join(parent)).unwrap().map(Result::unwrap).filter(|entry| entry.path().is_dir());
    let mut names: Vec<_> = entries.map(|entry| entry.file_name().into_string().unwrap()).collect();
    names.retain(|name| name != "questions");
    names.sort();
    names
}

pub(crate) fn shipped() -> Vec<String> {
    folders("").into_iter().chain(folders("questions").iter().map(|name| format!("questions/{name}"))).collect()
}

pub(crate) fn file(name: &str, language: &str) -> PathBuf {
    root().join(name).join(format!("{}{language}.lesson.md", name.trim_start_matches("questions/")))
}

pub(crate) fn definition(path: &Path) -> Definition {
    let mut read = |scene: &str| fs::read_to_string(path.with_file_name(scene)).map_err(|error| error.to_string());
    Definition::parse(&fs::read_to_string(path).unwrap(), &mut read).unwrap_or_else(|error| panic!("{path:?}: {error}"))
}

/// The completion code of a learner who follows the lesson's own solution, after `change` has edited that work.
fn code(path: &Path, change: impl Fn(&mut Vec<Work>)) -> String {
    let lesson = Lesson::new(definition(path)).unwrap();
    let mut list = Vec::new();
    for (step, text) in lesson.definition().outline().steps.iter().enumerate() {
        let (plan, mut work) = (lesson.plan(step).unwrap(), Work::default());
        (work.step, work.answer) = (step as u32, plan.answer.map(|answer| answer as u32));
        (work.inputs, work.picks, work.range) =
            (plan.inputs.clone(), plan.picks.clone(), text.laboratory.last().copied());
        list.push(work);
    }
    change(&mut list);
    lesson.code(&list).unwrap()
}

#[test]
fn every_shipped_lesson_question_and_translation_passes_the_check() {
    let files: Vec<_> = shipped().iter().flat_map(|name| [file(name, ""), file(name, ".zh-Hans")]).collect();
    let output = Command::new(env!("CARGO_BIN_EXE_raft-sim")).args(["lesson", "check"]).args(&files).output().unwrap();
    let report = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert!(output.status.success() && report.matches(": ok, ").count() == files.len(), "{report}");
}

#[test]
fn the_indexes_list_each_folder_once_and_all_references_exist() {
    let index = |name: &str| -> Value { serde_json::from_slice(&fs::read(root().join(name)).unwrap()).unwrap() };
    let names = |list: &Value| -> Vec<String> { serde_json::from_value(list.clone()).unwrap() };
    let course = index("course.json");
    let mut lessons: Vec<_> =
        course["chapters"].as_array().unwrap().iter().flat_map(|chapter| names(&chapter["lessons"])).collect();
    let mut questions = names(&index("questions.json")["questions"]);
    lessons.sort();
    questions.sort();
    assert_eq!((&lessons, questions), (&folders(""), folders("questions")));
    assert!(names(&course["tour"]["lessons"]).iter().all(|name| lessons.contains(name)));
    for name in shipped() {
        let definition = definition(&file(&name, ""));
        let outline = definition.outline();
        assert!(outline.minutes.is_some() && outline.closing.is_some(), "{name} needs minutes and a closing sentence");
        assert!(outline.next.is_none_or(|next| lessons.contains(&next)), "{name} has an unknown next lesson");
        assert!(definition.seeds() == 5 || !lessons.contains(&name), "{name} must pass under five seeds");
    }
}

#[test]
#[ignore = "slow"]
fn every_shipped_lesson_is_graded_without_its_files() {
    let mut copy = "Generated from lessons/; see shipped.rs.\n".to_owned();
    copy.extend(shipped().iter().map(|name| format!("\n# {name}\n{}", definition(&file(name, "")).skeleton())));
    // The shipped scenes state no version, but a skeleton does.
    let version = format!(r#""version":{}"#, raft_sim::Scenario::VERSION);
    let copy = copy.replace(&format!("{version},"), "").replace(&version, "");
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/teach/lesson/shipped.txt");
    if std::env::var_os("RAFT_BLESS").is_some() {
        return fs::write(path, copy).unwrap();
    }
    assert!(
        fs::read_to_string(path).unwrap().lines().eq(copy.lines()),
        "shipped.txt is outdated; run this test with RAFT_BLESS=1"
    );
    let codes: Vec<_> = shipped().iter().map(|name| format!("{name} {}", code(&file(name, ""), |_| {}))).collect();
    let graded = raft_sim("lesson grade - --json", &codes.join("\n"));
    assert_eq!((graded.code, graded.out.lines().count()), (Some(0), codes.len()), "{}", graded.out);
    for row in graded.out.lines().map(|line| serde_json::from_str::<Value>(line).unwrap()) {
        assert_eq!(
            [&row["lesson"], &row["own"], &row["true_answers"]],
            [&row["name"], &row["tasks"], &row["questions"]]
        );
    }
}

/// The page keeps a learner's work from an earlier release, and writes it into a code for the current lesson.
#[test]
#[ignore = "slow"]
fn work_from_before_an_upgrade_counts_in_a_code_for_the_current_lesson() {
    let codes = root().join("../tests/releases/150debfa/codes/shipped.txt");
    let (codes, grades) = (fs::read_to_string(&codes).unwrap(), codes.with_extension("grades.jsonl"));
    let mut renewed = String::new();
    for (line, grade) in codes.lines().zip(fs::read_to_string(grades).unwrap().lines()) {
        let grade: Value = serde_json::from_str(grade).unwrap();
        let name = grade["lesson"].as_str().unwrap();
        let old = raft_sim::lesson::Code::parse(line.split_whitespace().last().unwrap()).unwrap();
        let lesson = Lesson::new(definition(&file(name, ""))).unwrap();
        assert_ne!(lesson.definition().id(), old.lesson, "{name} runs on the current Raft");
        renewed += &format!("{name} {}\n", lesson.code(&old.work).unwrap());
    }
    let graded = raft_sim("lesson grade -", &renewed);
    assert_eq!(graded.code, Some(0), "{}", graded.out);
}

/// The released question ends at 520 ms, and the current Raft replaces the entry later.
#[test]
fn the_check_names_a_question_whose_answer_has_changed_with_raft() {
    let folder = crate::support::folder::Folder::new("changed-answer");
    let text = fs::read_to_string(file("questions/cut-off-leader", "")).unwrap();
    folder.write("now.lesson.md", &text);
    folder.write("before.lesson.md", text.replace("to: 600 ms", "to: 520 ms"));
    assert!(!folder.run(0, "lesson check now.lesson.md").out.contains("notice"));
    assert!(folder.run(0, "lesson check before.lesson.md").out.contains("step 1 had another true answer"));
}

/// Tasks name no buttons, keys or gestures: the page adds those for the user's device, and a worksheet has none. "Let"
/// is banned because "Let S1 time out" sounds like waiting.
#[test]
fn tasks_and_hints_say_what_to_do_and_name_no_control() {
    let english = "press click right-click tap long-press drag type key keys button buttons menu shift let";
    let chinese = ["按“", "按住", "键", "点击", "拖", "菜单", "按钮", "输入"];
    for (name, language) in shipped().iter().flat_map(|name| [(name, ""), (name, ".zh-Hans")]) {
        let text = fs::read_to_string(file(name, language)).unwrap().to_lowercase();
        for line in text.lines().filter(|line| line.starts_with("do:") || line.starts_with("hint:")) {
            let mut words = line.split([' ', ',', '.', ':']);
            let names_control = words.any(|word| english.split(' ').any(|control| control == word));
            assert!(!names_control && !chinese.iter().any(|control| line.contains(control)), "{name}: {line}");
        }
    }
}

#[test]
fn the_first_election_is_won_while_two_replies_are_far_from_arriving() {
    let path = file("terms", "");
    let won_us = Lesson::new(definition(&path)).unwrap().plan(1).unwrap().script.to.time_us;
    for (at_us, replies) in [(won_us - 10_000, 3), (won_us + 10_000, 2)] {
        let claim = format!("count(S: S.messages_to(S3) > 0) = {replies}");
        let step = format!("at: {} ms\n? .\n- . : {claim}\n- . : not ({claim})", at_us / 1_000);
        let mut read = |scene: &str| Ok(fs::read_to_string(path.with_file_name(scene)).unwrap());
        let probe = Definition::parse(&format!("# Probe\nscene: first-election.json\n## 1\n{step}"), &mut read);
        assert_eq!(Lesson::new(probe.unwrap()).unwrap().plan(0).unwrap().answer, Some(0), "{claim} at {at_us} µs");
    }
}

#[test]
fn entities_stay_in_sentences_and_are_decoded_in_expressions() {
    let text = example().replace("S1 leads three servers.", "Write &amp; as &lt;b&gt;.");
    let [plain, escaped] = ["leaders > 0", "leaders &gt; 0"].map(|goal| {
        let text = text.replace("until: leaders = 1", &format!("until: {goal}")).replace("S2.leads", goal);
        Definition::parse(&text, &mut |_| Err(String::new())).unwrap()
    });
    assert_eq!(plain.outline().steps[0].text.as_deref(), Some("Write &amp; as &lt;b&gt;."));
    assert_eq!(escaped.id(), plain.id());
}

fn example() -> &'static str {
    include_str!("../../docs/lesson-format.md")
        .split("````")
        .nth(1)
        .unwrap()
        .trim_start_matches("markdown")
        .trim_start()
}

fn save(name: &str, content: impl AsRef<[u8]>) -> PathBuf {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    fs::write(&path, content).unwrap();
    path
}

#[test]
fn check_reads_utf16_and_continues_after_a_faulty_file() {
    save(
        "wide.lesson.md",
        format!("\u{feff}{}", example()).encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>(),
    );
    save("faulty.lesson.md", example().replace("until:", "untill:"));
    let checked = raft_sim("lesson check --steps faulty.lesson.md wide.lesson.md", "");
    assert_eq!(checked.code, Some(1));
    assert_contains(&checked.out, "faulty.lesson.md: line 9: found the unknown keyword \"untill\"");
    assert_contains(&checked.out, "wide.lesson.md: ok, 2 steps, 1 question, 5 seeds");
    assert_contains(&checked.out, "learner: crash S1 at 500 ms");
    assert_eq!(raft_sim("lesson check absent.lesson.md", "").code, Some(2));
}

#[test]
fn the_table_separates_own_shown_partial_forged_cut_foreign_and_copied_work() {
    let path = save("mine.lesson.md", example());
    let (own, partial) = (code(&path, |_| {}), code(&path, |work| work.truncate(1)));
    let rows = [
        (own.clone(), "mine 2/2 0 1/1 complete; same as line 3"),
        (own.clone(), "mine 2/2 0 1/1 complete; same as line 2"),
        (code(&path, |work| (work[1].shown, work[1].answer) = (true, Some(0))), "mine 1/2 1 0/1 complete"),
        (partial.clone(), "mine 1/2 0 0/1 incomplete: lacks step 2"),
        (code(&path, |work| work[0].inputs.clear()), "mine 1/2 0 1/1 invalid: the replay misses the goal of step 1"),
        (own[..30].into(), "invalid: found a code that is cut"),
        (code(&file("figure-8", ""), |_| {}), "for another lesson, figure-8"),
        (String::new(), "no code"),
    ];
    let lines: Vec<_> = rows.iter().map(|(code, _)| format!("\"李 Ada\";\"{code}\"")).collect();
    let graded = raft_sim("lesson grade - --lesson mine.lesson.md", &format!("Name;Code\r\n{}", lines.join("\r\n")));
    let table = graded.out.split_whitespace().collect::<Vec<_>>().join(" ");
    for (line, (_, expected)) in (2..).zip(rows) {
        assert_contains(&table, &format!("{line} 李 Ada {expected}"));
    }
    assert_contains(&table, "not who did it");
    assert_eq!(graded.code, Some(1));
    assert_eq!(raft_sim("lesson grade - --lesson mine.lesson.md --steps 1", &partial).code, Some(0));
    assert_eq!(raft_sim("lesson grade -", "").code, Some(2));
}
