//! Physical clocks, chapter 3.

use super::{CourseRun, Played, arrivals};
use algorithms::clock::Ntp;
use algorithms::clock::sync::TimeEstimates;
use contract::node::names::{A, B};
use contract::node::{MILLIS, SECONDS, Time};
use figures::clock_label;
use figures::{Show, Style};
use simulator::clock::LocalClock;
use simulator::{Fate, Script, TraceOf, WorldOf};

pub(super) const RUNS: &[CourseRun] = &[CourseRun {
    id: "R3.1",
    title: "an exchange with a time server",
    caption: "The client waits 15 ms, of which 5 ms are spent at the server, so δ is 10 ms. It \
              estimates that the server's clock reads t3 + δ/2 when its own reads t4, so it is \
              θ = 40 ms behind. The clock readings are in seconds.",
    play: exchange,
}];

fn exchange() -> Played {
    let trace = ntp_exchange(5 * MILLIS, 5 * MILLIS).text();
    Played::new(trace, exchange_style())
}

/// Time of day at which the exchange begins: 9:50:17.
const BEGINS: Time = (9 * 3_600 + 50 * 60 + 17) * SECONDS;
/// Time by which the client's clock is behind the server's.
pub const BEHIND: Time = 40 * MILLIS;
/// Time that the server takes to reply.
pub const WORK: Time = 5 * MILLIS;

/// A client asks a server for the time. The request takes the time `there`, and the response takes
/// the time `back`.
pub fn ntp_exchange(there: Time, back: Time) -> TraceOf<TimeEstimates> {
    let client = Ntp::new(vec![B], 1);
    let server = Ntp::new(vec![], 1).with_work(WORK);
    let clock = |behind: Time| LocalClock {
        offset: BEGINS as i64 - behind as i64,
        ..LocalClock::default()
    };
    let mut world = WorldOf::new(0, vec![client, server]).with_script(ways(there, back));
    world.set_clock(A, clock(BEHIND));
    world.set_clock(B, clock(0));
    // Cannot fail, because the run is fully scripted.
    let _ = world.run_until(there + WORK + back + MILLIS);
    world.trace()
}

/// Returns the arrival times of the two messages.
fn ways(there: Time, back: Time) -> Script {
    let mut script = arrivals(&[(A, B, 1, None), (B, A, 1, None)]);
    let times = [there, there + WORK + back];
    for (fate, at) in script.fates.values_mut().zip(times) {
        *fate = Fate::At(vec![at]);
    }
    script
}

/// Options for drawing an exchange, with its four timestamps, delta and theta.
pub fn exchange_style() -> Style {
    Style {
        names: ["client", "server"].map(String::from).to_vec(),
        label: clock_label,
        width: 60,
        show: Show { timers: false, stores: false, choices: false, facts: false },
        ..Style::default()
    }
}
