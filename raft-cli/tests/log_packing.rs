//! Logs in the forms in which people send them: gzip, zip, folders, JSON arrays and CSV.

use std::io::Write;

use flate2::Compression;
use flate2::write::{DeflateEncoder, GzEncoder};
use rawzip::{CompressionMethod, ZipArchiveWriter};
use serde_json::{Value, json};

use crate::support::assert_contains;
use crate::support::logs::{Folder, etcd, etcd_election, leaders, left_out, nameless_election};

const BOTH: [&str; 2] = ["a1@2", "b2@3"];
const BINARY: &[u8] = b"\x7fELF\x02\x01\x01\0\0\0\0\0\x03\0>\0\x01\n";

fn logs() -> [String; 2] {
    [etcd_election("00:03", "a1", 2), etcd_election("09:00", "b2", 3)]
}

fn gzip(bytes: impl AsRef<[u8]>) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(bytes.as_ref()).unwrap();
    encoder.finish().unwrap()
}

fn zip(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut bytes = Vec::new();
    let mut archive = ZipArchiveWriter::new(&mut bytes);
    for &(name, contents) in files {
        let (mut entry, config) =
            archive.new_file(name).compression_method(CompressionMethod::DEFLATE).start().unwrap();
        let mut writer = config.wrap(DeflateEncoder::new(&mut entry, Compression::default()));
        writer.write_all(contents).unwrap();
        let (encoder, descriptor) = writer.finish().unwrap();
        encoder.finish().unwrap();
        entry.finish(descriptor).unwrap();
    }
    archive.finish().unwrap();
    bytes
}

/// Changes a field of the first record in the directory of a zip archive (APPNOTE 4.3.12).
fn with_field(mut archive: Vec<u8>, offset: usize, value: &[u8]) -> Vec<u8> {
    let record = archive.windows(4).position(|bytes| bytes == b"PK\x01\x02").unwrap();
    archive[record + offset..][..value.len()].copy_from_slice(value);
    archive
}

#[test]
fn gzip_and_zip_give_the_result_of_their_files() {
    let (folder, [one, other]) = (Folder::new("packed"), logs());
    let archive = zip(&[("logs/n1.log", one.as_bytes()), ("logs/old/n2.log.1.gz", &gzip(&other))]);
    let members = [gzip(&one), gzip(&other)].concat();
    for bytes in [members, gzip(&archive), zip(&[("inner.zip", &archive)]), archive] {
        let result = folder.check_text(bytes);
        assert_eq!((leaders(&result), left_out(&result)), (BOTH.map(str::to_owned).to_vec(), vec![]));
    }
    assert_eq!(folder.check("input")["files"][1], "logs-packed/input/logs/old/n2.log.1.gz");
}

#[test]
fn the_other_files_of_a_folder_or_an_archive_are_named() {
    let (folder, [one, other]) =
        (Folder::new("folder"), [("00:03", 2), ("09:00", 3)].map(|(at, term)| nameless_election(at, term).join("\n")));
    let tar = [&[0; 257][..], b"ustar\0"].concat();
    let files: [(&str, &[u8]); 5] = [
        ("README.md", b"Logs of the outage\n"),
        ("core", BINARY),
        ("hosts/east/nomad.log", one.as_bytes()),
        ("hosts/west/nomad.log.gz", &gzip(other)),
        ("more.tar.gz", &gzip(tar)),
    ];
    files.iter().for_each(|(name, bytes)| folder.write(&format!("sent/{name}"), bytes));
    folder.write("sent.zip", zip(&files));
    for input in ["sent", "sent.zip"] {
        let result = folder.check(input);
        assert_eq!(leaders(&result), ["east/nomad@2", "west/nomad@3"]);
        let expected =
            ["README.md: the file has no line", "core: the file is not text", "more.tar.gz: the file is a tar"];
        let found = left_out(&result);
        assert!(found.len() == 3 && found.iter().zip(expected).all(|(one, start)| one.starts_with(start)), "{found:?}");
    }
}

#[test]
fn a_damaged_file_is_read_as_far_as_it_goes_and_reported() {
    let (folder, [one, other]) = (Folder::new("damaged"), logs());
    let archive = zip(&[("n1.log", one.as_bytes()), ("n2.log", other.as_bytes())]);
    let cut_off = [gzip(&one), gzip(&other)[..12].to_vec()].concat();
    for (bytes, expected, why) in [
        (cut_off, &BOTH[..1], "input: the compressed file is cut off"),
        (with_field(archive.clone(), 16, &[1, 2, 3, 4]), &BOTH[..], "n1.log: the compressed file is damaged"),
        (with_field(archive.clone(), 8, &[1]), &BOTH[1..], "n1.log: the file is encrypted"),
        (with_field(archive.clone(), 10, &[14]), &BOTH[1..], "n1.log: the file is compressed by method"),
    ] {
        let result = folder.check_text(bytes);
        assert_eq!(leaders(&result), expected);
        assert_contains(&left_out(&result).concat(), why);
    }
    folder.write("cut.zip", &archive[..archive.len() - 30]);
    assert_contains(&folder.run("cut.zip").err, "the zip archive is damaged or cut off");
    folder.write("deep.gz", (0..9).fold(one.into_bytes(), |bytes, _| gzip(bytes)));
    assert_contains(&folder.run("deep.gz").err, "packed more than 4 times");
}

#[test]
fn the_limit_applies_to_the_unpacked_size() {
    use raft_sim::trace::{Input, LoadErrorKind, Unpacker};
    let (folder, text) = (Folder::new("limit"), logs()[0].repeat(1_000));
    let archive = zip(&[("n1.log", text.as_bytes())]);
    let stating = |bytes: u32| with_field(archive.clone(), 24, &bytes.to_le_bytes());
    for bytes in [gzip(&text), stating(10), gzip(gzip("").repeat(20_000))] {
        let measure = |bytes_max| {
            let mut unpacker = Unpacker::new(bytes_max);
            unpacker.add("", Input::Bytes(bytes.clone().into()), false);
            unpacker.measure().map_err(|error| error.kind)
        };
        assert_eq!([measure(100_000), measure(1_000_000)], [Err(LoadErrorKind::Limit), Ok(())]);
    }
    folder.write("large.zip", stating(3_000_000_000));
    assert_contains(&folder.run("large.zip").err, "at most 2000000000 bytes after unpacking");
}

/// Log lines that do not name their server, each paired with the server that wrote it.
fn nameless() -> Vec<(&'static str, String)> {
    let of = |server, second, term| nameless_election(second, term).map(|line| (server, line));
    [of("east", "00:03", 2), of("west", "09:00", 3)].concat()
}

#[track_caller]
fn assert_both_servers(result: &Value) {
    assert_eq!((leaders(result), left_out(result)), (vec!["east@2".to_owned(), "west@3".to_owned()], vec![]));
}

#[test]
fn a_json_array_is_read_record_by_record() {
    let folder = Folder::new("array");
    let shapes: [fn(&str, &str) -> Value; 4] = [
        |server, line| json!({"line": line, "fields": {"pod": server, "note": "a \"]}\\"}}),
        |server, line| json!({"_source": {"message": line, "host": {"name": server}}}),
        |server, line| json!({"message": line, "logStreamName": server}),
        |server, line| json!({"jsonPayload": line.parse::<Value>().unwrap(), "resource": {"labels": {"pod_name": server}}}),
    ];
    for shape in shapes {
        let array: Value = nameless().iter().rev().map(|(server, line)| shape(server, line)).collect();
        for text in [array.to_string(), format!("\u{feff}{array:#}"), json!({"events": array, "next": "x"}).to_string()]
        {
            assert_both_servers(&folder.check_text(text));
        }
    }
    let strings: Value = logs().concat().lines().collect();
    assert_eq!(leaders(&folder.check_text(gzip(format!("{strings:#}")))), BOTH);
}

#[test]
fn the_part_of_an_export_that_is_not_read_is_reported() {
    let folder = Folder::new("partial");
    let array: Value = logs().concat().lines().map(|line| json!({"log": line})).collect();
    let text = array.to_string();
    let cut_off = folder.check_text(&text[..text.len() - 60]);
    assert_contains(&left_out(&cut_off).concat(), "the JSON array is cut off");
    let further = folder.check_text(json!({"events": array, "more": array}).to_string());
    assert_contains(&left_out(&further).concat(), "a JSON document of an unknown form");
    let joined = folder.check_text(logs().concat().replacen('\n', "", 1));
    assert_contains(&left_out(&joined).concat(), "it holds several lines about Raft");
    folder.write("odd.csv", "time,host,payload\n1,a,b\n");
    assert_contains(&folder.run("odd.csv").err, "the table has the columns time, host, payload");
}

fn quoted(text: &str) -> String {
    format!("\"{}\"", text.replace('"', "\"\""))
}

#[test]
fn a_table_gives_each_message_its_server() {
    let folder = Folder::new("table");
    let table = |header: &str, delimiter: &str| {
        let row = |(server, line): &(&str, String)| ["17", &quoted(line), server].join(delimiter) + "\r\n";
        format!("{header}\r\n{}", nameless().iter().map(row).collect::<String>())
    };
    let in_utf16 = |text: String| format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    for bytes in [
        table("id,@message,@logStream", ",").into_bytes(),
        table("sep=;\r\nExported logs\r\n\r\nId;Message;Host Name", ";").into_bytes(),
        in_utf16(table("id\tlog\tkubernetes.pod.name", "\t")),
    ] {
        assert_both_servers(&folder.check_text(bytes));
    }
}

#[test]
fn a_table_dates_messages_without_a_time_and_keeps_their_line_numbers() {
    let rows = "@timestamp,message\r\n\
        \"Aug 11, 2026 @ 07:00:03.100\",\"a1 became candidate at term 2\r\na1 became leader at term 2\"\r\n\r\n\
        \"Aug 13, 2026 @ 19:00:00.250\",b2 became leader at term 3, at last";
    let result = Folder::new("dated-table").check_text(rows);
    let start = |row: usize| &result["leaderships"][row]["start"];
    assert_eq!([&start(0)["source"]["line"], &start(1)["source"]["line"]], [3, 5]);
    assert_eq!(start(1)["time"], "2026-08-13 19:00:00.250");
}

#[test]
fn records_may_span_the_chunks_of_a_file() {
    let note = |number| etcd(&format!("01:00.{number:06}"), "a note, with \\\"quotes\\\"", "");
    let [one, other] = logs();
    let log = one + &(0..1_500).map(note).collect::<String>() + &other;
    let array: Value = log.lines().map(|line| json!({"log": line})).collect();
    let table: String = log.lines().map(|line| format!("{}\n", quoted(line))).collect();
    let folder = Folder::new("chunks");
    let expected = folder.check_text(&log);
    for bytes in [gzip(array.to_string()), zip(&[("a.csv", format!("message\n{table}").as_bytes())])] {
        let result = folder.check_text(bytes);
        assert_eq!((leaders(&result), &result["lines_used"]), (leaders(&expected), &expected["lines_used"]));
    }
}

#[test]
fn joined_answers_are_all_read() {
    let folder = Folder::new("pages");
    let records: Vec<_> = nameless().iter().map(|(host, line)| json!({"message": line, "host": host})).collect();
    let [one, other] = [json!(records[..2]), json!(records[2..])];
    let [first, second, empty] = [&one, &other, &json!([])].map(|page| json!({"events": page, "next": "a\"}"}));
    for text in [
        format!("{first}\n{second}"),
        format!("{empty:#}\r\n{first:#}{empty}\u{feff}{second:#}\n"),
        format!("{first}\n{other}"),
        format!("{first}\n{}\n{}\n", records[2], records[3]),
        format!("# page 1\n{one}\nand page 2:\n{other:#}"),
        format!("```json\n{:#}\n```\n", json!(records)),
    ] {
        assert_both_servers(&folder.check_text(text));
    }
}

#[test]
fn a_column_is_found_in_any_case_with_a_unit_and_among_labels() {
    let folder = Folder::new("columns");
    for (header, cell) in [
        ("TimeGenerated [UTC],LogEntry,Computer", "NAME"),
        ("ID,MESSAGE,HOST.NAME", "NAME"),
        ("id,Line,labels", r#"{"app":"nomad","pod":"NAME"}"#),
        ("id,Line,labels", r#"{app="nomad", pod="NAME"}"#),
    ] {
        let row =
            |(host, line): &(&str, String)| format!("7,{},{}\n", quoted(line), quoted(&cell.replace("NAME", host)));
        assert_both_servers(
            &folder.check_text(format!("{header}\n{}", nameless().iter().map(row).collect::<String>())),
        );
    }
    let [a, b, c, d] = [0, 1, 2, 3].map(|at| quoted(&nameless()[at].1));
    assert_both_servers(&folder.check_text(format!("host,log\neast,{a}\neast,{b}\nlog,host\n{c},west\n{d},west\n")));
}

#[test]
fn zero_bytes_and_the_files_of_a_file_manager_change_nothing() {
    let (folder, [one, other]) = (Folder::new("padding"), logs());
    let files: [(&str, &[u8]); 4] = [
        ("n1.log", &[&vec![0; 70_000], one.as_bytes()].concat()),
        ("n2.log.gz", &[gzip(""), vec![0; 3], gzip(other), vec![0; 20_000]].concat()),
        (".DS_Store", BINARY),
        ("__MACOSX/._n1.log", BINARY),
    ];
    files.iter().for_each(|(name, bytes)| folder.write(&format!("sent/{name}"), bytes));
    folder.write("sent.zip", zip(&files));
    for result in ["sent", "sent.zip"].map(|input| folder.check(input)) {
        assert_eq!((leaders(&result), left_out(&result)), (BOTH.map(str::to_owned).to_vec(), vec![]));
    }
}

#[test]
fn a_file_with_cr_alone_is_named_and_the_others_are_read() {
    let (folder, [one, other]) = (Folder::new("progress"), logs());
    for (name, text) in [("a.log", &*one), ("b.txt", "10%\r50%\r100%"), ("c.log", &other)] {
        folder.write(&format!("sent/{name}"), text);
    }
    let result = folder.check("sent");
    assert_eq!(leaders(&result), BOTH);
    assert_contains(&left_out(&result).concat(), "b.txt: expected lines that end with LF, found CR alone");
}
