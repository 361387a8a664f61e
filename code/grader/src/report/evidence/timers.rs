//! Rules about progress: a timer that is not set again, and a lost packet that is not repeated.

use super::Clue;
use super::case::{Case, Cause, Effect, Event};
use super::source::{Site, only};
use distsys::facts::Fact;
use distsys::layer::MILLIS;
use distsys::sim::Fate;
use distsys::sim::trace::{Loss, What};

/// Whether a node sets a timer that satisfies `is_it` in this event or later.
fn sets_from(case: &Case, event: &Event, is_it: impl Fn(&str) -> bool) -> bool {
    let mut later = case.trace.records[event.records.start..].iter();
    later.any(|it| {
        it.node == event.node && matches!(&it.what, What::SetTimer { timer, .. } if is_it(timer))
    })
}

/// Returns the timers that were running when a node crashed, and that it never sets again.
pub(super) fn lost_in_crash<'a>(
    case: &'a Case,
    recovery: &'a Event,
) -> impl Iterator<Item = (&'a Event, &'a Effect)> {
    let mut running: Vec<(&Event, &Effect)> = Vec::new();
    for event in case.at(recovery.node).filter(|it| it.moves < recovery.moves && case.is_never) {
        running.retain(|(_, it)| event.cause != Cause::Timer || it.timer() != Some(&event.text));
        for effect in &event.effects {
            let name = effect.timer().or(effect.of("CancelTimer"));
            running.retain(|(_, it)| it.timer() != name);
            running.extend(effect.timer().map(|_| (event, effect)));
        }
    }
    running
        .into_iter()
        .filter(|(_, it)| !sets_from(case, recovery, |timer| Some(timer) == it.timer()))
}

/// A node that starts with a timer is left without any.
pub(super) fn stops(case: &Case) -> Option<Clue> {
    let timers: Vec<_> =
        case.start.iter().filter_map(Effect::timer).filter(|_| case.is_never).collect();
    case.events.iter().find_map(|event| {
        let is_over = event.cause == Cause::Timer && timers.contains(&&*event.text);
        let is_back = event.cause == Cause::Recovery && !timers.is_empty();
        let leads = || event.after.iter().flat_map(|it| &it.facts).any(Fact::is_leader);
        let mut later = case.trace.records[event.records.start..].iter().filter(|it| it.node == event.node);
        if !(is_over || is_back) || leads() || sets_from(case, event, |timer| timers.contains(&timer)) {
            return None;
        }
        if later.any(|it| matches!(it.what, What::Crash { .. })) {
            return None;
        }
        let node = case.name(event.node);
        if is_back {
            let evidence = format!(
                "{node} sets the timer `{}` when it starts, but never after its recovery. A crash cancels all timers, and `on_start` is not called again.",
                timers[0]
            );
            return Clue::at(event, case.handler(event).map(|it| case.source.start(it.0)), evidence);
        }
        let evidence = format!("The timer `{}` of {node} expires, and is never set again.", event.text);
        // A function that also sends for other events need not be the one that keeps this timer going.
        let is_responsible = |site: &Site| {
            case.source.callers(site.function).len() <= 1 || case.source.asks_for(site.function, "set_timer").is_some()
        };
        Clue::at(event, should_set(case, event, event.first("Request")).filter(is_responsible), evidence)
    })
}

/// A timer makes a node ask once more. Then the node waits for ever, without a timer.
pub(super) fn asks_once(case: &Case) -> Option<Clue> {
    case.events.iter().filter(|it| case.is_never && it.cause == Cause::Timer).find_map(|event| {
        let sent = event.first("Request").filter(|_| !sets_from(case, event, |_| true))?;
        let mut from_now = case.at(event.node).filter(|it| it.moves >= event.moves);
        from_now.all(|it| it.after.is_some() && !it.changes_state()).then_some(())?;
        let evidence = format!(
            "When its timer `{}` expires, {} sends a packet and sets no new timer. It gets no answer that helps, and never asks again.",
            event.text,
            case.name(event.node)
        );
        Clue::at(event, should_set(case, event, Some(sent)), evidence)
    })
}

/// Returns the function that should have set a timer in an event: the one that does so only in another branch, or else
/// the one that sends.
fn should_set(case: &Case, event: &Event, sent: Option<&Effect>) -> Option<Site> {
    let stack = sent.and_then(|sent| case.stack(event, sent));
    let stack = stack.or_else(|| Some(vec![case.source.start(only(case.reachable(event))?)]))?;
    let sets = |site: &Site| {
        let line = case.source.asks_for(site.function, "set_timer")?;
        Some(Site { line, ..*site })
    };
    // The handler may set other timers in its other arms.
    if let Some(site) = stack.iter().skip(1).rev().find_map(sets) {
        return Some(site);
    }
    let is_left_to_callers = |site: &Site| {
        let callers = case.source.callers(site.function);
        callers.len() > 2 || callers.iter().any(|it| !stack.contains(it) && sets(it).is_some())
    };
    match stack[..] {
        [_, callee, ..] if !is_left_to_callers(&callee) => Some(callee),
        _ => stack.first().copied(),
    }
}

/// A packet is lost, and its sender has no timer to repeat it, although it has code to do so.
pub(super) fn gives_up(case: &Case) -> Option<Clue> {
    let records = &case.trace.records;
    records.iter().rev().filter(|_| case.is_never).find_map(|record| {
        let What::Lose { id, why: Loss::Network } = record.what else { return None };
        let event = case.sending(id).filter(|event| event.first("SetTimer").is_none())?;
        let packet = records[event.records.clone()].iter().find_map(|it| match &it.what {
            What::Send { id: sent, packet } if *sent == id => Some(packet),
            _ => None,
        })?;
        let is_same = |it: &What<_>| matches!(it, What::Send { id: other, packet: text } if (other.from, other.to, text) == (id.from, id.to, packet));
        records[event.records.end..].iter().all(|it| !is_same(&it.what)).then_some(())?;
        let sent = event.effects.iter().find(|it| it.of("Request").is_some_and(|it| it.contains(packet)))?;
        let site = should_set(case, event, Some(sent));
        let stack = case.stack(event, sent)?;
        let has_code = stack.iter().skip(1).any(|it| case.source.asks_for(it.function, "set_timer").is_some());
        let is_retry = event.cause == Cause::Timer
            && !sets_from(case, event, |timer| timer == event.text)
            && (records[..event.records.start].iter().any(|it| is_same(&it.what)) || !event.changes_state());
        let is_answer = matches!(event.cause, Cause::Packet(it) if it.from == id.to);
        (is_retry || has_code && !is_answer).then_some(())?;
        let mut run = case.run.clone();
        run.script.fates.insert(id, Fate::After(vec![10 * MILLIS]));
        case.is_kept(&run).then_some(())?;
        let evidence = format!(
            "{} sends a packet to {} and sets no timer. The packet is lost, and is never sent again. If it arrives, the run keeps the guarantee.",
            case.name(id.from),
            case.name(id.to)
        );
        Clue::at(event, site, evidence)
    })
}
