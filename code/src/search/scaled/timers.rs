//! Runs whose outages, delays and requests follow the timers that the nodes set.

use super::draft::Draft;
use super::probe::{MOMENT, Packet, Probe, Timer, by_kind};
use contract::layer::{MILLIS, NodeId, SECONDS, Time};
use scenarios::Run;
use simulator::Fault::{Pause, Resume};

/// The least time that a run skips. Code that compares readings of its clock sets no timer that would tell how long it waits.
const LEAP: Time = 3_660 * SECONDS;
pub(super) const ROUND_TRIP: Time = 40 * MILLIS;
/// The greatest number of packets that are held up together.
const MOST_HELD: usize = 30;

/// Lets one or two timers each meet a request, late packets, or both.
pub(super) fn deadlines(mut draft: Draft) -> Result<Run, String> {
    let mut since = 0;
    for _ in 0..=draft.rng.below(2) {
        let probe = draft.probe(draft.end() + MOMENT)?;
        let is_in_time = |timer: &Timer| (since..=probe.last_work).contains(&timer.set);
        let timers = probe.timers.iter().copied().filter(is_in_time);
        let kinds = by_kind(timers, Timer::magnitude);
        // The generator meets the short timers too, so the greater of two draws counts.
        let kind = draft.rng.index(kinds.len()).max(draft.rng.index(kinds.len()));
        let Some(timer) = kinds.get(kind).and_then(|all| draft.rng.pick(all)) else { break };
        let moment = around(&mut draft, timer);
        let (holds, asks) = [(true, false), (false, true), (true, true)][draft.rng.index(3)];
        if holds {
            hold_packets(&mut draft, &probe, timer, moment);
        }
        let next = draft.breaks().into_iter().find(|&it| draft.time_before(it) >= timer.set);
        if let Some(next) = next.filter(|_| asks) {
            let moment = if holds { around(&mut draft, timer) } else { moment };
            draft.postpone(next, moment);
        }
        if draft.allowed.pauses && !probe.can_wait(timer.length()) {
            skip(&mut draft, (timer.set + MOMENT / 2, timer.due - MOMENT / 2));
        }
        since = timer.due;
    }
    Ok(draft.run)
}

/// Draws a time just before a timer is due, just after that, while the packets that it causes are in flight, or up to its
/// length later.
fn around(draft: &mut Draft, timer: Timer) -> Time {
    match draft.rng.below(4) {
        0 => timer.due - 1,
        1 => timer.due + 1,
        2 => timer.due + draft.rng.below(ROUND_TRIP),
        _ => timer.due + draft.rng.below(timer.length()),
    }
}

/// Holds up what the node of a timer would receive while the timer runs: all of it, or all from one sender.
fn hold_packets(draft: &mut Draft, probe: &Probe, timer: Timer, until: Time) {
    let meanwhile = |packet: &&Packet| {
        packet.id.to == timer.node && packet.arrived.is_some_and(|at| at > timer.set && at < until)
    };
    let packets: Vec<_> = probe.packets.iter().filter(meanwhile).take(MOST_HELD).copied().collect();
    let sender = draft.rng.pick(&packets).filter(|_| draft.rng.one_in(2)).map(|it| it.id.from);
    for packet in packets.iter().filter(|it| sender.is_none_or(|sender| it.id.from == sender)) {
        draft.deliver(packet.id, packet.sent, &[until]);
    }
}

/// Pauses all nodes. Their clocks and timers go on, so the time passes at no cost.
pub(super) fn skip(draft: &mut Draft, span: (Time, Time)) {
    for node in draft.nodes.clone() {
        draft.pause(node, span);
    }
}

/// Lets every timer expire from this time on, and also those that the nodes then set. Returns when the nodes have settled.
pub(super) fn outlast_timers(draft: &mut Draft, probe: &Probe, mut now: Time) -> Time {
    let leap = (probe.longest_timer() + SECONDS).max(LEAP);
    for _ in 0..2 {
        skip(draft, (now, now + leap));
        now += leap + probe.settling_time();
    }
    now
}

/// Keeps a node away during some requests, and until every timer has expired. The other requests come when it is back.
pub(super) fn absence(mut draft: Draft) -> Result<Run, String> {
    let settling = draft.probe(draft.end() + MOMENT)?.settling_time();
    let (node, breaks) = (draft.any_node(), draft.breaks());
    let [first, last] = [(); 2].map(|()| breaks[draft.rng.index(breaks.len())]);
    // The last requests would cover up what the absence has done to those before them.
    let last = if draft.rng.one_in(2) { draft.requests.len() } else { first.max(last) };
    let mut start = 0;
    if first < last {
        start = draft.time_before(first) + settling;
        draft.postpone(first, start + MILLIS);
    }
    let settled = draft.time_before(last).max(start) + settling;
    // Some timers are set only while a node is away, so the absence is played before its end is known.
    let open_ended = draft.run.clone();
    if draft.allowed.cuts {
        draft.cut_off(node, (start, settled));
    }
    let probe = draft.probe(settled)?;
    draft.run = open_ended;
    let end = outlast_timers(&mut draft, &probe, settled);
    let is_down = draft.rng.one_in(3) && draft.restart(node, (start + 1, end));
    if !is_down && draft.allowed.cuts {
        draft.cut_off(node, (start, end));
    } else if !is_down {
        stay_paused(&mut draft, node, (start + 1, end));
    }
    let rest = draft.rng.below(2) * 3 * settling;
    draft.postpone(last, end + MILLIS + rest);
    if draft.allowed.cuts && !draft.rng.one_in(4) {
        interrupt_return(&mut draft, node, (end, end + settling))?;
    }
    Ok(draft.run)
}

/// Replaces the pauses of a node by a single one.
fn stay_paused(draft: &mut Draft, node: NodeId, span: (Time, Time)) {
    let faults = draft.run.script.faults.get_or_insert_default();
    faults.retain(|(_, fault)| ![Pause(node), Resume(node)].contains(fault));
    draft.pause(node, span);
}

/// Holds up a packet of a kind that a node gets only after an absence, because no other run can delay these. Its sender
/// is cut off, and it arrives just after the others have made the node store something.
fn interrupt_return(
    draft: &mut Draft,
    node: NodeId,
    (from, to): (Time, Time),
) -> Result<(), String> {
    let probe = draft.probe(to)?;
    let arrived = probe.packets.iter().copied().filter(|packet| packet.arrived.is_some());
    let kinds = by_kind(arrived, |packet| packet.shape).into_iter().map(|packets| packets[0]);
    let mut new: Vec<_> = kinds.filter(|first| first.sent >= from && first.id.to == node).collect();
    // The later a kind comes in the exchange by which the node catches up, the rarer it is.
    new.sort_by_key(|packet| packet.sent);
    let place = draft.rng.index(new.len()).max(draft.rng.index(new.len()));
    let Some(&Packet { id, sent, .. }) = new.get(place) else { return Ok(()) };
    let end = sent + 2 * probe.settling_time();
    draft.deliver(id, sent, &[end]);
    draft.cut_off(id.from, (sent + 1, end));
    let mut news = draft.probe(end)?.news.into_iter();
    if let Some((at, _)) = news.find(|(at, other)| other.to == node && *at > sent + ROUND_TRIP) {
        draft.deliver(id, sent, &[at + 1]);
    }
    Ok(())
}
