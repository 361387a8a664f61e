//! Runs in which old packets arrive again, when the nodes may have forgotten them.

use super::draft::Draft;
use super::probe::{MOMENT, Packet, Probe, by_kind};
use super::timers::outlast_timers;
use contract::layer::{MILLIS, Time};
use scenarios::Run;
use std::collections::BTreeSet;

/// The greatest number of packets that arrive again.
const MOST_ECHOES: usize = 80;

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
    repeat_packets(&mut draft, &probe, now);
    draft.postpone(rest, now + 3 * settling.max(MOMENT));
    Ok(draft.run)
}

/// Lets the different packets of a probe arrive again from this time on, in their first order.
fn repeat_packets(draft: &mut Draft, probe: &Probe, from: Time) {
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
        draft.deliver(id, sent, &[arrived.unwrap_or(sent), from + place * MILLIS]);
    }
}
