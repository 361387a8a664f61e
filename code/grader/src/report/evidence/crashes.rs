//! Rules about crashes: a store that comes too late or never, and a recovery that leaves something out.

use super::Clue;
use super::case::{Case, Cause, Event};
use super::source::{Site, only};
use super::state::{Field, Fields, has_hash, subjects, values};
use distsys::node::NodeId;
use distsys::scenarios::Run;
use distsys::sim::trace::{Loss, Undone, What};
use distsys::sim::{Fate, Fault};

/// The number of changes of a field after which a recovery is tried.
const MOST_PROBES: usize = 12;

/// A node sends or indicates something, and crashes before the store that follows.
pub(super) fn late_store(case: &Case) -> Option<Clue> {
    case.events.iter().filter(|event| event.after.is_none()).find_map(|event| {
        let records = &case.trace.records[event.records.clone()];
        records.iter().find(|it| matches!(it.what, What::Send { .. } | What::Deliver { .. }))?;
        records.iter().find(|it| matches!(&it.what, What::Crash { undone, .. } if undone.contains(&Undone::Store)))?;
        let is_told = |at: &usize| ["Request", "Indicate"].iter().any(|it| event.effects[*at].of(it).is_some());
        let store = event.effects.iter().rposition(|effect| effect.of("Store").is_some())?;
        let told = (0..store).rfind(is_told)?;
        case.is_kept(&crashing_later(case, event.node)).then_some(())?;
        let [told, store] = [told, store].map(|at| case.stack(event, &event.effects[at]));
        let (told, store) = (told?, store?);
        // The order is decided where the two call stacks part.
        let site = told.iter().zip(&store).find(|(told, store)| told != store).map(|(told, _)| *told);
        let evidence = format!(
            "This line sends or indicates something before the store that belongs to it, and {} crashes between the two. With the crash after the store, the run keeps the guarantee.",
            case.name(event.node)
        );
        Clue::at(event, site, evidence)
    })
}

fn settled(case: &Case) -> Run {
    let script = case.run.script.settled(case.trace, case.run.plan(case.trace.nodes));
    case.run.clone().with_script(script)
}

/// Returns the run in which a node is paused whenever it was down, and so misses the same packets but keeps its memory.
fn pausing(case: &Case, node: NodeId) -> Run {
    let mut run = without_crashes(case, node);
    let faults = run.script.faults.get_or_insert_default();
    for record in &case.trace.records {
        match record.what {
            What::Crash { .. } if record.node == node => {
                faults.push((record.at + 1, Fault::Pause(node)));
            }
            What::Lose { id, why: Loss::Down } if id.to == node && id.copy == 0 => {
                run.script.fates.insert(id, Fate::Lost);
            }
            _ => {}
        }
    }
    for (_, fault) in faults.iter_mut().filter(|(_, fault)| *fault == Fault::Recover(node)) {
        *fault = Fault::Resume(node);
    }
    run
}

/// Returns the run in which a node crashes only after the event within which it crashed.
fn crashing_later(case: &Case, node: NodeId) -> Run {
    let mut run = without_crashes(case, node);
    let crashes = case
        .trace
        .records
        .iter()
        .filter(|it| it.node == node && matches!(it.what, What::Crash { .. }));
    run.script
        .faults
        .get_or_insert_default()
        .extend(crashes.map(|it| (it.at + 1, Fault::Crash(node))));
    run
}

fn without_crashes(case: &Case, node: NodeId) -> Run {
    let mut run = settled(case);
    for (_, fault) in run.script.faults.iter_mut().flatten() {
        if matches!(*fault, Fault::Crash(it) | Fault::CrashWithin(it, _) | Fault::CrashTearing(it, _) if it == node)
        {
            // This has no effect, and the other faults keep their numbers.
            *fault = Fault::Resume(node);
        }
    }
    let faults = run.script.faults.clone().unwrap_or_default();
    for id in
        case.at(node).filter_map(|event| case.trace.event(event.records.start as u64, &faults))
    {
        run.script.crashes.remove(&id);
        run.script.torn.remove(&id);
    }
    run
}

/// A recovery, without whose loss of memory the guarantee would be kept.
struct Amnesia<'a> {
    recovery: &'a Event,
    /// The node's complete events before it, since its previous recovery.
    life: Vec<&'a Event>,
    /// The fields that had something before the crash which they lack afterwards, with that part.
    lost: Vec<(Vec<String>, Field, String)>,
}

/// Returns the fields that a node would have had after the event within which it crashed, if that is its first crash and
/// all stores of the event were carried out.
fn interrupted(case: &Case, recovery: &Event) -> Option<Fields> {
    let mut earlier = case.at(recovery.node).filter(|it| it.moves < recovery.moves);
    let last =
        earlier.next_back().filter(|it| it.after.is_none() && it.first("Store").is_some())?;
    let is_undone = |it: &Undone| matches!(it, Undone::Store | Undone::TornStore);
    let mut records = case.trace.records[last.records.clone()].iter();
    let is_cut_short = records
        .any(|it| matches!(&it.what, What::Crash { undone, .. } if undone.iter().any(is_undone)));
    (!is_cut_short && earlier.all(|it| it.cause != Cause::Recovery)).then_some(())?;
    case.fields_in(&without_crashes(case, recovery.node), last)
}

fn amnesias<'a>(case: &'a Case) -> impl Iterator<Item = Amnesia<'a>> {
    let recoveries = case.events.iter().filter(|event| event.cause == Cause::Recovery);
    recoveries.take(MOST_PROBES).filter_map(|recovery| {
        let earlier =
            case.at(recovery.node).filter(|it| it.moves < recovery.moves && it.after.is_some());
        let mut life: Vec<_> = earlier.collect();
        life.drain(..life.iter().rposition(|it| it.cause == Cause::Recovery).unwrap_or(0));
        let (had, back) = match interrupted(case, recovery) {
            Some(had) => (had, recovery.after.as_ref()?.fields()),
            None => (recovery.before.fields(), case.recovered(life.last()?)?),
        };
        let differ = had.into_iter().filter(|(path, field)| back.get(path) != Some(field));
        let lost = differ.map(|(path, field)| {
            let part = field.beyond(back.get(&path));
            (path, field, part)
        });
        let lost = lost.collect();
        case.is_kept(&pausing(case, recovery.node)).then_some(Amnesia { recovery, life, lost })
    })
}

fn value(event: &Event, path: &[String]) -> Option<Field> {
    event.after.as_ref()?.fields().remove(path)
}

fn changes(event: &Event, path: &[String]) -> bool {
    event.cause != Cause::Recovery && event.changed().iter().any(|it| it == path)
}

/// Whether a crash right after this event would leave the field as it is.
fn survives(case: &Case, event: &Event, path: &[String]) -> bool {
    case.recovered(event).is_some_and(|mut back| back.remove(path) == value(event, path))
}

/// A field that is meant to survive crashes comes back with another value.
///
/// A recovery may derive one field from another, as a clock from the stored timestamps, and then both are lost for one
/// reason. So a copy of the stable storage decides, and without one, all lost fields must point to the same function.
pub(super) fn forgets(case: &Case) -> Option<Clue> {
    let handler = case.source.handler("on_recovery")?;
    amnesias(case).find_map(|Amnesia { recovery, life, lost }| {
        let clue = |(path, field, part): &(Vec<String>, Field, String)| {
            let name = path.last()?;
            let is_copy = field.within.contains(&case.source.stable);
            let is_restored = case.source.functions[handler].line_of(&[name]).is_some();
            let fresh = case.events.first()?.before.fields().remove(path);
            let stored = case.events.iter().filter(|it| it.first("Store").is_some() && changes(it, path));
            let mut stored = stored.take(MOST_PROBES);
            let is_durable = is_copy || stored.any(|it| value(it, path) != fresh && survives(case, it, path));
            let changing = life.iter().rev().filter(|it| changes(it, path)).take(MOST_PROBES);
            let changing = changing.filter(|_| is_durable || is_restored);
            let unsaved = changing.take_while(|it| !survives(case, it, path)).last();
            let crashed = || case.at(recovery.node).rfind(|it| it.moves < recovery.moves).filter(|it| it.after.is_none());
            let event = unsaved.copied().or_else(|| crashed().filter(|_| is_copy && is_restored))?;
            let (node, stores) = (case.name(event.node), event.all("Store").join(" "));
            let bare = bare_writer(case, event, path, is_copy);
            let is_stored = !stores.is_empty()
                && if is_copy { bare.is_none() } else { values(part).iter().all(|it| stores.contains(it)) };
            if !is_stored {
                let evidence = format!(
                    "Here {node} changes `{name}` in memory, but does not store the change. After its crash, the change is gone."
                );
                return Clue::at(event, bare, evidence);
            }
            // A recovery that stores something changes the state on purpose.
            recovery.first("Store").is_none().then_some(())?;
            let evidence = format!(
                "{node} had stored its change of `{name}`, but comes back from its crash without it. If {node} is only paused instead, the run keeps the guarantee."
            );
            let is_applied = |it: &super::source::Function| it.name == "apply" && it.line_of(&["if"]).is_some();
            let is_sure = is_copy || !case.source.functions.iter().any(is_applied);
            Clue::at(recovery, part_of_recovery(case, name, None).filter(|_| is_sure), evidence)
        };
        let (copies, others): (Vec<_>, Vec<_>) = lost.iter().partition(|it| it.1.within.contains(&case.source.stable));
        copies.into_iter().find_map(clue).or_else(|| unanimous(others.into_iter().filter_map(clue)))
    })
}

/// Returns the first clue, with its line only if all clues name the same function.
fn unanimous(mut clues: impl Iterator<Item = Clue>) -> Option<Clue> {
    let first = clues.next()?;
    let is_shared =
        |site: &Site| clues.all(|it| it.site.is_some_and(|it| it.function == site.function));
    Some(Clue { site: first.site.filter(is_shared), ..first })
}

/// Returns the line that changes a field in an event without a store.
fn bare_writer(case: &Case, event: &Event, path: &[String], is_copy: bool) -> Option<Site> {
    let mut sites = case.writers(event, path.last()?);
    sites.retain(|site| case.function(*site).name != "apply");
    if is_copy {
        for function in case.reachable(event) {
            let line = case.source.functions[function].line_of(&[".", &path[0], ".", "apply"]);
            let is_bare = case.source.functions[function].line_of(&[".", "store", "("]).is_none();
            if let Some(line) = line.filter(|_| is_bare) {
                return Some(Site { function, line });
            }
        }
    }
    // A function without the context cannot store, so its caller must.
    let reachable = case.reachable(event);
    let lifted = sites.into_iter().flat_map(|site| match case.function(site).takes("Context") {
        true => vec![site],
        false => case.source.callers(site.function),
    });
    let mut sites: Vec<_> = lifted.filter(|site| reachable.contains(&site.function)).collect();
    sites.dedup_by_key(|site| site.function);
    let never_stores = |site: &&Site| case.source.asks_for(site.function, "store").is_none();
    let is_alone = event.first("Store").is_none();
    only(sites.iter().filter(never_stores)).or(only(&sites).filter(|_| is_alone)).copied()
}

/// A recovery raises a number without storing it, so a node serves requests with the same number in two lives.
pub(super) fn counts_in_memory(case: &Case) -> Option<Clue> {
    let recoveries = case.events.iter().filter(|it| it.cause == Cause::Recovery);
    recoveries.take(MOST_PROBES).find_map(|first| {
        let mut later = case.at(first.node).filter(|it| it.moves > first.moves);
        later.find(|it| it.cause == Cause::Request && it.after.is_some())?;
        let second = later.find(|it| it.cause == Cause::Recovery && it.after.is_some())?;
        later.find(|it| it.cause == Cause::Request)?;
        let (parts, stores) = (only_in_recovery(case)?, first.all("Store").join(" "));
        let fresh = case.events.first()?.before.fields();
        first.after.as_ref()?.fields().into_iter().find_map(|(path, field)| {
            let (name, number) = (path.last()?, only(&field.lines)?);
            let raises = |&function: &usize| {
                let code = &case.source.functions[function];
                let line = code.line_of(&[name, "+="]).or_else(|| {
                    let line = code.line_of(&[name, "+", "1"]);
                    line.filter(|_| line == code.changes(name, "") || line == code.line_of(&[name, ":"]))
                })?;
                Some(Site { function, line })
            };
            let site = only(parts.iter().filter_map(raises))?;
            let is_same = second.before.fields().get(&path) == Some(&field)
                && value(second, &path).as_ref() == Some(&field);
            let is_raised = fresh.get(&path) != Some(&field);
            (is_same && is_raised && !values(&stores).contains(&&**number)).then_some(())?;
            let evidence = format!(
                "Here {} raises `{name}` to {number}, but does not store that. After its next crash, `{name}` is {number} again.",
                case.name(first.node)
            );
            Clue::at(first, Some(site), evidence)
        })
    })
}

/// Returns the functions that run in a recovery and in no other event.
fn only_in_recovery(case: &Case) -> Option<Vec<usize>> {
    let (source, handler) = (&case.source, case.source.handler("on_recovery")?);
    let mut parts = source.reachable(handler, "");
    let is_used_elsewhere = |part: usize| {
        let others = ["on_request", "on_receive", "on_timeout", "on_start"].iter();
        others
            .filter_map(|it| source.handler(it))
            .any(|it| source.reachable(it, "").contains(&part))
    };
    parts.retain(|&part| !is_used_elsewhere(part) && source.functions[part].name != "new");
    Some(parts)
}

/// Returns the part of the recovery that should restore something: the one that names it, or else the one that has most
/// fields in common with the function that made it.
fn part_of_recovery(case: &Case, name: &str, origin: Option<usize>) -> Option<Site> {
    let (source, parts) = (&case.source, only_in_recovery(case)?);
    let names = |&function: &usize| {
        Some(Site { function, line: source.functions[function].line_of(&[name])? })
    };
    if let Some(site) = only(parts.iter().filter_map(names)) {
        return Some(site);
    }
    let fields = origin.map(|origin| source.functions[origin].fields()).unwrap_or_default();
    let common = |part: &usize| source.functions[*part].fields().intersection(&fields).count();
    let most = parts.iter().map(common).max()?;
    Some(source.start(*only(parts.iter().filter(|part| common(part) == most))?))
}

/// A node has stored what it was working on, but after its recovery it lacks the memory or the timer for it.
pub(super) fn not_resumed(case: &Case) -> Option<Clue> {
    amnesias(case).find_map(|Amnesia { recovery, life, lost }| {
        let earlier = case.at(recovery.node).filter(|it| it.moves < recovery.moves);
        let stores: Vec<_> = earlier.flat_map(|it| it.all("Store")).flat_map(subjects).collect();
        let is_stored = |text: &str| {
            !subjects(text).is_empty() && subjects(text).iter().all(|it| stores.contains(it))
        };
        let node = case.name(recovery.node);
        let field = lost.iter().rfind(|(_, field, part)| {
            !field.within.contains(&case.source.stable) && (is_stored(part) || has_hash(part))
        });
        let (what, origin) = if let Some((path, _, part)) = field {
            let last = || case.at(recovery.node).rfind(|it| it.moves < recovery.moves);
            let has_it = |field: Field| subjects(part).iter().all(|it| field.lines.join(" ").contains(it));
            let makes = |it: &&Event| changes(it, path) && value(it, path).is_some_and(has_it);
            let event = life.iter().copied().find(makes).or_else(last)?;
            let origin = case.effect_site(event).or_else(|| case.reachable(event).get(1).copied());
            (format!("what it had in `{}`", path.join(".")), origin)
        } else {
            let (event, effect) = super::timers::lost_in_crash(case, recovery).find(|(_, it)| it.timer().is_some_and(is_stored))?;
            (format!("its timer `{}`", effect.timer()?), case.decider(event, effect).map(|it| it.function))
        };
        let evidence = format!(
            "{node} comes back from its crash without {what}, and the recovery does not make up for that from stable storage. If {node} is only paused instead, the run keeps the guarantee."
        );
        Clue::at(recovery, part_of_recovery(case, "", origin), evidence)
    })
}

impl Case<'_> {
    /// Returns the function that decided on the first effect of an event.
    fn effect_site(&self, event: &Event) -> Option<usize> {
        Some(self.decider(event, event.effects.first()?)?.function)
    }
}
