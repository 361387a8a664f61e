//! For each model, a correct history, and the same history with a mistake that a broken system
//! would make.

use crate::command::check;

/// Returns the first line of the output for a log, and the exit status.
fn judged(options: &str, log: &str) -> (String, u8) {
    let options: Vec<&str> = ["-", "--model"].into_iter().chain(options.split(' ')).collect();
    let (out, err, status) = check(&options, log);
    ((out + &err).lines().next().unwrap_or_default().to_string(), status)
}

/// Checks that the log is accepted, and rejected once `wrong` replaces `right`.
fn compare(options: &str, log: &str, (right, wrong): (&str, &str), said: &str) {
    let (fine, status) = judged(options, log);
    assert_eq!(status, 0, "{options}: {fine}");
    assert!(log.contains(right), "{right} is not in the log");
    let found = judged(options, &log.replace(right, wrong));
    assert!(found.1 == 1 && found.0.starts_with(said), "{options}: {found:?}");
}

#[test]
fn a_mutex_is_held_by_one_at_a_time() {
    let log = "0 :invoke :acquire\n0 :ok :acquire\n1 :invoke :acquire\n0 :invoke :release\n0 :ok :release\n\
               1 :ok :acquire\n";
    compare(
        "mutex",
        log,
        ("0 :invoke :release\n0 :ok :release\n", ""),
        "not linearizable: there is no place for `acquire`",
    );
}

#[test]
fn registers_counters_and_maps_lose_nothing() {
    let register = "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :cas [1 2]\n1 :ok :cas [1 2]\n0 :invoke :read\n0 :ok :read 2";
    compare("cas-register", register, (":read 2", ":read 1"), "not linearizable");
    let counter = "0 :invoke :add 2\n0 :ok :add 2\n1 :invoke :read\n1 :ok :read 2";
    compare("counter", counter, (":read 2", ":read 0"), "not linearizable");
    let map =
        "0 :invoke :append [k 1]\n0 :ok :append [k 1]\n1 :invoke :get [k nil]\n1 :ok :get [k [1]]";
    compare("map", map, ("[k [1]]", "[k []]"), "not linearizable");
}

#[test]
fn a_queue_gives_back_in_order_also_when_it_is_drained() {
    let log = "0 :invoke :enqueue 1\n0 :ok :enqueue 1\n0 :invoke :enqueue 2\n0 :ok :enqueue 2\n0 :invoke :enqueue 3\n\
               0 :ok :enqueue 3\n1 :invoke :dequeue\n1 :ok :dequeue 1\n1 :invoke :drain\n1 :ok :drain [2 3]";
    compare(
        "queue",
        log,
        ("[2 3]", "[3 2]"),
        "not linearizable: there is no place for `drain: dequeue",
    );
    // The elements may come in any order, but none may be missing.
    compare(
        "total-queue",
        &log.replace("[2 3]", "[3 2]"),
        ("[3 2]", "[3]"),
        "not kept: the elements taken out are not those put in",
    );
    compare("total-queue", log, ("[2 3]", "[2 3 4]"), "not kept");
    assert_eq!(judged("total-queue", &log.replace("[2 3]", "[2 3 3]")).1, 0);
    let (error, status) = judged("queue", &log.replace("1 :ok :drain [2 3]", "1 :info :drain"));
    assert!(
        status == 3 && error.contains("line 9: the elements of this drain are unknown"),
        "{error}"
    );
}

const SET: &str = "0 :invoke :add 1\n0 :ok :add 1\n1 :invoke :read\n1 :ok :read [1]\n0 :invoke :add 2\n0 :ok :add 2\n\
                   1 :invoke :read\n1 :ok :read [1 2]\n0 :invoke :read\n0 :ok :read #{2 1}";

#[test]
fn a_set_keeps_what_was_added() {
    for model in ["set", "set-full"] {
        compare(model, SET, ("#{2 1}", "#{1}"), "not kept");
        compare(model, SET, ("#{2 1}", "#{2 1 3}"), "not kept");
    }
    // Both accept a read that misses an element which a later read sees; a linearizable set does
    // not.
    let stale = SET.replace("[1 2]", "[1]");
    assert_eq!(["set", "set-full"].map(|model| judged(model, &stale).1), [0, 0]);
    compare("set-full --consistency linearizable", SET, ("[1 2]", "[1]"), "not kept");
    // An element without an add is reported with the first read that saw it.
    let unexpected = SET.replace("[1]", "[1 3]").replace("[1 2]", "[1 2 3]");
    let (said, _, status) = check(&["-", "--model", "set-full"], &unexpected);
    assert!(status == 1 && said.contains("the read of line 4 returns 3"), "{said}");
    let keyed = "0 :invoke :add [a 1]\n0 :ok :add [a 1]\n0 :invoke :read [a nil]\n0 :ok :read [a [1]]\n\
                 0 :invoke :add [b 2]\n0 :ok :add [b 2]\n0 :invoke :read [b nil]\n0 :ok :read [b [2]]";
    compare("set-full", keyed, ("[a [1]]", "[a []]"), "not kept");
}

#[test]
fn a_broadcast_reaches_everybody() {
    let log = SET.replace(":add", ":broadcast");
    compare("broadcast", &log, ("#{2 1}", "#{1}"), "not kept");
}

#[test]
fn a_bank_keeps_its_money() {
    let log = "0 :invoke :read\n0 :ok :read {0 90, 1 10}\n1 :invoke :transfer {:from 0, :to 1, :amount 5}\n\
               1 :ok :transfer {:from 0, :to 1, :amount 5}\n0 :invoke :read\n0 :ok :read {0 85, 1 15}";
    compare("bank", log, ("{0 85, 1 15}", "{0 90, 1 15}"), "not kept: 1 of 2 reads are wrong");
    compare("bank", log, ("{0 85, 1 15}", "{0 110, 1 -10}"), "not kept");
    compare("bank", log, ("{0 85, 1 15}", "{0 100}"), "not kept");
    compare("bank", log, ("{0 85, 1 15}", "{0 100, 1 nil}"), "not kept");
    assert_eq!(judged("bank --negative", &log.replace("{0 85, 1 15}", "{0 110, 1 -10}")).1, 0);
    assert_eq!(judged("bank --initial 200", log).1, 1);
}

#[test]
fn a_long_fork_is_found() {
    let log = "0 :invoke :write [[:w x 1]]\n1 :invoke :write [[:w y 1]]\n2 :invoke :read [[:r x nil] [:r y nil]]\n\
               3 :invoke :read [[:r y nil] [:r x nil]]\n0 :ok :write [[:w x 1]]\n1 :ok :write [[:w y 1]]\n\
               2 :ok :read [[:r x 1] [:r y nil]]\n3 :ok :read [[:r y nil] [:r x 1]]";
    compare(
        "long-fork",
        log,
        ("[[:r y nil] [:r x 1]]", "[[:r y 1] [:r x nil]]"),
        "not snapshot isolated",
    );
}

#[test]
fn transactions_are_judged_by_weaker_promises_too() {
    let skew = "0 :invoke :txn [[:r x nil] [:append y 1]]\n1 :invoke :txn [[:r y nil] [:append x 1]]\n\
                0 :ok :txn [[:r x []] [:append y 1]]\n1 :ok :txn [[:r y []] [:append x 1]]\n\
                2 :invoke :txn [[:r x nil]]\n2 :ok :txn [[:r x [1]]]";
    let [serializable, snapshots, committed] =
        ["serializable", "snapshot-isolation", "read-committed"]
            .map(|guarantee| judged(&format!("list-append --consistency {guarantee}"), skew).1);
    assert_eq!([serializable, snapshots, committed], [1, 0, 0]);
    let snapshots = "list-append --consistency snapshot-isolation";
    let in_turn = "0 :invoke :txn [[:r x nil] [:append x 1]]\n0 :ok :txn [[:r x []] [:append x 1]]\n\
                   1 :invoke :txn [[:r x nil] [:append x 2]]\n1 :ok :txn [[:r x [1]] [:append x 2]]\n\
                   2 :invoke :txn [[:r x nil]]\n2 :ok :txn [[:r x [1 2]]]";
    let lost = "not snapshot isolated: lost update (G-single)";
    compare(snapshots, in_turn, ("[[:r x [1]] [:append", "[[:r x []] [:append"), lost);
    let committed = "list-append --consistency read-committed";
    let aborted = ("1 :ok :txn", "1 :fail :txn");
    compare(committed, skew, aborted, "not read committed: aborted read (G1a)");
}
