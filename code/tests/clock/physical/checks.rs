//! NTP, explored exhaustively for a few ticks of time, with every combination of message delays.

use distsys::clock::sync::TimeEstimates;
use distsys::clock::{Estimate, Estimated, Ntp, difference};
use distsys::layer::Layer;
use distsys::node::names::{A, B};
use distsys::node::{MILLIS, Time};
use distsys::sim::What;
use distsys::sim::clock::LocalClock;
use model_checker::{Bound, Explorable, Explored, GlobalState, Packets};
use model_checks::explore_up_to;
use tests::golden;

const TICK: Time = 100 * MILLIS;

/// Returns a system in which A asks B for the time. A's clock is 200 ms behind true time, and B's
/// is 300 ms ahead.
fn asking<N: Explorable + Layer<Implements = TimeEstimates>>(client: N, server: N) -> Explored<N> {
    let clock = |ahead| LocalClock { offset: ahead * MILLIS as i64, ..LocalClock::default() };
    let mut system = Explored::new(vec![client, server]);
    system.packets = Packets::Reliable;
    system
        .ticking(4, TICK)
        .with_clock(A, clock(-200))
        .with_clock(B, clock(300))
        .always("half the delay", |all, now| worst_guess(all, now).is_none_or(|(off, _)| off <= 1))
        .sometimes("as wrong as it may be", |all, now| {
            worst_guess(all, now).is_some_and(|(off, delay)| off >= -1 && delay > 0)
        })
}

/// Returns the largest difference between an estimate's error and half its delay, in nanoseconds,
/// with that delay.
fn worst_guess<N>(all: &Explored<N>, now: &GlobalState<N>) -> Option<(i64, Time)>
where
    N: Explorable + Layer<Implements = TimeEstimates>,
{
    let estimates = now.seen.records.iter().filter_map(|it| match it.what {
        What::Deliver { indication: Estimated::Answer(estimate) } => Some((it.at, estimate)),
        _ => None,
    });
    let judged = estimates.map(|(at, Estimate { server, time, delay, skew })| {
        let [own, right] = [A, server].map(|node| all.clocks[node].read(at).earliest);
        let off = right.abs_diff(time).max(difference(right, own).abs_diff(skew));
        (off as i64 - delay as i64 / 2, delay)
    });
    judged.max()
}

#[test]
fn an_estimate_is_wrong_by_half_its_delay_at_most_however_long_each_way_is() {
    let server = || Ntp::new(vec![], 1).with_work(TICK);
    let size = |samples| explore_up_to(Bound::Time, asking(Ntp::new(vec![B], samples), server()));
    golden::pin([size(1), size(2)], [75, 2_101]);
}

#[test]
fn recorded_the_check_rejects_an_estimate_that_leaves_out_the_way_back_or_counts_all_of_the_delay()
{
    use zoo::broken::{ntp_no_delay, ntp_whole_delay};
    let no_delay = asking(
        ntp_no_delay::Ntp::new(vec![B], 1),
        ntp_no_delay::Ntp::new(vec![], 1).with_work(TICK),
    );
    let whole = asking(
        ntp_whole_delay::Ntp::new(vec![B], 1),
        ntp_whole_delay::Ntp::new(vec![], 1).with_work(TICK),
    );
    let lengths = [
        no_delay.shortest("half the delay").map(|run| run.len()),
        whole.shortest("half the delay").map(|run| run.len()),
    ];
    assert_eq!(lengths, [Some(5), Some(5)]);
}
