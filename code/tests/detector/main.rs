//! Failure detectors: perfect in a synchronous system, eventually perfect in a partially
//! synchronous one.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on has failed")]

mod ping;

use distsys::detector::Heartbeats;
use distsys::detector::heartbeat::Heartbeat;
use distsys::draw::annotations::{Annotations, Events};
use distsys::layer::names::{A, B};
use distsys::layer::{Layer, MILLIS, SECONDS, Time};
use distsys::link::Direct;
use distsys::scenarios::detectors::{BOUND, PERIOD, style};
use distsys::service::{FailureDetector, Suspicion};
use distsys::sim::{
    Delay, Fate, Fault, Network, Node, PacketId, Script, Synchrony, Trace, What, World,
};
use distsys::spec::failure_detector;
use distsys::stack::Stack;
use model_checker::{Bound, Explored, GlobalState, Packets};
use model_checks::{findings, search};
use tests::golden;

type Detector = Stack<Heartbeats, Direct<Heartbeat>>;

fn detector(n: u32, timeout: Time) -> Detector {
    Heartbeats::new(n, PERIOD, timeout).over(Direct::new())
}

/// Runs two nodes on a calm network with these faults until the given time.
fn two(timeout: Time, faults: Vec<(Time, Fault)>, until: Time) -> Trace<Detector> {
    let script = Script { faults: Some(faults), ..Script::calm() };
    let mut world = World::new(0, vec![detector(2, timeout); 2]).with_script(script);
    world.run_until(until).unwrap();
    world.trace()
}

/// Returns the indications of A with their times in milliseconds.
fn said(trace: &Trace<Detector>) -> Vec<(u64, Suspicion)> {
    let said = trace.records.iter().filter(|record| record.node == A);
    said.filter_map(|record| match record.what {
        What::Deliver { indication } => Some((record.at / MILLIS, indication)),
        _ => None,
    })
    .collect()
}

/// Keeps only B's heartbeats and A's reactions to them.
fn watching_b(run: &Events) -> Annotations {
    Annotations::new().omit(&run.at(A).sends()).omit(&run.timeouts())
}

/// Spans the time between two of A's events, and names its length.
fn silence(marks: Annotations, from: &Events, to: &Events) -> Annotations {
    let millis = (to.time().unwrap() - from.time().unwrap()) / MILLIS;
    marks.wait(from, to, &format!("silence: {millis} ms"))
}

// Scripts, with one situation each. The page shows the golden files.

#[test]
fn failure_detector_suspects_a_node_that_has_crashed() {
    let trace = two(1_600 * MILLIS, vec![(1_500 * MILLIS, Fault::Crash(B))], 3_300 * MILLIS);
    // B's last heartbeat arrived at 1010 ms.
    assert_eq!(said(&trace), [(2_610, Suspicion::Suspect(B))]);
    assert_eq!(failure_detector::strong_accuracy(&trace), Ok(()));
    assert_eq!(failure_detector::strong_completeness(&trace), Ok(()));
    let caption = "B sends heartbeats until it crashes. A suspects B once the silence has lasted \
                   as long as its timeout.";
    let trace = trace.text();
    let run = Events::of(&trace);
    let marks = silence(watching_b(&run), &run.at(A).receipts().last(), &run.deliveries());
    golden::check_figure("detector-crash", caption, &trace, &style(), &marks);
}

#[test]
fn failure_detector_takes_a_false_suspicion_back_and_waits_longer_from_then_on() {
    let pauses = vec![
        (500 * MILLIS, Fault::Pause(B)),
        (1_500 * MILLIS, Fault::Resume(B)),
        (2_000 * MILLIS, Fault::Pause(B)),
        (3_000 * MILLIS, Fault::Resume(B)),
    ];
    let trace = two(1_200 * MILLIS, pauses, 3_100 * MILLIS);
    // B is silent for 1500 ms twice. The second time, A already waits for 1700 ms.
    let heard = trace.records.iter().filter(|record| record.node == A);
    let heard = heard.filter(|record| matches!(record.what, What::Receive { .. }));
    golden::pin(heard.map(|record| record.at / MILLIS).collect::<Vec<_>>(), [10, 1_510, 3_010]);
    let expected = [(1_210, Suspicion::Suspect(B)), (1_510, Suspicion::Restore(B))];
    assert_eq!(said(&trace)[..2], expected);
    golden::pin(said(&trace), expected);
    assert!(failure_detector::strong_accuracy(&trace).is_err());
    let caption = "B pauses twice. The first silence causes a false suspicion, so A increases its \
                   timeout, and tolerates the second.";
    let trace = trace.text();
    let run = Events::of(&trace);
    let (heard, suspicion) = (run.at(A).receipts(), run.at(A).deliveries().nth(0));
    let first = silence(watching_b(&run), &heard.nth(0), &suspicion);
    let marks = silence(first, &heard.nth(1), &heard.nth(2)).wrong(&suspicion);
    golden::check_figure("detector-false-suspicion", caption, &trace, &style(), &marks);
}

/// Returns the number of false suspicions in each half minute of a two-minute run in which packets
/// take up to a second.
fn false_suspicions<N: Node<Implements = FailureDetector>>(node: N, seed: u64) -> [usize; 4] {
    let mut world = World::new(seed, vec![node; 2]);
    world.network = Network { delay: Delay::Uniform(MILLIS, SECONDS), ..Network::reliable() };
    world.run_until(120 * SECONDS - 1).unwrap();
    let mut quarters = [0; 4];
    for record in &world.trace().records {
        if let What::Deliver { indication: Suspicion::Suspect(_) } = record.what {
            quarters[(record.at / (30 * SECONDS)) as usize] += 1;
        }
    }
    quarters
}

/// Returns the false suspicions of 100 runs in each half minute, and a row of the table. Panics if
/// one run has more than `most`.
fn row<N: Node<Implements = FailureDetector>>(
    name: &str,
    node: &N,
    most: usize,
) -> ([usize; 4], String) {
    let mut sums = [0; 4];
    for seed in 0..100 {
        let counts = false_suspicions(node.clone(), seed);
        assert!(
            counts.iter().sum::<usize>() <= most,
            "{name}: {counts:?} in the run of seed {seed}"
        );
        sums.iter_mut().zip(counts).for_each(|(sum, count)| *sum += count);
    }
    let [a, b, c, d] = sums;
    (sums, format!("| {name} | {a} | {b} | {c} | {d} |\n"))
}

#[test]
fn false_suspicions_become_rare() {
    let (counts, _) = row("grows", &detector(2, 900 * MILLIS), 240);
    assert!(counts[3] < counts[0] / 5, "{counts:?}");
}

#[test]
fn recorded_a_timeout_that_grows_ends_false_suspicions() {
    let timeout = 900 * MILLIS;
    let fixed = zoo::broken::detector_fixed_timeout::Heartbeats::new(2, PERIOD, timeout);
    let (fixed, fixed_row) = row("stays at 900 ms", &fixed.over(Direct::new()), 240);
    // From 900 to 2400 ms are three steps, and no silence is longer than 2000 ms.
    let (grows, grows_row) = row("grows by 500 ms", &detector(2, timeout), 2 * 3);
    assert!(fixed[3] > 1_000 && grows[0] > 100, "{fixed:?} {grows:?}");
    assert!(grows[3] < grows[0] / 5);
    golden::check(
        "detector-false-suspicions.md",
        &format!(
            "| timeout | 0 to 30 s | 30 to 60 s | 60 to 90 s | 90 to 120 s |\n| --- | --- | --- | --- | --- |\n{fixed_row}{grows_row}"
        ),
    );
}

#[test]
fn the_longest_silence_of_a_correct_node_can_be_reached_and_not_exceeded() {
    // B's timer is late by one bound, B pauses for one bound, and the packet takes one bound.
    let silence = |timeout| {
        let script = Script {
            faults: Some(vec![
                (500 * MILLIS, Fault::Slow(B, BOUND)),
                (1_100 * MILLIS, Fault::Slow(B, 0)),
                (2_200 * MILLIS - 1, Fault::Pause(B)),
                (2_400 * MILLIS - 1, Fault::Resume(B)),
            ]),
            fates: [(heartbeat(2), Fate::After(vec![0])), (heartbeat(3), Fate::After(vec![BOUND]))]
                .into(),
            ..Script::calm()
        };
        let mut world = World::new(0, vec![detector(2, timeout); 2]).with_script(script);
        world.synchrony = Synchrony::Synchronous { bound: BOUND };
        world.run_until(3 * SECONDS).unwrap();
        said(&world.trace())
    };
    let longest = Heartbeats::longest_silence(PERIOD, BOUND);
    assert_eq!(silence(longest), []);
    // This run is a nanosecond short of the longest silence, because a timer is late only if the
    // node is up when it is due.
    let suspected = [(2_599, Suspicion::Suspect(B)), (2_599, Suspicion::Restore(B))];
    golden::pin(silence(longest - 2), suspected);
}

/// A heartbeat from B to A.
fn heartbeat(ordinal: u64) -> PacketId {
    PacketId { from: B, to: A, ordinal, copy: 0 }
}

// Checks: every run of a small system.

/// Returns whether such an event has happened.
fn seen(now: &GlobalState<Detector>, what: fn(&What<Detector>) -> bool) -> bool {
    now.seen.records.iter().any(|record| what(&record.what))
}

/// Returns a system of two nodes in which B may crash and five timers may fire.
fn small() -> Explored<Detector> {
    let mut system = Explored::new(vec![detector(2, PERIOD); 2])
        .always("turns", |_, now| failure_detector::turns(&now.seen).is_ok())
        .always("accuracy", |_, now| failure_detector::strong_accuracy(&now.seen).is_ok())
        .sometimes("restored", |_, now| {
            seen(now, |what| matches!(what, What::Deliver { indication: Suspicion::Restore(_) }))
        })
        .sometimes("crash suspected", |_, now| {
            seen(now, |what| matches!(what, What::Crash { .. }))
                && failure_detector::strong_completeness(&now.seen).is_ok()
        })
        .crashing(B, 1);
    system.recovery = false;
    system.timeouts = Some(5);
    system.packets = Packets::Reliable;
    system
}

#[test]
fn suspicion_and_restoration_take_turns_in_every_run_and_no_clock_means_no_accuracy() {
    let report = search(small());
    golden::pin(&report.cut, &[Bound::Timeouts]);
    assert_eq!(findings(&report), ["accuracy", "crash suspected", "restored"]);
    golden::pin(report.situations, 4_400);
    // Without timing assumptions, a timer can fire at any time, so one timer is enough for a false
    // suspicion.
    let shortest = small().shortest("accuracy").unwrap();
    assert_eq!(shortest.len(), 1, "{shortest:?}");
    small().replay(&shortest).unwrap();
}

#[test]
fn false_suspicions_end_however_long_the_recurring_silences_are() {
    for periods in [3, 30, 100] {
        let node = Heartbeats::new(2, PERIOD, 2 * PERIOD).over(Direct::new());
        let (mut world, silence) = (World::new(0, vec![node; 2]).untraced(), periods * PERIOD);
        let is_suspected = |_| {
            let (start, before) = (world.now(), world.delivered());
            world.fault_at(start, Fault::Cut(vec![B], vec![A]));
            world.fault_at(start + silence, Fault::Heal(vec![B], vec![A]));
            world.run_until(start + silence + 3 * PERIOD).unwrap();
            world.delivered() > before
        };
        assert!(!(0..20 * periods).all(is_suspected), "silences of {periods} periods");
    }
}
