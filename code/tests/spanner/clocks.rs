//! Clocks: the growth of their uncertainty, every combination of errors on a grid, and a clock
//! whose error exceeds its bound.

use distsys::clock::ReadClock;
use distsys::draw::figure;
use distsys::layer::names::{A, B};
use distsys::layer::{Layer, MICROS, MILLIS, SECONDS, Time};
use distsys::link::Retransmit;
use distsys::scenarios::{Run, Scenario, transactions};
use distsys::service::{Invoke, OpId, Tx};
use distsys::sim::clock::{EPOCH, LocalClock};
use distsys::sim::{Delay, Fault, Network, Script, What, World};
use distsys::spanner::{CommitWait, TrueTime, true_time};
use distsys::spec::transactions::{
    external_consistency, in_timestamp_order, interval_holds_true_time, stamped_while_open,
};
use tests::golden;
use tests::strict::{Strict, smallest};

/// Writes x at A, and y at B `apart` microseconds after the start of the first write. Returns
/// whether each of three properties holds.
fn two_updates(offsets: [i64; 2], uncertainty: Time, apart: Time) -> [bool; 3] {
    let node = CommitWait::new(2).over(Retransmit::new(2));
    let mut world = World::new(0, vec![node; 2]).with_network(Network::calm());
    for (node, offset) in [A, B].into_iter().zip(offsets) {
        world.set_clock(node, LocalClock { offset: offset * 1_000, drift_ppm: 0, uncertainty });
    }
    for (client, (at, node, key)) in
        (0..).zip([(MILLIS, A, 'x'), (MILLIS + apart * MICROS, B, 'y')])
    {
        let call = Tx::Update { reads: [key].into(), writes: [(key, 1)].into() };
        let op = OpId { client, number: 0 };
        world.request_at(at, node, Invoke { op, call });
    }
    world.run().unwrap();
    let trace = world.trace();
    [
        external_consistency(&trace).is_ok(),
        stamped_while_open(&trace).is_ok(),
        in_timestamp_order(&trace).is_ok(),
    ]
}

#[test]
fn whatever_two_clocks_say_within_their_bounds_timestamps_follow_true_time() {
    let (mut tried, mut wrong) = ([0, 0], [0, 0]);
    for a in (-5_000..=5_000_i64).step_by(500) {
        for b in (-5_000..=5_000_i64).step_by(500) {
            for apart in (0..=20_000).step_by(500) {
                let within = a.abs() <= 4_000 && b.abs() <= 4_000;
                let kept = two_updates([a, b], 4 * MILLIS, apart);
                tried[usize::from(within)] += 1;
                wrong[usize::from(within)] += u32::from(!kept[0]);
                assert!(!within || kept == [true; 3], "{a} {b} {apart}");
            }
        }
    }
    assert_eq!(tried, [6_232, 11_849]);
    // A clock whose error exceeds its bound by half a millisecond or a millisecond does harm only
    // if the error of the other clock is at the opposite end.
    golden::pin(wrong, [20, 0]);
}

#[test]
fn recorded_a_clock_outside_its_bound_is_found_out_and_drawn() {
    let scenario = scenario();
    let beyond = |seed| {
        let clock = |node, offset| {
            (0, Fault::Clock(node, LocalClock { offset, drift_ppm: 0, uncertainty: 4 * MILLIS }))
        };
        let off = (seed as i64 % 40 + 1) * 1_000_000;
        let clocks = vec![clock(A, off), clock(B, 0)];
        let script = Script { faults: Some(clocks), ..Script::calm() };
        Run::new(&scenario, seed).with("nodes", 2).with("snapshots", 0).with_script(script)
    };
    let broken = "transactions::external_consistency";
    let breaks = |seed: &u64| beyond(*seed).strictly_broken(&scenario).unwrap().contains(&broken);
    let seed = (0..40).find(breaks).unwrap();
    let run = beyond(seed);
    let report = run.strict_report(&scenario).unwrap();
    assert!(!report.promised, "a clock outside its bound is outside the model");
    let (_, report) = smallest(&scenario, &run, broken).unwrap();
    let violation = report.breaks(broken).unwrap();
    let caption = format!(
        "A's clock is {} ms ahead, although A believes that it is at most 4 ms off. {}.",
        seed + 1,
        capitalised(&violation.explanation)
    );
    let commits = ["commit at t = 14, read x = none", "commit at t = 10, read y = none"];
    let style = figure::marking(&report.trace, &scenario.style, &commits);
    assert_eq!(style.marked.len(), 2);
    golden::check(
        "commit-wait-clock-outside.html",
        &figure("commit-wait-clock-outside", &caption, &report.trace, &style),
    );
}

fn scenario() -> Scenario {
    transactions::scenarios().into_iter().find(|it| it.name == "commit-wait").unwrap()
}

/// The interval contains true time as long as the quartz drifts no more than assumed, even if
/// packets are lost.
#[test]
fn true_time_is_in_the_interval_and_the_interval_of_a_bad_quartz_misses_it() {
    let run = |seed, drift_ppm, network| {
        let node = |server| TrueTime::new(server);
        let mut world = World::new(seed, vec![node(Some(B)), node(None)]).with_network(network);
        world.set_clock(A, LocalClock { offset: 0, drift_ppm, uncertainty: 0 });
        world.set_clock(B, LocalClock { offset: 300_000, drift_ppm: 0, uncertainty: 500_000 });
        for second in 0..200 {
            world.request_at(second * SECONDS + MILLIS, A, ReadClock);
        }
        world.run_until(200 * SECONDS).unwrap();
        let trace = world.trace();
        (interval_holds_true_time(&trace), trace)
    };
    for seed in 0..20 {
        for drift_ppm in [-200, -60, 0, 60, 200] {
            assert_eq!(run(seed, drift_ppm, Network::fair_loss()).0, Ok(()), "{seed} {drift_ppm}");
        }
    }
    let (verdict, _) = run(0, 1_000, Network::calm());
    assert!(verdict.is_err(), "a quartz worse than assumed gets outside");
}

#[test]
fn the_interval_of_the_slowest_quartz_holds_after_a_month_without_a_server() {
    let mut world = World::new(0, vec![TrueTime::new(Some(B)), TrueTime::new(None)]);
    let clock = LocalClock { offset: 0, drift_ppm: -200, uncertainty: 0 };
    world.set_clock(A, clock);
    world.run_until(SECONDS).unwrap();
    let month = 30 * 24 * 3_600 * SECONDS;
    let told = world.node(A).unwrap().now(clock.read(month).monotonic);
    assert!((told.earliest..=told.latest).contains(&(EPOCH + month)), "{told:?}");
}

#[test]
fn a_time_server_reads_its_own_reference_clock() {
    let mut world = World::new(0, vec![TrueTime::new(None)]);
    world.request_at(SECONDS, A, ReadClock);
    world.run().unwrap();
    let right = What::Deliver { indication: LocalClock::default().read(SECONDS) };
    assert_eq!(world.trace().records.last().unwrap().what, right);
}

fn capitalised(text: &str) -> String {
    text.replacen("a transaction", "A transaction", 1)
}

#[test]
fn true_time_is_in_the_interval_with_all_extremes_of_drift_offset_and_delay() {
    for corner in 0..16 {
        let [is_fast, is_ahead, asks_slowly, answers_slowly] =
            [0, 1, 2, 3].map(|bit| corner >> bit & 1 == 1);
        let sign = |is_positive| if is_positive { 1 } else { -1 };
        let mut world = World::new(0, vec![TrueTime::new(Some(B)), TrueTime::new(None)]);
        let drift_ppm = sign(is_fast) * true_time::DRIFT_PPM as i32;
        world.set_clock(A, LocalClock { drift_ppm, ..LocalClock::default() });
        let offset = i64::from(sign(is_ahead)) * MILLIS as i64;
        world.set_clock(B, LocalClock { offset, drift_ppm: 0, uncertainty: MILLIS });
        for (link, is_slow) in [((A, B), asks_slowly), ((B, A), answers_slowly)] {
            let delay = Delay::Fixed(if is_slow { 40 * SECONDS } else { MICROS });
            world.links_apart.insert(link, Network { delay, ..Network::calm() });
        }
        world.fault_at(100 * SECONDS, Fault::Crash(A));
        world.fault_at(105 * SECONDS, Fault::Recover(A));
        for second in 0..250 {
            world.request_at(second * SECONDS, A, ReadClock);
        }
        world.run_until(250 * SECONDS).unwrap();
        assert_eq!(interval_holds_true_time(&world.trace()), Ok(()), "corner {corner}");
    }
}
