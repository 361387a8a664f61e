// Exercise 14: for each task, a case in which one clock succeeds and another fails.

use distsys::clock::happens_before::Event;
use distsys::clock::logical::stamp;
use distsys::clock::{Lamport, Vector};
use distsys::layer::names::{A, B};

// All times are in ms.
const HOUR: i64 = 3_600_000;
/// How far NTP steps the time of day during a time slice, and during a disk read.
const STEP_IN_SLICE: i64 = -80;
const STEP_IN_READ: i64 = 5_000;
/// How far A's time of day is behind B's.
const SKEW: i64 = 20_000;

/// The readings of a computer's two physical clocks.
struct Clocks {
    time_of_day: i64,
    monotonic: i64,
}

/// Reads the clocks at the true time `now`. Only the time of day is affected by `error`.
fn read(now: i64, booted: i64, error: i64) -> Clocks {
    Clocks { time_of_day: now + error, monotonic: now - booted }
}

/// Prints each clock's answer to a question whose correct answer is yes.
fn compare(question: &str, (best, succeeds): (&str, bool), (other, also): (&str, bool)) {
    let answer = |yes| if yes { "yes" } else { "no (wrong)" };
    println!("{question}\n    {best}: {}, {other}: {}", answer(succeeds), answer(also));
    assert!(succeeds, "the {best} clock should get this right");
}

fn scheduling_and_io() {
    // Each task starts when both clocks read 0.
    let end = read(100, 0, STEP_IN_SLICE);
    compare(
        "(a) A process has run for 100 ms. Is its time slice of 100 ms over?",
        ("monotonic", end.monotonic >= 100),
        ("time-of-day", end.time_of_day >= 100),
    );
    let end = read(30, 0, STEP_IN_READ);
    compare(
        "(b) A disk responds after 30 ms. Is that within the timeout of 1 s?",
        ("monotonic", end.monotonic < 1_000),
        ("time-of-day", end.time_of_day < 1_000),
    );
}

fn files() {
    let events = [
        Event { node: B, received: None }, // B writes the file and sends it to A
        Event { node: A, received: Some(0) }, // A receives the file
        Event { node: A, received: None }, // A overwrites it, 4 s after B's write
    ];
    let lamport = stamp(vec![Lamport::new(); 2], &events).expect("the run is possible");
    let (at_b, at_a) = (read(HOUR, 0, 0), read(HOUR + 4_000, 0, -SKEW));
    compare(
        "(c) A overwrites a file that B wrote. Is A's version newer?",
        ("Lamport", lamport[2] > lamport[0]),
        ("time-of-day", at_a.time_of_day > at_b.time_of_day),
    );
}

fn certificates() {
    let after_reboot = read(25 * HOUR, 23 * HOUR, -SKEW);
    compare(
        "(d) After 25 hours and a reboot, has a one-day certificate expired?",
        ("time-of-day", after_reboot.time_of_day > 24 * HOUR),
        ("monotonic", after_reboot.monotonic > 24 * HOUR),
    );
}

fn updates() {
    // A makes one update and B makes two, without any messages.
    let events = [A, B, B].map(|node| Event { node, received: None });
    let vector = stamp(vec![Vector::new(2); 2], &events).expect("the run is possible");
    let lamport = stamp(vec![Lamport::new(); 2], &events).expect("the run is possible");
    compare(
        "(e) A and B update a record concurrently. Is the conflict detected?",
        ("vector", vector[0].partial_cmp(&vector[2]).is_none()),
        // Lamport timestamps reveal concurrency only if they happen to be equal.
        ("Lamport", lamport[0] == lamport[2]),
    );
}

pub(crate) fn main() {
    scheduling_and_io();
    files();
    certificates();
    updates();
}
