//! Rules for replicated maps, which read the indication `Holds`.

use super::Clue;
use super::case::{Case, Cause, Event};
use super::source::{Site, only};
use super::state::{has_hash, subjects};
use distsys::node::NodeId;
use distsys::sim::printed::Printed;
use std::collections::{BTreeMap, BTreeSet};

/// Returns the keys and values that an event reports.
pub(super) fn holds(event: &Event) -> Vec<(&str, &str)> {
    event.all("Indicate").into_iter().filter_map(|it| keyed(it, "Holds", "values")).collect()
}

/// Returns the key and the value of a write.
pub(super) fn written(event: &Event) -> Option<(&str, &str)> {
    (event.cause == Cause::Request).then(|| keyed(&event.text, "Set", "value"))?
}

/// Returns the key and another field of a struct with this name.
fn keyed<'a>(text: &'a str, name: &str, field: &str) -> Option<(&'a str, &'a str)> {
    let value = Printed::parse(text).ok().filter(|it| it.name() == name)?;
    Some((value.field("key")?.text(), value.field(field)?.text()))
}

/// Returns the first event in which a replica forgets a key, takes an old value back, or leaves its hashes stale.
pub(super) fn mishandled_key(case: &Case) -> Option<Clue> {
    case.guarantee.starts_with("shared_map").then_some(())?;
    let mut held: BTreeMap<(NodeId, &str), &str> = BTreeMap::new();
    let mut replaced: BTreeMap<(&str, &str, &str), &Event> = BTreeMap::new();
    let mut hashes = BTreeSet::new();
    for event in case.events.iter().filter(|event| event.after.is_some()) {
        if event.cause == Cause::Recovery {
            held.retain(|(node, _), _| *node != event.node);
        }
        if let Some(clue) = erases(case, event) {
            return Some(clue);
        }
        if let Some(key) = lost_write(event, &held) {
            return too_old(case, event, key);
        }
        for (key, new) in holds(event) {
            let old = held.insert((event.node, key), new);
            if let Some(old) = old.filter(|old| {
                *old != new && [old, &new].iter().all(|it| is_written_once(case, key, it))
            }) {
                replaced.entry((key, old, new)).or_insert(event);
                if let Some(earlier) = replaced.get(&(key, new, old)) {
                    return goes_back(case, [earlier, event], key);
                }
            }
            let is_news = old != Some(new)
                && event.cause != Cause::Recovery
                && event.first("Store").is_some();
            if let Some(clue) = is_news.then(|| stale_hash(case, event, key, &mut hashes)).flatten()
            {
                return Some(clue);
            }
        }
    }
    blind_hash(case, &held, hashes.last()?)
}

/// Two replicas end with different values of a key, and with the same hashes.
fn blind_hash(
    case: &Case,
    held: &BTreeMap<(NodeId, &str), &str>,
    path: &Vec<String>,
) -> Option<Clue> {
    let hashes = |node: NodeId| case.at(node).next_back()?.after.as_ref()?.fields().remove(path);
    let mut pairs = held.iter().flat_map(|one| held.iter().map(move |other| (one, other)));
    let ((&(one, key), _), (&(other, _), _)) = pairs.find(|((one, ours), (other, theirs))| {
        one.1 == other.1
            && ours != theirs
            && hashes(one.0).is_some_and(|it| Some(it) == hashes(other.0))
    })?;
    let event = case.at(one).rfind(|event| event.changed().contains(path))?;
    let evidence = format!(
        "In the end, {} and {} have different values of {key}, but the same hashes in `{}`, which this line computes.",
        case.name(one),
        case.name(other),
        path.join(".")
    );
    Clue::at(event, case.writer(event, [&**path.last()?]), evidence)
}

fn is_written_once(case: &Case, key: &str, values: &str) -> bool {
    let Ok(values) = Printed::parse(values) else { return false };
    let [value] = values.parts() else { return false };
    case.events.iter().filter(|it| written(it) == Some((key, value.text()))).count() == 1
}

/// A removal leaves no trace of its key.
fn erases(case: &Case, event: &Event) -> Option<Clue> {
    let after = event.after.as_ref().filter(|_| event.cause != Cause::Recovery)?;
    let is_removal = written(event).is_some_and(|(_, value)| value == "None");
    (is_removal || event.changes_state()).then_some(())?;
    let known = subjects(if is_removal { &event.text } else { &event.before.text });
    let kept: BTreeSet<_> = subjects(&after.text).into_iter().collect();
    let is_key =
        |key: &&str| case.events.iter().any(|it| written(it).is_some_and(|it| it.0 == *key));
    let key = known.into_iter().filter(|it| !kept.contains(it)).find(is_key)?;
    let evidence = format!(
        "After this event, {} has no record of the key {key}, so it cannot tell an older value from a new one.",
        case.name(event.node)
    );
    Clue::at(event, case.caller_of(event, &["remove", "retain"]), evidence)
}

/// Returns the key of a write that changes nothing at its own node, although the node has another value.
fn lost_write<'a>(event: &'a Event, held: &BTreeMap<(NodeId, &str), &str>) -> Option<&'a str> {
    let (key, value) = written(event)?;
    let old = held.get(&(event.node, key)).filter(|old| **old != "[]" && !old.contains(value))?;
    let is_kept = event.first("Store").is_none() && holds(event).iter().all(|(_, new)| new == old);
    is_kept.then_some(key)
}

/// Blames the line that gives a write its timestamp.
fn too_old(case: &Case, write: &Event, key: &str) -> Option<Clue> {
    let evidence = format!(
        "Here {} overwrites {key}, but the old value wins against the new one.",
        case.name(write.node)
    );
    let stamps = |&function: &usize| {
        let line = case.source.functions[function].line_of(&[".", "write", "("])?;
        let calls = case.source.calls(function, "");
        let is_own = |it: usize| {
            case.source.functions[it].name == "write" && case.source.functions[it].takes("Context")
        };
        calls.iter().all(|(it, _)| !is_own(*it)).then_some(Site { function, line })
    };
    Clue::at(write, only(case.reachable(write).iter().filter_map(stamps)), evidence)
}

/// One event replaces a value of a key by another, and a later one does the opposite.
fn goes_back(case: &Case, events: [&Event; 2], key: &str) -> Option<Clue> {
    let merges = |event: &Event| {
        case.reachable(event)
            .iter()
            .any(|it| case.source.functions[*it].line_of(&[".", "merge", "("]).is_some())
    };
    let unmerged = events.into_iter().rfind(|it| it.cause != Cause::Request && !merges(it));
    let Some(event) = unmerged else {
        // The old value has won a merge, so the new one has too low a timestamp.
        return too_old(case, events.into_iter().find(|it| it.cause == Cause::Request)?, key);
    };
    let effect = event.first("Store").or(event.first("Indicate"))?;
    let evidence = format!(
        "Here {} replaces its value of {key} by the one in the packet, without a merge. Another event of the run replaces the same two values in the opposite direction.",
        case.name(event.node)
    );
    Clue::at(event, case.sole_decider(event, effect), evidence)
}

/// A value changes, but a field of hashes that has changed with other values does not.
fn stale_hash(
    case: &Case,
    event: &Event,
    key: &str,
    hashes: &mut BTreeSet<Vec<String>>,
) -> Option<Clue> {
    let (changed, mut fields) = (event.changed(), event.after.as_ref()?.fields());
    fields.retain(|_, field| {
        let text = field.lines.join(" ");
        has_hash(&text) && subjects(&text).is_empty()
    });
    hashes.extend(changed.iter().filter(|path| fields.contains_key(*path)).cloned());
    let is_stale = !changed.iter().any(|path| hashes.contains(path));
    let path = hashes.last().filter(|_| is_stale)?;
    let site = match case.writers(event, path.last()?)[..] {
        [] => case.decider(event, event.first("Store")?),
        [site] => Some(site),
        _ => None,
    };
    let evidence = format!(
        "Here the value of {key} changes at {}, but the hashes in `{}` stay the same, so a comparison cannot find the difference.",
        case.name(event.node),
        path.join(".")
    );
    Clue::at(event, site, evidence)
}
