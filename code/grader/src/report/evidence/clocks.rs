//! A rule for replicated maps whose nodes keep a logical clock of their own.

use super::Clue;
use super::case::{Case, Cause, Event};
use super::maps::{holds, written};
use super::queues::counted;
use super::source::only;
use super::state::{numbers, sums};
use distsys::node::NodeId;

/// Parts of the names of clocks. Other counters, such as the numbers of a node's own writes, need not catch up.
const NAMES: [&str; 5] = ["clock", "time", "stamp", "lamport", "hlc"];

/// A node stores a remote version without moving its clock, so its next write of the key has the lower timestamp and
/// loses.
pub(super) fn stays_behind(case: &Case) -> Option<Clue> {
    case.guarantee.starts_with("shared_map").then_some(())?;
    case.events.iter().find_map(|write| {
        let (key, new) = written(write)?;
        let is_clock = |name: &&str| NAMES.iter().any(|it| name.contains(it)) && !case.writers(write, name).is_empty();
        let clock = only(counted(write).into_iter().map(|(name, _)| name).filter(is_clock))?;
        let now = *sums(&write.after.as_ref()?.text).get(clock)?;
        let of_key = |event: &Event| only(event.all("Store").into_iter().filter(|it| it.contains(key))).map(str::to_string);
        let ours = numbers(&of_key(write)?);
        let place = only((0..ours.len()).filter(|&at| ours[at] == now))?;

        let earlier = case.at(write.node).rfind(|it| it.moves < write.moves && of_key(it).is_some())?;
        let Cause::Packet(_) = earlier.cause else { return None };
        let old = of_key(earlier)?;
        let theirs = *numbers(&old).get(place).filter(|it| **it > now)?;
        let is_behind = *sums(&earlier.after.as_ref()?.text).get(clock)? < theirs;
        let keeps_old = |node: NodeId| {
            let last = case.at(node).flat_map(holds).rfind(|it| it.0 == key);
            last.is_some_and(|(_, it)| !it.contains(new) && old.contains(it.trim_matches(['[', ']'])))
        };
        (is_behind && NodeId::all(case.trace.nodes).any(keeps_old)).then_some(())?;

        let store = earlier.effects.iter().find(|it| it.of("Store") == Some(&old))?;
        let site = match case.writers(earlier, clock)[..] {
            [] => case.gate(earlier, store),
            _ => None,
        };
        let evidence = format!(
            "Here {} stores a version of {key} with the time {theirs}, but `{clock}` stays behind it. Its next write of {key} gets the time {now}, and loses to the version that it replaces.",
            case.name(write.node)
        );
        Clue::at(earlier, site, evidence)
    })
}
