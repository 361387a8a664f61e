//! Files that can be read in more than one way, and values that can be written in more than one.

use crate::refusals::{expect, timed};

/// Returns operations that run one after the other, each given as `process|f|argument|result|further fields`.
pub(crate) fn serial(operations: &[&str]) -> String {
    let events = |operation: &&str| {
        let parts: Vec<&str> = operation.split('|').chain([""]).collect();
        let (process, f, more) = (parts[0], parts[1], parts[4]);
        [("invoke", parts[2]), ("ok", parts[3])].map(|(kind, value)| {
            format!("{{:process {process} :type :{kind} :f :{f} :value {value} {more}}}\n")
        })
    };
    operations.iter().flat_map(events).collect()
}

fn log(read: &str) -> String {
    let events =
        ["0 :invoke :write 34\n", "0 :ok :write 34\n", "1 :invoke :read nil\n", "1 :ok :read"];
    events.map(|event| format!("INFO jepsen.util - {event}")).concat() + read
}

#[test]
fn a_violation_that_rests_on_the_order_of_equal_times_is_refused() {
    let history =
        timed(&["0 invoke write 1 1", "0 ok write 1 2", "1 invoke read nil 2", "1 ok read nil 3"]);
    expect("register", &history, 3, "line 3: events have equal times");
    expect("register --allow unordered-times", &history, 1, "stale-read");
    let own = history.replace(":process 1", ":process 0");
    expect("register", &own, 1, "stale-read");
    expect("register --sort-by-time", &own, 1, "no place for `read → nil`");
    let own = own.replace("write", "add");
    expect("set --sort-by-time", &own, 1, "lost");
    expect("g-counter --sort-by-time", &own, 1, "wrong-final-read");
}

#[test]
fn two_runs_in_one_file_are_refused() {
    for border in ["Running test:", "Run complete, writing"] {
        let border = format!("INFO jepsen.core - {border}\n");
        let run = format!("{border}{}", log(" 34\n"));
        expect("register", &(run.clone() + &border), 0, "linearizable");
        expect("register", &run.repeat(2), 3, "line 6: the operations after this line");
    }
    let runs = serial(&["0|read|nil|nil|:index 0", "0|write|1|1|:index 1"]).repeat(2);
    expect("register", &runs, 3, "line 5: `index` begins again");
    expect("register --allow field:index", &runs, 1, "stale-read");
}

#[test]
fn writes_alone_test_nothing() {
    for (model, write) in [
        ("register", "0|write|1|1"),
        ("map", "0|put|[1 1]|[1 1]"),
        ("queue", "0|enqueue|1|1"),
        ("counter", "0|add|1|1"),
    ] {
        expect(model, &serial(&[write]), 2, "nothing was tested");
        expect(&format!("{model} --allow untested"), &serial(&[write]), 0, "Allowed");
    }
}

#[test]
fn a_field_is_refused_if_it_changes_the_verdict_as_a_clock() {
    for field in ["index", "seq", "lamport"] {
        let history = timed(&[
            "1 invoke read nil 2",
            "1 ok read nil 3",
            "0 invoke write 5 0",
            "0 ok write 5 1",
        ])
        .replace("time", field);
        let read = |value: &str| {
            history.replace(":ok, :f :read, :value nil", &format!(":ok, :f :read, :value {value}"))
        };
        expect("register", &history, 3, "breaks the guarantee only if that is a clock");
        expect("register", &read("5"), 3, "keeps the guarantee only if that is a clock");
        expect("register", &read("6"), 1, "never-written");
        expect(&format!("register --allow field:{field}"), &history, 0, "linearizable");
        expect("register --consistency sequential", &history, 0, "consistent");
    }
}

#[test]
fn a_field_is_refused_if_it_changes_the_verdict_as_a_key() {
    for (model, write, read) in [
        ("register", "write|3|3", "read|nil|3"),
        ("map", "put|[1 3]|[1 3]", "get|[1 nil]|[1 3]"),
        ("queue", "enqueue|3|3", "dequeue|nil|3"),
        ("set", "add|3|3", "read|nil|[3]"),
        ("rw-register", "txn|[[:w 1 3]]|[[:w 1 3]]", "txn|[[:r 1 nil]]|[[:r 1 3]]"),
    ] {
        for field in ["path", "name", "topic", "partition", "shard", "addr", "id"] {
            if (model, field) == ("rw-register", "id") {
                continue;
            }
            let history =
                serial(&[&format!("0|{write}|:{field} 8"), &format!("1|{read}|:{field} 9")]);
            expect(model, &history, 3, "breaks the guarantee only if that is a key");
            expect(&format!("{model} --allow field:{field}"), &history, 0, "");
            expect(model, &history.replace('9', "8"), 0, "was ignored");
        }
    }
    expect("register", &serial(&["0|write|3|3|:path 8", "1|read|nil|nil|:path 9"]), 3, "keeps the");
    expect("register", &serial(&["0|write|3|3|:path 8", "1|read|nil|4|:path 9"]), 1, "was ignored");
}

#[test]
fn request_ids_and_hosts_are_not_keys() {
    let history = |field: &str, ids: &[u8]| {
        let reads = ids.iter().map(|id| serial(&[&format!("1|read|nil|3|:{field} {id}")]));
        serial(&[&format!("0|write|3|3|:{field} 0")]) + &reads.collect::<String>()
    };
    expect("register", &history("tag", &[1, 2, 3, 4, 5]), 0, "`tag` was ignored");
    expect("register", &history("tag", &[1, 2, 3, 4]), 3, "is a key");
    expect("register", &history("tag", &[1, 2, 3, 4, 5, 5]), 3, "is a key");
    expect("register", &history("req_id", &[1]), 0, "linearizable");
    expect("register", &history("host", &[1, 1]), 0, "linearizable");
    let update = |n| format!("{n}|txn|[[:r 0 nil] [:w 0 {n}]]|[[:r 0 nil] [:w 0 {n}]]|:id {n}");
    expect(
        "rw-register --consistency snapshot-isolation",
        &serial(&[&update(1), &update(2)]),
        1,
        "lost",
    );
}

#[test]
fn equal_times_do_not_shift_the_blame() {
    let history =
        serial(&["0|write|1|1", "0|write|2|2", "1|write|3|3", "1|read|nil|3", "0|read|nil|1"])
            .replace('}', ":time 1}");
    let example = "before it began\n  line 1: `write 1` of client 0\n  line 3: `write 2` of client 0\n  line 9: `read → 1`";
    expect("register --sort-by-time", &history, 1, example);
    let queue = serial(&["0|enqueue|1|1", "0|enqueue|2|2", "0|dequeue|nil|2", "0|dequeue|nil|1"]);
    expect("queue --sort-by-time", &queue.replace('}', ":time 1}"), 1, "line 5: `dequeue");
}

#[test]
fn mistakes_in_a_recording_are_named() {
    let json = r#"{"process":0,"type":"invoke","f":"read","value":null}"#;
    for event in [json, "{:process 0 :type :invoke :f :read}"] {
        for options in ["register", "register --allow skipped-lines", "register --format edn"] {
            expect(
                options,
                &format!("starting\n{event}\n"),
                3,
                "line 1: this line is not an event",
            );
        }
        for end in 1..event.len() {
            expect(
                "register",
                &format!("{event}\n{}", &event[..end]),
                3,
                "line 2: the last line is cut",
            );
        }
    }
    let history = serial(&["0|read|nil|nil|:time \"10:00:03\""]);
    expect("register --sort-by-time", &history, 3, "1: `time` holds \"10:00:03\", a format that");
    for (model, operations) in [
        ("register", ["0|write|3|3", "1|read|nil|3"]),
        ("set", ["0|add|3|3", "1|read|nil|[3]"]),
        ("rw-register", ["0|txn|[[:w 1 3]]|[[:w 1 3]]", "1|txn|[[:r 1 nil]]|[[:r 1 3]]"]),
    ] {
        expect(model, &serial(&operations).replacen(":ok", ":fail", 1), 1, "record it as `info`");
    }
}

#[test]
fn a_counter_that_reads_nil_is_zero() {
    for model in ["counter", "counter --initial nil", "g-counter", "pn-counter"] {
        expect(model, &serial(&["0|read|nil|nil", "0|add|2|2", "0|read|nil|2"]), 0, "");
        expect(model, &serial(&["0|add|2|2", "0|read|nil|nil"]), 1, "");
    }
}

#[test]
fn equal_numbers_are_equal_values() {
    for (written, read, status) in [
        ("2.50M", "2.5M", 0),
        ("2.50M", "2.5", 0),
        ("1E+2M", "100.00M", 0),
        ("-25E-3M", "-0.025M", 0),
        ("-0.0", "0.0", 0),
        ("2/4", "1/2", 0),
        ("10M", "1M", 1),
        ("0.10000000000000000001M", "0.10000000000000000002M", 1),
        ("0.1M", "0.10000000000000000002M", 1),
        ("2", "2.0", 3),
    ] {
        expect(
            "register",
            &serial(&[&format!("0|write|{written}|nil"), &format!("1|read|nil|{read}")]),
            status,
            "",
        );
        let write = format!("0|txn|[[:w 1 {written}]]|[[:w 1 {written}]]");
        expect(
            "rw-register",
            &serial(&[&write, &format!("1|txn|[[:r 1 nil]]|[[:r 1 {read}]]")]),
            status,
            "",
        );
    }
}

#[test]
fn a_violation_that_rests_on_a_cut_line_is_refused() {
    for cut in [" 3", " ", ""] {
        expect("register", &log(cut), 3, "line 4: the log ends without a line end");
        expect("register", &log(cut).replace("INFO jepsen.util - ", ""), 3, "cut short");
        expect("register", &(log(cut) + "\n" + &log(cut)), 1, "not linearizable");
    }
    expect("register", &log(" 34"), 0, "linearizable");
}

#[test]
fn colours_are_skipped_except_in_texts() {
    for history in [log(" 34"), serial(&["0|write|1|1", "0|read|nil|1"])] {
        let lines: Vec<_> =
            history.lines().map(|line| format!("\x1b[1;32m{line}\x1b(B\x1b[m\n")).collect();
        expect("register", &lines.concat(), 0, "both operations");
    }
    expect(
        "register",
        &serial(&["0|write|\"a\x1b[m\"|nil", "0|read|nil|\"a\""]),
        1,
        "never-written",
    );
}

#[test]
fn owners_of_a_mutex_are_an_option() {
    let history = serial(&["0|acquire|nil|nil", "1|release|nil|nil"]);
    expect("mutex", &history, 0, "add --owner process");
    expect("mutex --owner process", &history, 1, "not-owner");
    expect("mutex --owner process --consistency sequential", &history, 1, "release");
    expect("mutex --owner value", &history, 3, "no value that names its owner");
    expect("mutex --owner value", &history.replace("nil", "[1 :a]"), 0, "linearizable");
    expect(
        "mutex --owner value",
        &serial(&["0|acquire|:a|:a", "0|release|:b|:b"]),
        1,
        "`release :b`",
    );
    expect("mutex", &serial(&["0|acquire|:a|:a", "1|release|:b|:b"]), 3, "use --owner value");
    let field = serial(&["0|acquire|nil|nil|:owner :a", "1|acquire|nil|nil|:owner :b"]);
    expect("mutex --owner process", &field, 3, "move it to `value` and use --owner value");
    expect("queue --owner value", &history, 3, "needs --model mutex");
}

/// The file is sparse, and the program has too little memory to read it.
#[test]
#[cfg(target_os = "linux")]
fn a_file_that_is_too_large_is_refused_whatever_the_memory() {
    let file = tempfile::NamedTempFile::new().unwrap();
    file.as_file().set_len(histories::formats::BYTES + 1).unwrap();
    for input in [r#""$1""#, r#"- < "$1""#] {
        let script = format!(r#"ulimit -v 200000; exec "$0" --model register {input}"#);
        let mut shell = std::process::Command::new("sh");
        let output = shell
            .args(["-c", &script, &shell::program!("check-history")])
            .arg(file.path())
            .output()
            .unwrap();
        assert!(
            String::from_utf8_lossy(&output.stderr).contains("more than 1024 MiB"),
            "{output:?}"
        );
    }
}

/// Returns operations of one client, each with one value for both events, in the layout of the notebook's JSON.
fn compact(operations: &[(&str, &str)]) -> String {
    let events = |(f, value): &(&str, &str)| {
        ["invoke", "ok"].map(|kind| {
            format!("{{\"process\":0,\"type\":\"{kind}\",\"f\":\"{f}\",\"value\":{value}}}\n")
        })
    };
    operations.iter().flat_map(events).collect()
}

fn appended(first: &str, second: &str, read: &str) -> String {
    let [first, second, read] = [first, second, read].map(|it| format!("[7,{it:?}]"));
    compact(&[("put", &first), ("append", &second), ("get", &read)])
}

#[test]
fn strings_of_json_are_literal() {
    let texts = [":", "::", "x", ":x", "::x"];
    for (a, b) in texts.into_iter().flat_map(|a| texts.map(|b| (a, b))) {
        for comma in [",", ", "] {
            let register = compact(&[("write", &format!("{a:?}")), ("read", &format!("{b:?}"))]);
            expect("register", &register.replace(',', comma), (a != b).into(), "");
            expect("map", &appended(a, b, &format!("{a}{b}")).replace(',', comma), 0, "");
        }
    }
    let names = compact(&[(":txn", r#"[[":w",1,2]]"#), (":txn", r#"[[":r",1,2]]"#)]);
    expect("rw-register", &names.replace("\"ok", "\":ok").replace("type", ":type"), 0, "");
}

#[test]
fn only_the_notebooks_own_files_have_escaped_colons() {
    let own = appended("host", "::80", "host:80");
    expect("map", &own, 0, "layout of the notebook");
    expect("map", &own.replace('\n', "\r\n  \n  "), 0, "layout of the notebook");
    expect("map", &own.replace(',', ", "), 1, "::80");
    expect("map", &appended("host", "::80", "host"), 1, "");
}

#[test]
fn diagnostics_of_a_response_are_no_key() {
    let history = serial(&["0|txn|[[:w 1 3]]|[[:w 1 3]]", "1|txn|[[:r 1 nil]]|[[:r 1 3]]"])
        .replace("0 :type :ok", "0 :stats {:retries 2} :type :ok")
        .replace("1 :type :ok", "1 :stats {:retries 0} :type :ok");
    expect("rw-register", &history, 0, "`stats` was ignored");
}

#[test]
fn an_acknowledged_append_that_no_later_read_has_is_named() {
    let append = |value| serial(&[&format!("0|txn|[[:append :x {value}]]|[[:append :x {value}]]")]);
    let read = |list| serial(&[&format!("1|txn|[[:r :x nil]]|[[:r :x {list}]]")]);
    let options = "list-append --consistency strict-serializable";
    let lost = append(5) + &append(6) + &read("[6]");
    let sentence = "T1's append of 5 to key :x was acknowledged, but no later read has it, not even the last (T3, line 5).";
    expect(options, &lost, 1, sentence);
    let (late, status) = crate::command::checked(options, (lost + &read("[6 5]")).as_bytes());
    assert!(status == 1 && !late.contains("acknowledged"), "{late}");
}
