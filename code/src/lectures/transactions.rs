//! Spanner, section 8.2: timestamps that agree with real time.

use super::{CourseRun, Played};
use algorithms::clock::ReadClock;
use algorithms::link::Retransmit;
use algorithms::spanner::true_time::Intervals;
use algorithms::spanner::{CommitWait, TrueTime};
use contract::layer::{Layer, MICROS, MILLIS, NodeId, SECONDS, Time};
use contract::node::Reading;
use contract::node::names::{A, B};
use contract::service::{Invoke, OpId, Transactions, Tx};
use figures::Plot;
use figures::plot::Axis;
use scenarios::transactions::style;
use simulator::clock::{EPOCH, LocalClock};
use simulator::{Delay, Network, TraceOf, What, WorldOf};

pub(super) const RUNS: &[CourseRun] = &[
    CourseRun {
        id: "R8.5",
        title: "a causal dependency via a user",
        caption: "The user starts T2 after seeing the result of T1, but passes on no timestamp. T2 gets the smaller one.",
        play: crate::via_a_user::play,
    },
    CourseRun {
        id: "R8.6",
        title: "commit wait",
        caption: "T1 waits (amber) until true time has passed its timestamp (dashed). Any transaction that starts afterwards, such as T2, gets a greater timestamp.",
        play: || Played::new(waits().text(), style()),
    },
    CourseRun {
        id: "R8.7",
        title: "how a clock's uncertainty grows",
        caption: "The uncertainty, or error bound, grows by the assumed drift of 200 ppm, and drops at each synchronisation. This clock drifts by only 60 ppm, so its actual error stays below the bound.",
        play: || {
            let trace = sawtooth();
            let picture = Some(uncertainty(&trace).inline("R8.7-plot"));
            Played { trace: trace.text(), style: style(), picture }
        },
    },
];

/// Plays two writes at two nodes with these clocks, each at its time in milliseconds.
fn two_writes([a, b]: [LocalClock; 2], times: [u64; 2]) -> TraceOf<Transactions> {
    let node = CommitWait::new(2).over(Retransmit::new(2));
    let mut world = WorldOf::new(0, vec![node; 2]).with_network(Network::calm());
    world.set_clock(A, a);
    world.set_clock(B, b);
    for (client, (at, node, key)) in (0..).zip([(times[0], A, 'x'), (times[1], B, 'y')]) {
        let writes = [(key, u64::from(client) + 1)].into();
        let call = Tx::Update { reads: [].into(), writes };
        let op = OpId { client, number: 0 };
        world.request_at(at * MILLIS, node, Invoke { op, call });
    }
    let _ended = world.run_until(SECONDS);
    world.trace()
}

/// Returns a clock that is `ahead` milliseconds fast and assumes an error of at most `uncertainty`
/// milliseconds.
const fn clock(ahead: i64, uncertainty: Time) -> LocalClock {
    let offset = ahead * MILLIS as i64;
    LocalClock { offset, drift_ppm: 0, uncertainty: uncertainty * MILLIS }
}

/// Plays the writes of R8.5 with time-of-day clocks, of which B's is 6 ms behind.
pub fn through_a_person() -> TraceOf<Transactions> {
    two_writes([clock(0, 0), clock(-6, 0)], [10, 14])
}

/// Clocks of the nodes in R8.6.
const WAITING: [LocalClock; 2] = [clock(2, 4), clock(-3, 3)];

/// Plays R8.6.
pub fn waits() -> TraceOf<Transactions> {
    two_writes(WAITING, [10, 24])
}

/// Start of the drawing of R8.7, half-way between two replies of the time server.
const BEGIN: Time = 15 * SECONDS;

/// Plays R8.7. A synchronises its clock with B, and reads it at intervals.
pub fn sawtooth() -> TraceOf<Intervals> {
    let network = Network { delay: Delay::Fixed(500 * MICROS), ..Network::calm() };
    let nodes = vec![TrueTime::new(Some(B)), TrueTime::new(None)];
    let mut world = WorldOf::new(0, nodes).with_network(network);
    world.set_clock(A, LocalClock { offset: 0, drift_ppm: 60, uncertainty: 0 });
    world.set_clock(B, LocalClock { offset: 0, drift_ppm: 0, uncertainty: 500 * MICROS });
    for second in (15..=105).step_by(5) {
        // When a reply arrives, read the clock just before and just after.
        let at = second * SECONDS;
        let times =
            if second % 30 == 0 { vec![at - 10 * MILLIS, at + 5 * MILLIS] } else { vec![at] };
        for at in times {
            world.request_at(at, A, ReadClock);
        }
    }
    let _ended = world.run_until(105 * SECONDS + 1);
    world.trace()
}

/// Plots half the width of the interval, and the actual error of its middle.
pub fn uncertainty(trace: &TraceOf<Intervals>) -> Plot {
    let (mut told, mut error) = (Vec::new(), Vec::new());
    for record in trace.records.iter().filter(|it| it.node == NodeId(0)) {
        if let What::Deliver { indication: Reading { earliest, latest, .. } } = record.what {
            let tenths = ((record.at - BEGIN) / (SECONDS / 10)) as i64;
            let middle = Time::midpoint(earliest, latest);
            told.push((tenths, hundredths((latest - earliest) / 2)));
            error.push((tenths, hundredths(middle.abs_diff(EPOCH + record.at))));
        }
    }
    let x = Axis::new("time (s)").with_decimals(1).at_least(0, 900);
    let y = Axis::new("milliseconds").with_decimals(2).at_least(0, 800);
    Plot::new("Clock uncertainty over time", x, y).line("bound", told).line("actual error", error)
}

/// Returns a time in hundredths of a millisecond, rounded.
fn hundredths(time: Time) -> i64 {
    ((time + 5 * MICROS) / (10 * MICROS)) as i64
}
