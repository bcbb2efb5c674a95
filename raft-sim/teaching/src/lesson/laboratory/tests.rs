use super::*;

fn range(text: &str) -> TimeoutRange {
    TimeoutRange::parse(text).unwrap()
}

fn holds(condition: &str, measured: Option<&str>) -> bool {
    Condition::parse(condition).unwrap().holds(measured.map(range))
}

#[test]
fn a_replay_elects_a_server_with_a_full_log_at_the_measured_microsecond() {
    for range in ["150-155", "12-24", "5-2000"].map(range) {
        for seed in 1..=20 {
            let mut world = World::new(range.scenario(seed)).unwrap();
            world.advance(range.crash_us(seed) + u64::from(range.downtime_us(seed).unwrap()) - 1, u64::MAX);
            assert_eq!(world.elections_won(), 0, "{range}, seed {seed}");
            world.advance(1, u64::MAX);
            assert!(matches!(world.leader().unwrap().id(), ServerId(2 | 3)), "{range}, seed {seed}");
        }
    }
}

#[test]
fn without_randomness_all_runs_are_stopped_without_a_leader() {
    for text in ["5-5", "150-150", "2000-2000"] {
        assert_eq!(range(text).measure(20).without_leader, 20, "{text}");
    }
}

#[test]
fn the_median_is_the_one_that_the_page_shows() {
    assert_eq!(range("150-300").measure(1_000).median_us, Some(172_733));
}

#[test]
fn runs_without_a_leader_rank_last_and_leave_the_mean_unknown() {
    let figures = |times: &[Option<u32>]| {
        let summary = Summary::of(times.iter().copied());
        (summary.without_leader, summary.median_us, summary.longest_us, summary.mean_us)
    };
    assert_eq!(figures(&[Some(9), Some(1), Some(2)]), (0, Some(2), Some(9), Some(4)));
    assert_eq!(figures(&[None, Some(9), None, Some(1), Some(2)]), (2, Some(9), None, None));
    assert_eq!(figures(&[]), (0, None, None, None));
    assert_eq!(Summary::of((1..=300).map(Some)).p99_us, Some(297));
}

#[test]
fn conditions_compare_named_ranges_and_the_measured_one() {
    assert!(holds("median(150-300) > 3 * median(12-24)", None));
    assert!(!holds("median(150-300) > 9 * median(12-24)", None));
    let goal = "min = 150 and max >= 160 and width <= 50 and median < 200";
    assert!(holds(goal, Some("150-200")));
    assert!(!holds(goal, Some("150-300")));
    assert!(!holds(goal, None));
}

#[test]
fn a_stopped_run_is_only_known_to_exceed_the_limit() {
    assert!(holds("median(2000-2000) > 10000", None));
    for unknown in ["median > 20000", "median <= 20000", "median = longest"] {
        assert!(!holds(unknown, Some("2000-2000")), "{unknown}");
    }
}

#[test]
fn errors_name_the_invalid_part() {
    for text in ["300-150", "4-10", "150-2001", "150", "1.5-20"] {
        assert_eq!(TimeoutRange::parse(text).unwrap_err().found, text);
    }
    let long = ["min = 5"; 7].join(" and ");
    let cases = [("leaders = 1", "leaders"), ("median", "median"), ("p99(9-8) < 1", "9-8"), ("min <", "nothing")];
    for (text, found) in cases.into_iter().chain([(long.as_str(), "7 comparisons")]) {
        assert_eq!(Condition::parse(text).unwrap_err().found, found);
    }
}
