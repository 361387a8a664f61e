//! Rules for atomic commit, which read the indications `Ready`, `Decided` and `Ended`.

use super::Clue;
use super::case::{Case, Cause, Effect, Event};
use super::state::subjects;
use distsys::sim::printed::Printed;

/// An indication about a transaction.
struct Announcement<'a> {
    event: &'a Event,
    effect: &'a Effect,
    kind: &'a str,
    tx: &'a str,
    outcome: &'a str,
}

fn announcements<'a>(case: &'a Case) -> Vec<Announcement<'a>> {
    let events = case.events.iter().filter(|_| case.guarantee.starts_with("atomic_commit"));
    let effects = events.flat_map(|event| event.effects.iter().map(move |effect| (event, effect)));
    let read = |(event, effect): (&'a Event, &'a Effect)| {
        let indication = Printed::parse(effect.of("Indicate")?).ok()?;
        let (tx, outcome) = match indication.parts() {
            [] => return None,
            [tx] => (tx.text(), ""),
            [tx, outcome, ..] => (tx.text(), outcome.name()),
        };
        Some(Announcement { event, effect, kind: indication.name(), tx, outcome })
    };
    effects.filter_map(read).collect()
}

/// A participant that has voted yes ends the transaction without being told how, or the coordinator commits without a
/// new vote.
pub(super) fn acts_alone(case: &Case) -> Option<Clue> {
    let all = announcements(case);
    all.iter().enumerate().filter(|_| !case.is_never).find_map(|(at, &Announcement { event, effect, kind, tx, outcome })| {
        let earlier = || all[..at].iter().filter(|it| it.tx == tx);
        let is_known = earlier().any(|it| it.outcome == outcome);
        let is_ready = earlier().any(|it| it.kind == "Ready" && it.event.node == event.node);
        let is_unprompted = match event.cause {
            Cause::Packet(id) => {
                let mut ready = earlier().filter(|it| it.kind == "Ready");
                kind == "Ended" && !event.text.contains(outcome) && ready.any(|it| it.event.node == id.from)
            }
            _ => true,
        };
        let node = case.name(event.node);
        let evidence = match (kind, outcome) {
            _ if is_known || !is_unprompted => return None,
            ("Ended", _) if is_ready => format!(
                "{node} has voted yes for {tx}, and here it ends {tx} although no node has announced that outcome."
            ),
            ("Decided", "Commit") if case.guarantee.ends_with("validity") => {
                format!("Here {node} decides to commit {tx}, although no vote has just arrived and one is missing.")
            }
            _ => return None,
        };
        Clue::at(event, case.decider(event, effect), evidence)
    })
}

/// A node announces its vote or a commit without a store, and then crashes.
pub(super) fn not_stored(case: &Case) -> Option<Clue> {
    let all = announcements(case);
    all.iter().enumerate().find_map(|(at, &Announcement { event, effect, kind, tx, outcome })| {
        let is_first =
            !all[..at].iter().any(|it| (it.kind, it.tx, it.event.node) == (kind, tx, event.node));
        let mut earlier = case.at(event.node).filter(|it| it.moves <= event.moves);
        let what = match (kind, outcome) {
            _ if !is_first || event.cause == Cause::Recovery || event.first("Store").is_some() => {
                return None;
            }
            ("Ready", _)
                if !earlier
                    .any(|it| it.all("Store").iter().any(|it| subjects(it).contains(&tx))) =>
            {
                "its vote for"
            }
            ("Decided", "Commit") => "its decision to commit",
            _ => return None,
        };
        case.at(event.node).find(|it| it.moves > event.moves && it.cause == Cause::Recovery)?;
        let stack = case.stack(event, effect)?;
        // The recovery announces stored results again, so a helper that it shares cannot be the one to store.
        let in_recovery = case.source.reachable(case.source.handler("on_recovery")?, "");
        let stores = |function| case.source.asks_for(function, "store").is_some();
        let site = match stack[..] {
            [.., last] if !in_recovery.contains(&last.function) || stores(last.function) => {
                Some(last)
            }
            _ => None,
        };
        let evidence = format!(
            "Here {} announces {what} {tx} without storing it, and later it crashes.",
            case.name(event.node)
        );
        Clue::at(event, site, evidence)
    })
}

/// A transaction is still in a node's table of locks after it has ended there.
pub(super) fn keeps_locks(case: &Case) -> Option<Clue> {
    let all = announcements(case);
    let mut ended = all.iter().filter(|it| it.kind == "Ended" && case.guarantee.contains("free"));
    ended.find_map(|&Announcement { event, effect, tx, .. }| {
        let fields = event.after.as_ref()?.fields();
        let (path, _) = fields.iter().find(|(path, field)| {
            path.iter().any(|name| name.contains("lock"))
                && subjects(&field.lines.join(" ")).contains(&tx)
        })?;
        let evidence = format!(
            "Here {tx} ends at {}, but it stays in `{}`.",
            case.name(event.node),
            path.join(".")
        );
        let is_elsewhere =
            case.writers(event, path.last()?).iter().any(|it| !case.function(*it).takes("Context"));
        Clue::at(event, case.stack(event, effect)?.pop().filter(|_| !is_elsewhere), evidence)
    })
}
