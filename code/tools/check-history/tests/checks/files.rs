//! The files in `tests/histories`. Each stands for a kind of history that is easy to misjudge.

use crate::command::checked;

/// The file, the options after `--model`, the exit status, and parts of the output. A part that begins with `!`
/// must not occur.
const FILES: &[(&str, &str, u8, &[&str])] = &[
    (
        "set-impossible-element.edn",
        "set-full --consistency linearizable",
        1,
        &["not kept", "future-read"],
    ),
    (
        "append-half-lost.edn",
        "list-append --consistency strict-serializable",
        1,
        &["T1 appended 1 and then 2, but the read has 2 without 1"],
    ),
    (
        "append-swapped.edn",
        "list-append --consistency strict-serializable",
        1,
        &["the read has 2 before 1"],
    ),
    (
        "reads-own-future.edn",
        "list-append --consistency read-committed",
        1,
        &["not read committed", "(future-read)"],
    ),
    ("g-single.edn", "list-append", 1, &["not serializable: read skew (G-single)", "!G2"]),
    (
        "write-skew-with-initial.edn",
        "rw-register --initial 1",
        1,
        &["write skew", "[:r :a 1] [:w :b 0]", "!nil"],
    ),
    (
        "strict-registers.edn",
        "rw-register --consistency snapshot-isolation --budget 100000",
        0,
        &["snapshot isolated"],
    ),
    ("nothing-tested.edn", "set", 2, &["not decided", "nothing was tested"]),
    ("total-queue-drain.edn", "total-queue", 0, &["kept: 2 of 2"]),
    ("set-read-nil.edn", "broadcast", 0, &["kept: 1 of 1"]),
    ("bank-first-read-wrong.edn", "bank", 1, &["1 of 4 reads are wrong", "in line 2", "--initial"]),
    ("drain-leaves-elements.edn", "queue", 1, &["not linearizable", "still in the queue"]),
    ("mutex-with-values.edn", "mutex", 3, &["line 3", "has the value \"b\""]),
    ("long-queue.edn", "queue", 0, &["linearizable: all 572 operations"]),
    ("unknown-field.jsonl", "register", 3, &["line 4", "unknown field `result`"]),
    ("times-go-back.jsonl", "register", 3, &["`time` goes backwards", "sorted by client"]),
    ("console-repeats.log", "register", 1, &["not linearizable", "`read → 2`", "line 5"]),
    ("log-other-encoding.log", "register", 2, &["nothing was tested", "1 line was skipped"]),
];

#[test]
fn each_file_gets_its_verdict() {
    let mut wrong = String::new();
    for (file, options, status, parts) in FILES {
        let path = format!("{}/tests/histories/{file}", shell::package_folder().display());
        let (words, actual) = checked(options, &std::fs::read(path).unwrap());
        let fits = |part: &&str| {
            part.strip_prefix('!').map_or(words.contains(part), |it| !words.contains(it))
        };
        if actual != *status || !parts.iter().all(fits) {
            wrong +=
                &format!("{file}: expected {status} and {parts:?}, got {actual} and\n{words}\n");
        }
    }
    assert!(wrong.is_empty(), "{wrong}");
}
