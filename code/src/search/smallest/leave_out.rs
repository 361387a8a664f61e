//! Leaves out requests, nodes and decisions. Events without a decision are calm.

use super::decisions::{Decision, Times, decisions as all_decisions, without};
use super::earlier;
use super::trials::{Broken, Trials};
use contract::node::{NodeId, Time};
use simulator::fault::Fault;
use simulator::script::Script;
use std::collections::BTreeSet;

/// Leaves out everything after the violation, and all decisions about events that never happen.
///
/// A safety property is broken at one moment, and nothing later matters. For a liveness property it
/// is worth trying, because usually nothing matters after the request that got no response.
pub(super) fn after_violation(trials: &mut Trials) {
    let Some(Broken { trace, violation }) = trials.broken() else { return };
    let last = violation.records.iter().max().and_then(|&index| {
        let record = trace.records.get(usize::try_from(index).ok()?)?;
        Some(record.at)
    });
    let Some(end) = last else { return };
    let times = Times::of(&trace);
    let script = trials.best.script.clone();
    let never = |decision: &Decision| times.of_decision(decision, &script).is_none();
    let later = |decision: &Decision| match decision {
        // Without its end, an outage would become permanent.
        Decision::Fault(fault) if ends_an_outage(&script, *fault) => false,
        _ => times.of_decision(decision, &script).is_none_or(|at| at > end),
    };
    let chosen = |wanted: &dyn Fn(&Decision) -> bool| -> BTreeSet<Decision> {
        all_decisions(&script).into_iter().filter(wanted).collect()
    };
    let requests = later_requests(trials, &times, end);
    let mut candidate = without(&script, &chosen(&later));
    candidate.without.extend(&requests);
    if !trials.smaller_script(candidate) {
        trials.smaller_script(without(&script, &chosen(&never)));
    }
}

/// Returns the requests that come after this time or never.
fn later_requests(trials: &Trials, times: &Times, end: Time) -> Vec<u32> {
    let later = |request: &u32| times.requests.get(request).is_none_or(|&at| at > end);
    trials.requests().into_iter().filter(later).collect()
}

fn ends_an_outage(script: &Script, fault: u32) -> bool {
    let fault = script.faults.as_ref().and_then(|faults| faults.get(fault as usize));
    let ends = |fault: &Fault| {
        matches!(fault, Fault::Heal(..) | Fault::Recover(_) | Fault::Resume(_) | Fault::Slow(_, 0))
    };
    fault.is_some_and(|(_, fault)| ends(fault))
}

/// Leaves out all decisions of one kind: most runs need no timer with an unusual duration, and no
/// particular choice.
pub(super) fn kinds(trials: &mut Trials) {
    let leave_out: [fn(&mut Script); 7] = [
        |script| script.timers.clear(),
        |script| script.choices.clear(),
        |script| script.faults = None,
        |script| script.crashes.clear(),
        |script| script.torn.clear(),
        |script| script.forged.clear(),
        |script| script.fates.clear(),
    ];
    for leave_out in leave_out {
        let mut candidate = trials.best.script.clone();
        leave_out(&mut candidate);
        trials.smaller_script(candidate);
    }
}

/// Leaves out all decisions except the last 1, 2, 4 and so on before the violation.
///
/// Most runs go wrong because of events shortly before the violation.
pub(super) fn all_but_the_last(trials: &mut Trials) {
    let ordered = in_order(trials);
    let sizes = (0..32).map(|power| 1_usize << power);
    for size in sizes.take_while(|&size| size < ordered.len()) {
        let left_out = ordered[..ordered.len() - size].iter().cloned().collect();
        let candidate = without(&trials.best.script, &left_out);
        if earlier::to_the_start(trials, &candidate) || trials.smaller_script(candidate) {
            return;
        }
    }
}

/// Returns the decisions of the best run, in the order in which they matter.
fn in_order(trials: &mut Trials) -> Vec<Decision> {
    let Some(Broken { trace, .. }) = trials.broken() else { return Vec::new() };
    let times = Times::of(&trace);
    let script = &trials.best.script;
    let mut ordered = all_decisions(script);
    ordered.sort_by_key(|decision| times.of_decision(decision, script));
    ordered
}

/// Leaves out decisions, as many at a time as possible.
pub(super) fn decisions(trials: &mut Trials) {
    outages(trials);
    let ordered = in_order(trials);
    // Leaving out a fault renumbers the later ones, so faults are left out one by one, from the
    // last to the first.
    let (faults, others): (Vec<_>, _) =
        ordered.into_iter().partition(|decision| matches!(decision, Decision::Fault(_)));
    in_chunks(trials, &others, |script, chunk| without(script, &chunk.iter().cloned().collect()));
    for fault in faults.iter().rev() {
        let candidate = without(&trials.best.script, &[fault.clone()].into());
        trials.smaller_script(candidate);
    }
    pairs(trials);
}

/// Leaves out requests, and then each fault with the next one of the same nodes, such as a crash with its recovery.
pub(super) fn largest_parts(trials: &mut Trials) {
    requests(trials);
    outages(trials);
    for first in (0..trials.best.script.faults.iter().flatten().count()).rev() {
        let all = trials.best.script.faults.as_deref().unwrap_or_default();
        let is_of_it = |other: &usize| is_one_outage(&all[first].1, &all[*other].1);
        let pair = (first..all.len()).filter(is_of_it).take(2).map(|it| Decision::Fault(it as u32));
        trials.smaller_script(without(&trials.best.script, &pair.collect()));
    }
}

/// Leaves out two decisions at a time, once there are few. Of two lost packets, for example, the
/// run may need either both or none.
fn pairs(trials: &mut Trials) {
    let mut all = all_decisions(&trials.best.script);
    let mut next = 0;
    while next < all.len() && all.len() <= FEW {
        let found = (next + 1..all.len()).any(|other| {
            let pair = [all[next].clone(), all[other].clone()].into();
            trials.smaller_script(without(&trials.best.script, &pair))
        });
        if found {
            all = all_decisions(&trials.best.script);
            next = 0;
        } else {
            next += 1;
        }
    }
}

/// Maximum number of decisions for which pairs are tried.
const FEW: usize = 16;

/// Leaves out all faults of the same nodes together, such as a crash and its recovery, because a
/// crash without its recovery is another kind of fault.
fn outages(trials: &mut Trials) {
    let faults = |trials: &Trials| trials.best.script.faults.clone().unwrap_or_default();
    let mut first = 0;
    while first < faults(trials).len() {
        let all = faults(trials);
        let is_of_it =
            |(_, (_, fault)): &(u32, &(Time, Fault))| is_one_outage(&all[first].1, fault);
        let outage = (0..).zip(&all).filter(is_of_it).map(|(ordinal, _)| Decision::Fault(ordinal));
        let candidate = without(&trials.best.script, &outage.collect());
        if !trials.smaller_script(candidate) {
            first += 1;
        }
    }
}

fn is_one_outage(one: &Fault, other: &Fault) -> bool {
    one.nodes() == other.nodes()
}

/// Leaves out requests, as many at a time as possible.
pub(super) fn requests(trials: &mut Trials) {
    // Keep the same number of requests, but take the first ones.
    let (_, all) = trials.size(&trials.best).unwrap_or_default();
    let mut first_ones = trials.best.script.clone();
    first_ones.without = (trials.requests().len() as u32..all).collect();
    trials.smaller_script(first_ones);
    let requests = trials.requests();
    in_chunks(trials, &requests, |script, chunk| {
        let mut candidate = script.clone();
        candidate.without.extend(chunk);
        candidate
    });
}

/// Leaves out nodes, one by one.
pub(super) fn nodes(trials: &mut Trials) {
    let (nodes, _) = trials.size(&trials.best).unwrap_or_default();
    for node in NodeId::all(nodes).rev() {
        let mut candidate = trials.best.script.clone();
        candidate.absent.insert(node);
        trials.smaller_script(candidate);
    }
}

/// Leaves out all items, halves, quarters and so on, down to single ones, from the last to the
/// first.
fn in_chunks<T: Clone + Ord>(
    trials: &mut Trials,
    items: &[T],
    leave_out: impl Fn(&Script, &[T]) -> Script,
) {
    let mut left = items.to_vec();
    let mut size = left.len();
    while size > 0 {
        let mut kept = Vec::new();
        for chunk in left.chunks(size).rev() {
            let candidate = leave_out(&trials.best.script, chunk);
            if !trials.smaller_script(candidate) {
                kept.push(chunk);
            }
        }
        left = kept.into_iter().rev().flatten().cloned().collect();
        size = (size / 2).min(left.len());
    }
}
