//! Finds the faults on which a violation depends, by playing its run without each of them.
//!
//! Shrinking removes most other faults, but it may run out of time, and it keeps those whose removal makes the run longer.

use crate::report::steps_in_run::USUAL_DELAY;
use distsys::scenarios::{Run, Scenario};
use distsys::sim::{Fate, PacketId, Record, Script, Text, What};

/// A run with more faults than this has not been shrunk, and no sentence could name them.
const MOST_FAULTS: usize = 24;

/// Returns the records of the faults and the late packets without any of which the run keeps the guarantee.
pub fn faults(scenario: &Scenario, run: &Run, guarantee: &str) -> Result<Vec<usize>, String> {
    let (records, others) = (run.played_trace(scenario)?.records, without_one_fault(&run.script));
    let mut needed = Vec::new();
    if others.len() > MOST_FAULTS {
        return Ok(needed);
    }
    for (script, packet) in others {
        let Ok(other) = run.clone().with_script(script).verdict(scenario) else { continue };
        if other.violation(guarantee).is_none() {
            needed.extend(match packet {
                Some(packet) => fate_of(packet, &records),
                None => first_fault_missing_in(&other.world.trace().records, &records),
            });
        }
    }
    needed.sort_unstable();
    needed.dedup();
    Ok(needed)
}

/// Returns a script for each fault that lacks only that one, with its packet if it is the fate of one.
fn without_one_fault(script: &Script) -> Vec<(Script, Option<PacketId>)> {
    let changed = |change: &dyn Fn(&mut Script)| {
        let mut script = script.clone();
        change(&mut script);
        script
    };
    let mut all = Vec::new();
    for index in 0..script.faults.as_ref().map_or(0, Vec::len) {
        all.push((
            changed(&|script| _ = script.faults.get_or_insert_default().remove(index)),
            None,
        ));
    }
    for event in script.crashes.keys().chain(script.torn.keys()) {
        all.push((
            changed(&|script| _ = (script.crashes.remove(event), script.torn.remove(event))),
            None,
        ));
    }
    for (packet, fate) in &script.fates {
        // The fate of a packet that is only faster than usual is no fault.
        if !matches!(fate, Fate::After(delays) if delays.len() == 1 && delays[0] <= USUAL_DELAY) {
            all.push((changed(&|script| _ = script.fates.remove(packet)), Some(*packet)));
        }
    }
    all
}

/// Returns the record in which a packet is lost or duplicated, or else that in which it arrives late.
fn fate_of(packet: PacketId, records: &[Record<Text>]) -> Option<usize> {
    let sent = records
        .iter()
        .find(|record| matches!(record.what, What::Send { id, .. } if id == packet))?;
    records.iter().position(|record| match record.what {
        What::Lose { id, .. } | What::Duplicate { id } => PacketId { copy: 0, ..id } == packet,
        What::Receive { id, .. } => id == packet && record.at > sent.at + USUAL_DELAY,
        _ => false,
    })
}

/// Returns the fault at the time at which the `other` run begins to differ.
fn first_fault_missing_in(other: &[Record<Text>], records: &[Record<Text>]) -> Option<usize> {
    let first = records.iter().zip(other).take_while(|(own, other)| own == other).count();
    let mut at_that_time =
        records[first..].iter().take_while(|record| record.at == records[first].at);
    let is_fault = |record: &Record<Text>| {
        matches!(
            record.what,
            What::Crash { .. }
                | What::Recover
                | What::Pause
                | What::Cut { .. }
                | What::Clock { .. }
                | What::Betray
        )
    };
    at_that_time.position(is_fault).map(|place| first + place)
}
