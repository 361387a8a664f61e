//! Runs in which old packets arrive again, when the nodes may have forgotten them.

use super::Source;
use super::draft::Draft;
use super::probe::{MOMENT, Packet, Probe, by_kind};
use super::timers::outlast_timers;
use contract::layer::{MICROS, MILLIS, Time};
use scenarios::{Run, drawn};
use std::collections::BTreeSet;

/// The greatest number of packets that arrive again.
const MOST_ECHOES: usize = 80;
/// The time in which the first operations of a series send their packets.
const FIRST_OPERATIONS: Time = 100 * MILLIS;

/// Restarts nodes between some requests. In the end, each packet that was sent arrives once more.
pub(super) fn echoes(mut draft: Draft) -> Result<Run, String> {
    let settling = draft.probe(draft.end() + MOMENT)?.settling_time();
    let mut breaks = draft.breaks();
    breaks.pop();
    let chosen: BTreeSet<_> = (0..3).filter_map(|_| draft.rng.pick(&breaks)).collect();
    let mut echo = None;
    for (index, is_last) in chosen.iter().map(|&it| (it, Some(&it) == chosen.last())) {
        let at = draft.time_before(index) + settling;
        // The last requests show whether the old packets have left anything behind.
        if is_last && draft.rng.one_in(3) {
            echo = Some((index, at));
            break;
        }
        let all = if draft.rng.one_in(3) {
            draft.nodes.clone()
        } else {
            vec![draft.requests[index].node]
        };
        for node in all {
            draft.restart(node, (at, at + MILLIS));
        }
        draft.postpone(index, at + 2 * MILLIS);
    }
    let (rest, mut now) = echo.unwrap_or((draft.requests.len(), draft.end() + settling));
    draft.postpone(rest, now + 1);
    let probe = draft.probe(now)?;
    if draft.allowed.pauses && draft.rng.one_in(2) {
        now = outlast_timers(&mut draft, &probe, now);
    }
    repeat_packets(&mut draft, &probe, now, MILLIS);
    draft.postpone(rest, now + 3 * settling.max(MOMENT));
    Ok(draft.run)
}

/// Restarts a node in the middle of an operation, and again when the others have asked it about that. Then all old packets
/// arrive once more. Meanwhile, one further node hears nothing, so that it can still be told something else.
pub(super) fn relapse(mut draft: Draft) -> Result<Run, String> {
    draft.keep_requests(1);
    let probe = draft.probe(draft.end() + MOMENT)?;
    let start = draft.time_before(draft.requests.len().min(1));
    let is_work = |it: &Packet| it.arrived.is_some() && (start..probe.last_work).contains(&it.sent);
    let kinds = by_kind(probe.packets.iter().copied().filter(is_work), |packet| packet.shape);
    let kind = kinds.get(draft.rng.index(kinds.len()));
    let Some(Packet { id, sent, .. }) = kind.and_then(|all| draft.rng.pick(all)) else {
        return Ok(draft.run);
    };
    let node = if draft.rng.one_in(2) { id.from } else { id.to };
    let (first, second) = (sent + 1, sent + probe.settling_time());
    let others = draft.others_than(&[node]);
    if let Some(deaf) = draft.rng.pick(&others).filter(|_| draft.allowed.cuts) {
        draft.cut(&draft.others_than(&[deaf]), &[deaf], (first, second + MICROS));
    }
    draft.restart(node, (first, first + MICROS));
    let probe = draft.probe(second)?;
    draft.restart(node, (second, second + MICROS));
    // They come so fast that no new answer overtakes an old one.
    repeat_packets(&mut draft, &probe, second + MICROS, MICROS);
    Ok(draft.run)
}

/// Lets the packets of the first operations arrive again after this many operations.
pub(super) fn oblivion(
    source: &Source,
    size: u64,
    on_run: &mut dyn FnMut(&Run),
) -> Result<Run, String> {
    let mut draft = Draft::new(source, &source.any().with(drawn::BACKLOG, size), on_run)?;
    let probe = draft.probe(draft.time_before(1) + FIRST_OPERATIONS)?;
    let end = draft.end() + probe.settling_time();
    repeat_packets(&mut draft, &probe, end, MILLIS);
    Ok(draft.run)
}

/// Lets the different packets of a probe arrive again from this time on, in their first order and with this gap.
fn repeat_packets(draft: &mut Draft, probe: &Probe, from: Time, gap: Time) {
    let mut seen = BTreeSet::new();
    let is_new =
        |it: &Packet| it.arrived.is_some() && seen.insert((it.id.from, it.id.to, it.content));
    let mut kinds = by_kind(probe.packets.iter().copied().filter(is_new), |packet| packet.shape);
    // Heartbeats that differ in a number must not crowd out the others.
    let share = MOST_ECHOES / kinds.len().max(1) + 1;
    kinds.iter_mut().for_each(|packets| packets.truncate(share));
    let mut packets = kinds.concat();
    packets.sort_by_key(|packet| (packet.sent, packet.id));
    for (place, Packet { id, sent, arrived, .. }) in (1..).zip(packets) {
        draft.deliver(id, sent, &[arrived.unwrap_or(sent), from + place * gap]);
    }
}
