//! Runs in which a node's own timer expires at an awkward moment: during an operation, or long after its cause.

use super::draft::Draft;
use super::probe::{Cause, MOMENT, Packet, Probe, Timer, by_kind};
use super::timers::{ROUND_TRIP, skip};
use contract::layer::{MILLIS, NodeId, Time};
use scenarios::Run;
use simulator::{EventId, Fault};

/// An operation that takes longer than this has to wait for timers, and is not interrupted that late.
const LONGEST_OPERATION: Time = 200 * MILLIS;
/// The packets of an operation take this long each, so that they keep their times when it is postponed.
const HOP: Time = 10 * MILLIS;

/// Postpones an operation, so that a timer which it has not caused expires in the phase with this number.
pub(super) fn phases(mut draft: Draft, phase: u64) -> Result<Run, String> {
    draft.fix_delay(HOP);
    let breaks = draft.breaks();
    let place = draft.rng.index(breaks.len());
    let (first, end) = (place.checked_sub(1).map_or(0, |before| breaks[before]), breaks[place]);
    let Some(start) = draft.requests.get(first).map(|request| request.at) else {
        return Ok(draft.run);
    };
    // The next operation would cover up some of the harm, and the later ones add nothing.
    draft.keep_requests(end + phase as usize % 2);
    let finish = draft.time_before(end) + LONGEST_OPERATION;
    let probe = draft.probe(finish)?;
    let is_pending = |it: &Timer| it.cause == Cause::Own && it.set <= finish && it.due > finish;
    let kinds = by_kind(probe.timers.iter().copied().filter(is_pending), Timer::magnitude);
    // Chance meets the short timers too, so the greater of two draws counts.
    let kind = draft.rng.index(kinds.len()).max(draft.rng.index(kinds.len()));
    let Some(timer) = kinds.get(kind).and_then(|all| draft.rng.pick(all)) else {
        return Ok(draft.run);
    };
    let arrivals = probe.packets.iter().filter(|it| it.id.to == timer.node && it.sent >= start);
    let mut moments: Vec<_> = arrivals.filter_map(|it| it.arrived).chain([start]).collect();
    moments.sort_unstable();
    moments.dedup();
    let offset = moments[phase as usize % moments.len()] - start;
    draft.postpone(first, timer.due - offset - 1);
    if draft.allowed.pauses && !probe.can_wait(timer.length()) {
        skip(&mut draft, (finish + MOMENT / 2, timer.due - MOMENT / 2));
    }
    Ok(draft.run)
}

/// Holds up a timer that a leader's packet has set, until that leader has restarted and another term has begun.
///
/// Each step is heard by as few nodes as possible, because a further one would put right what the late timer has done.
pub(super) fn succession(mut draft: Draft) -> Result<Run, String> {
    draft.keep_requests(1);
    // Before the first request, the nodes need time to choose a leader.
    let settling = draft.probe(MOMENT)?.settling_time();
    draft.postpone(0, settling);
    let probe = draft.probe(draft.end() + MOMENT)?;
    let Some((timer, name, cause)) = deferred_work(&mut draft, &probe, settling) else {
        return Ok(draft.run);
    };
    let (node, sender, end) = (timer.node, cause.id.from, timer.set + 2 * settling);
    let others = draft.others_than(&[node]);
    draft.cut(&[sender], &others, (cause.sent - 1, cause.sent + 1));
    draft.restart(sender, (cause.sent + 1, cause.sent + MILLIS));
    draft.fault(timer.set, Fault::Slow(node, 1));
    draft.fault(timer.set + 1, Fault::Slow(node, 0));
    draft.run.script.timers.insert(name.clone(), end - timer.set);
    let open_ended = draft.run.clone();
    draft.cut(&[node], &others, (timer.set, end));
    let Probe { packets, leaders, .. } = draft.probe(end)?;
    let first = leaders.iter().find(|(at, _)| *at > timer.set).and_then(|&(at, successor)| {
        packets.iter().find(|it| (it.id.from, it.id.to) == (successor, node) && it.sent >= at)
    });
    if let Some(&first) = first {
        draft.run = open_ended;
        meet_successor(&mut draft, (timer, name), first, end)?;
    }
    Ok(draft.run)
}

/// Draws a timer that expires, and that a leader's packet to another node has set after this time. Returns its name and that packet.
fn deferred_work(
    draft: &mut Draft,
    probe: &Probe,
    since: Time,
) -> Option<(Timer, EventId, Packet)> {
    let with_cause = |(timer, name): &(Timer, EventId)| {
        let Cause::Packet(id) = timer.cause else { return None };
        let packet = probe.packets.iter().find(|it| it.id == id && it.sent >= since)?;
        let is_of_leader = probe.leaders.iter().any(|(_, leader)| *leader == id.from);
        (is_of_leader && id.from != id.to).then(|| (*timer, name.clone(), *packet))
    };
    let mut all: Vec<_> = probe.expired.iter().filter_map(with_cause).collect();
    (!all.is_empty()).then(|| all.swap_remove(draft.rng.index(all.len())))
}

/// Lets the sender of `first` reach only the node of the timer, which misses that packet or not. The timer expires just
/// after the next one, and what it sends is the last that this sender hears.
fn meet_successor(
    draft: &mut Draft,
    (Timer { node, set, .. }, name): (Timer, EventId),
    first: Packet,
    end: Time,
) -> Result<(), String> {
    let (successor, others): (NodeId, _) = (first.id.from, draft.others_than(&[node]));
    let bystanders = draft.others_than(&[node, successor]);
    let last = end + (end - set);
    draft.cut(&[successor], &bystanders, (first.sent - 1, last));
    if !draft.rng.one_in(3) {
        draft.cut(&[successor], &[node], (first.sent - 1, first.sent + 1));
    }
    let open_ended = draft.run.clone();
    draft.cut(&[node], &others, (set, end));
    let packets = draft.probe(end)?.packets;
    let next = packets.iter().filter(|it| (it.id.from, it.id.to) == (successor, node));
    let Some(at) = next.filter(|it| it.sent >= first.sent).find_map(|it| it.arrived) else {
        return Ok(());
    };
    draft.run = open_ended;
    draft.cut(&[node], &others, (set, at + 1));
    draft.run.script.timers.insert(name, at + 2 - set);
    draft.cut(&[successor], &[node], (at + 1, last));
    draft.cut(&[node], &[successor], (at + ROUND_TRIP, last));
    Ok(())
}
