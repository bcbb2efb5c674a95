//! Bounds the memory that parsing an untrusted scenario can take, whatever sizes it declares. An allocator counts it.
#![allow(clippy::unwrap_used, clippy::panic)]

mod long_runs;

use std::alloc::{GlobalAlloc, Layout, System};
use std::cell::Cell;

use raft_core::random::draw_between;
use raft_sim::Scenario;
use raft_sim::soak::profiles::Plan;

/// The maximum peak memory per byte of JSON, in addition to [`FIXED_BYTES`].
const PER_BYTE_OF_JSON: usize = 64;
/// The maximum peak memory for decoding a scenario from a URL of any length.
const LINK_BYTES_MAX: usize = 16 << 20;
/// The maximum peak memory for validating an initial state.
const CHECK_BYTES_MAX: usize = 64 << 20;
/// A fixed allowance for error messages and one-time allocations.
const FIXED_BYTES: usize = 16 << 10;

/// Wraps the system allocator, and counts the bytes that each thread holds.
struct Counting;

thread_local! {
    static LIVE: Cell<isize> = const { Cell::new(0) };
    static ALLOCATIONS: Cell<usize> = const { Cell::new(0) };
    static PEAK: Cell<isize> = const { Cell::new(0) };
}

fn count(by: usize, less: usize) {
    // Thread-locals may be unavailable while a thread exits. Nothing reads the counts then, so the error is ignored.
    let counted = LIVE.try_with(|live| {
        live.set(live.get() + by.cast_signed());
        ALLOCATIONS.set(ALLOCATIONS.get() + usize::from(by > 0));
        PEAK.with(|peak| peak.set(peak.get().max(live.get())));
        live.set(live.get() - less.cast_signed());
    });
    counted.unwrap_or_default();
}

// SAFETY: every call is forwarded unchanged to the system allocator.
#[allow(unsafe_code)]
unsafe impl GlobalAlloc for Counting {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        count(layout.size(), 0);
        // SAFETY: the caller upholds the contract of `GlobalAlloc`, which is all that `System` requires.
        unsafe { System.alloc(layout) }
    }

    unsafe fn realloc(&self, block: *mut u8, layout: Layout, size: usize) -> *mut u8 {
        // Assume that the block moves, so that the peak includes both the old and the new one.
        count(size, layout.size());
        // SAFETY: the caller upholds the contract of `GlobalAlloc`, which is all that `System` requires.
        unsafe { System.realloc(block, layout, size) }
    }

    unsafe fn dealloc(&self, block: *mut u8, layout: Layout) {
        count(0, layout.size());
        // SAFETY: the caller upholds the contract of `GlobalAlloc`, which is all that `System` requires.
        unsafe { System.dealloc(block, layout) }
    }
}

#[global_allocator]
static COUNTING: Counting = Counting;

/// Runs `done`. Returns the peak growth of this thread's memory in bytes, and the result.
fn peak_of<T>(done: impl FnOnce() -> T) -> (usize, T) {
    let before = LIVE.get();
    PEAK.set(before);
    let result = done();
    (usize::try_from(PEAK.get() - before).unwrap(), result)
}

fn json_takes(json: &str) -> (usize, Result<Scenario, String>) {
    peak_of(|| serde_json::from_str::<Scenario>(json).map_err(|error| error.to_string()))
}

fn link_takes(bytes: &[u8]) -> (usize, Result<Scenario, String>) {
    peak_of(|| Scenario::from_bytes(bytes).map_err(|wrong| wrong.to_string()))
}

/// The number of positions in a scenario's JSON at which `check_lists` inserts a list.
const PLACES: usize = 9;

/// A JSON list that repeats `value`.
fn list(value: &str, times: usize) -> String {
    format!("[{}]", vec![value; times].join(","))
}

#[test]
#[ignore = "slow"]
fn json_needs_bounded_memory_per_byte() {
    // To save time, test each value as a long list at only one position in the JSON. Every position gets some value.
    check_lists(|place, value| value % PLACES == place);
}

#[test]
#[ignore = "a long search"]
fn manual_json_needs_bounded_memory_with_long_lists_of_each_value_in_each_place() {
    check_lists(|_, _| true);
}

fn check_lists(has_long_lists: fn(usize, usize) -> bool) {
    let many = 300_000;
    // Values that are short in JSON but large in memory. Lists of them go into list fields and into other fields.
    let short =
        ["1", "[]", "{}", "[1]", "[[]]", "\"\"", "null", "1e300", "1e-300", "1e20", "{\"\":1}", "18446744073709551615"];
    let around: [fn(String) -> String; PLACES] = [
        |list| list,
        |list| format!("{{\"inputs\":{list}}}"),
        |list| format!("{{\"title\":{list}}}"),
        |list| format!("{{\"options\":{{\"rules_off\":{list}}}}}"),
        |list| format!("{{\"inputs\":[{{\"at_us\":1,\"input\":{{\"kind\":\"partition\",\"groups\":{list}}}}}]}}"),
        |list| format!("{{\"initial\":{{\"servers\":{list}}}}}"),
        |list| format!("{{\"initial\":{{\"messages\":{list}}}}}"),
        |list| format!("{{\"initial\":{{\"servers\":[{{\"server\":1,\"log\":{list}}}]}}}}"),
        |list| format!("{{\"initial\":{{\"servers\":[{{\"server\":1,\"log\":[{list}]}}]}}}}"),
    ];
    let (mut most, mut tried, mut refused) = (0, 0, 0);
    for (place, around) in around.into_iter().enumerate() {
        for (at, value) in short.into_iter().enumerate() {
            let lengths: &[usize] = if has_long_lists(place, at) { &[7, 1_000, 131_073, many] } else { &[7, 1_000] };
            for &times in lengths {
                let json = around(list(value, times));
                let (peak, result) = json_takes(&json);
                let of = &json[..json.len().min(100)];
                tried += 1;
                refused += usize::from(result.is_err());
                assert!(result.err().unwrap_or_default().len() < 2_000, "{of}");
                assert!(peak <= PER_BYTE_OF_JSON * json.len() + FIXED_BYTES, "{peak} bytes for {} of {of}", json.len());
                if times == many {
                    most = most.max(peak / json.len());
                }
            }
        }
    }
    println!("at most {most} bytes for each byte of a long one; {refused} refused");
    assert!(refused * 100 > tried * 93, "{refused} of {tried}");
}

#[test]
#[ignore = "slow"]
fn long_texts_and_deep_nesting_need_bounded_memory() {
    let long = "ä\\u0001".repeat(700_000);
    let texts = [
        format!("\"{long}\""),
        format!("{{\"{long}\":1}}"),
        format!("{{\"title\":\"{long}\"}}"),
        format!("{{\"version\":\"{long}\"}}"),
        format!("{{\"inputs\":[{{\"at_us\":1,\"input\":{{\"kind\":\"{long}\"}}}}]}}"),
        format!("{{\"inputs\":[{{\"at_us\":1,\"input\":{{\"kind\":\"heal\",\"{long}\":1}}}}]}}"),
        format!("{{\"options\":{{\"rules_off\":[\"{long}\"]}}}}"),
        "[".repeat(1_000_000),
        "{\"a\":".repeat(1_000_000),
        "[[[[[[[[[[[[[[[[".to_owned() + &"[".repeat(1_000_000),
        " ".repeat(5_000_000),
        "1".repeat(5_000_000),
    ];
    for json in texts {
        let (peak, result) = json_takes(&json);
        let error = result.and_then(|scenario| scenario.check().map_err(|wrong| wrong.to_string())).unwrap_err();
        assert!(error.len() < 2_000, "{} bytes of error: {}", error.len(), &error[..200]);
        assert!(peak <= 4 * json.len() + FIXED_BYTES, "{peak} bytes for {}: {error}", json.len());
    }
}

/// Encodes a number as the varint of the URL format.
fn number(mut number: u64) -> Vec<u8> {
    let mut bytes = Vec::new();
    while number > 0x7f {
        bytes.push(number as u8 | 0x80);
        number >>= 7;
    }
    bytes.push(number as u8);
    bytes
}

#[test]
fn a_link_needs_bounded_resources_whatever_size_it_announces() {
    let long = |length: usize| 200_000_usize.min(length);
    let mut links: Vec<Vec<u8>> = Vec::new();
    // Values of each kind that declare lengths up to 2^60, followed by far too few bytes.
    for kind in 0..8 {
        for shift in 0..61 {
            for rest in [vec![], vec![0; 9], vec![6; 250_000]] {
                links.push([vec![1], number((1_u64 << shift) << 3 | kind), rest].concat());
            }
        }
    }
    // Long lists of tiny values: null, zero, empty texts, empty lists and objects, and nested lists.
    for value in [6, 0, 2, 3, 4, 5, 12] {
        links.push([vec![1], number((long(255_000) as u64) << 3 | 4), vec![value; long(255_990)]].concat());
    }
    // Deeply nested lists, and a long list of one-element lists.
    links.push([vec![1], vec![12; 250_000]].concat());
    links.push([vec![1], number(100_000 << 3 | 4), [12, 6].repeat(100_000)].concat());
    // An object layout ("shape") with a thousand fields, followed by 200,000 one-byte objects that reuse it.
    for (head, name) in [(1_u64, vec![0_u8, 3]), (0, vec![0])] {
        let mut shape = number(1_000);
        for _ in 0..1_000 {
            shape.extend(number(head));
            shape.extend(&name);
        }
        links.push([vec![1], number(200_000 << 3 | 4), vec![5], shape.clone(), vec![5; 200_000]].concat());
    }
    // One object layout that fills the whole input, and many layouts without fields.
    links.push([vec![1, 5], number(120_000), [0, 0].repeat(120_000)].concat());
    links.push(
        [
            vec![1],
            number(60_000 << 3 | 4),
            (0..60_000).flat_map(|at| [number(at << 3 | 5), vec![0]].concat()).collect(),
        ]
        .concat(),
    );
    // An oversized input must be rejected without being parsed.
    links.push(vec![1; 50_000_000]);
    let mut most = 0;
    for link in links {
        let (peak, result) = link_takes(&link);
        most = most.max(peak);
        let of = &link[..link.len().min(20)];
        let error = result.err().unwrap_or_default();
        assert!(error.len() < 2_000, "{of:?}: {error}");
        assert!(peak <= LINK_BYTES_MAX, "{peak} bytes for {} of {of:?}: {error}", link.len());
    }
    println!("at most {most} bytes");
}

#[test]
#[ignore = "slow"]
fn damaged_scenarios_need_bounded_memory() {
    check_damaged_scenarios(500);
}

#[test]
#[ignore = "a long search"]
fn manual_many_damaged_scenarios_need_bounded_memory() {
    check_damaged_scenarios(3_000);
}

fn check_damaged_scenarios(seeds: u64) {
    let mut most = (0, 0);
    for seed in 0..seeds {
        let mut scenario = Plan::Swarm.run(seed % 20, 30_000_000, &[]).scenario;
        scenario.inputs.truncate(100);
        let draw = |of: u64, most: usize| draw_between(0, most as u64, &[seed, of]) as usize;
        let mut json = serde_json::to_vec(&scenario).unwrap();
        let mut link = scenario.to_bytes().unwrap();
        for change in 1..3 {
            let at = draw(change, json.len() - 1);
            json[at] = b"0123456789{}[]\",:e"[draw(change + 10, 17)];
            let at = draw(change + 20, link.len() - 1);
            link[at] = draw(change + 30, 255) as u8;
        }
        let json = String::from_utf8_lossy(&json);
        let (of_json, _) = json_takes(&json);
        assert!(
            of_json <= PER_BYTE_OF_JSON * json.len() + FIXED_BYTES,
            "seed {seed}: {of_json} bytes for {}",
            json.len()
        );
        let (of_link, _) = link_takes(&link);
        assert!(of_link <= LINK_BYTES_MAX, "seed {seed}: {of_link} bytes for {}", link.len());
        most = (most.0.max(of_json / json.len()), most.1.max(of_link));
    }
    println!("at most {} bytes for each byte of JSON, and {} for a link", most.0, most.1);
}

#[test]
fn the_largest_initial_state_is_checked_with_bounded_resources() {
    let server = |log: &str| {
        let servers = (1..=50).map(|id| {
            let role = if id == 1 { "leader" } else { "follower" };
            format!(r#"{{"server":{id},"role":"{role}","log":{log},"commit_index":1000}}"#)
        });
        servers.collect::<Vec<_>>().join(",")
    };
    let message = r#"{"from":1,"to":2,"kind":"append_entries","prev_log_index":0,"entries":64}"#;
    let short = "[[1,1000]]".to_owned();
    let written = format!("[[1,{}]]", vec![format!("\"{}\"", "ä".repeat(40)); 1_000].join(","));
    for log in [short, written] {
        let (servers, messages) = (server(&log), vec![message; 1_000].join(","));
        let json = format!(r#"{{"servers":50,"initial":{{"servers":[{servers}],"messages":[{messages}]}}}}"#);
        let scenario = json_takes(&json).1;
        let Ok(scenario) = scenario else { panic!("{scenario:?}") };
        let (peak, result) = peak_of(|| scenario.check());
        assert_eq!(result, Ok(()));
        println!("{peak} bytes for {} of JSON", json.len());
        assert!(peak <= CHECK_BYTES_MAX, "{peak} bytes for {}", json.len());
    }
}
