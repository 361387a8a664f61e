//! Plays only some events of a run in the simulator.

use distsys::scenarios::{Run, Scenario};
use distsys::sim::erased::Erased;
use distsys::sim::pending::Pending;
use distsys::sim::trace::{Record, Undone, What};
use distsys::sim::{Fault, World};

/// Returns whether the events with these records can happen without the others, and then break the guarantee.
pub(super) fn breaks(
    scenario: &Scenario,
    run: &Run,
    listed: &[usize],
    guarantee: &str,
) -> Result<bool, String> {
    let mut whole = scenario.open(run)?;
    let _ = run.finish(&mut *whole);
    let records = whole.simulator().unwrap().trace().records;
    let mut part = scenario.open(run)?;
    let world = part.simulator().unwrap();
    world.script.crashes.clear();
    let torn = std::mem::take(&mut world.script.torn);
    let plan = run.plan(world.nodes().count() as u32);
    for &index in listed {
        let Record { at, node, .. } = records[index];
        if matches!(
            records[index].what,
            What::Start | What::Pause | What::Resume | What::Slow { .. }
        ) {
            continue;
        }
        let Some(pending) = pending(world, &records[index]) else { return Ok(false) };
        let mut choices = Vec::new();
        for result in records.iter().filter(|it| it.cause == Some(index as u64)) {
            match &result.what {
                What::Choose { choice } => choices.push(*choice),
                What::Crash { after_effects: Some(done), undone }
                    if !undone.contains(&Undone::TornStore) =>
                {
                    world.happen(at, fault(Fault::CrashWithin(node, *done))).unwrap();
                }
                What::Crash { .. } => {
                    let planned = plan.iter().rev().find_map(|(time, fault)| match fault {
                        Fault::CrashTearing(torn, place) if *torn == node && *time <= at => {
                            Some(place)
                        }
                        _ => None,
                    });
                    let place = whole.trace().records[index]
                        .event()
                        .and_then(|it| torn.get(&it))
                        .or(planned);
                    world.happen(at, fault(Fault::CrashTearing(node, *place.unwrap()))).unwrap();
                }
                _ => {}
            }
        }
        world.script.choices.insert(pending.id(), choices);
        let happen = std::panic::AssertUnwindSafe(|| world.happen(at, pending));
        if std::panic::catch_unwind(happen).is_err() {
            return Ok(guarantee == grader::NO_PANIC.name);
        }
    }
    Ok(part.breaks(guarantee, false).is_some())
}

fn fault(fault: Fault) -> Pending<Erased> {
    Pending::Fault { ordinal: 0, fault: Box::new(fault) }
}

/// Returns the event of a record, unless its packet has not been sent or its timer has not been set in this world.
fn pending(world: &World<Erased>, record: &Record<Erased>) -> Option<Pending<Erased>> {
    let (node, earlier) = (record.node, world.trace().records);
    Some(match record.what.clone() {
        What::Request { ordinal, request } => Pending::Request { node, ordinal, request },
        What::Receive { id, packet } => {
            let sent = earlier.iter().position(|it| match &it.what {
                What::Send { id: sent, packet: content } => {
                    (sent.from, sent.to, content) == (id.from, id.to, &packet)
                }
                _ => false,
            })?;
            Pending::Packet { id, from: id.from, packet, cause: Some(sent as u64) }
        }
        What::Timeout { timer, .. } => {
            let is_set = |it: &&Record<Erased>| {
                it.node == node
                    && matches!(&it.what, What::SetTimer { timer: set, .. } if *set == timer)
            };
            let ordinal = earlier.iter().filter(is_set).count() as u64;
            Some(Pending::Timer { node, timer, ordinal, cause: None })
                .filter(|it| world.is_alive(it))?
        }
        What::Recover => fault(Fault::Recover(node)),
        What::Crash { .. } => fault(Fault::Crash(node)),
        What::Clock { clock } => fault(Fault::Clock(node, clock)),
        _ => return None,
    })
}
