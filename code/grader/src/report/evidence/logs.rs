//! Rules for replicated logs, which read the facts about role, term, log and commit length.

use super::Clue;
use super::case::{Case, Cause, Event, Snapshot};
use super::source::{Site, only};
use super::state::subjects;
use distsys::facts::{COMMIT_LENGTH, Fact, FactValue, LOG};
use distsys::node::NodeId;
use distsys::sim::printed::{Entry, mentions};

/// What a node reports about itself.
#[derive(Clone, Copy, Default)]
struct View<'a> {
    leads: bool,
    term: u64,
    log: &'a [String],
    committed: usize,
}

impl<'a> View<'a> {
    fn of(snapshot: &'a Snapshot) -> Self {
        let mut view = View::default();
        for fact in &snapshot.facts {
            view.leads |= Fact::is_leader(fact);
            view.term = fact.term().unwrap_or(view.term);
            match (&*fact.name, &fact.value) {
                (LOG, FactValue::List(log)) => view.log = log,
                (COMMIT_LENGTH, FactValue::Number(length)) => view.committed = *length as usize,
                _ => {}
            }
        }
        view
    }

    /// Returns the views before and after an event.
    fn around(event: &'a Event) -> Option<(Self, Self)> {
        Some((View::of(&event.before), View::of(event.after.as_ref()?)))
    }

    /// Returns the view of a node at the time of an event.
    fn at(case: &'a Case, node: NodeId, event: &Event) -> Self {
        let last = case.at(node).rfind(|it| it.moves <= event.moves);
        last.map(|it| View::of(it.after.as_ref().unwrap_or(&it.before))).unwrap_or_default()
    }

    /// Returns the term of the last entry and the length, by which logs are compared.
    fn end(&self) -> Option<(u64, usize)> {
        let Some(last) = self.log.last() else { return Some((0, 0)) };
        Some((parsed(last)?.term, self.log.len()))
    }
}

/// Parses an entry. A malformed one gives no clue, because the guarantees report it themselves.
fn parsed(entry: &str) -> Option<Entry<'_>> {
    Entry::parse(entry).ok()
}

/// Returns the first event in which a node gives up its vote, an entry or its term without a reason.
pub(super) fn unjustified_change(case: &Case) -> Option<Clue> {
    let has_terms = case.events.first()?.before.facts.iter().any(|fact| fact.term().is_some());
    let events = case.events.iter().filter(|it| has_terms && it.cause != Cause::Recovery);
    events.filter(|event| event.changes_state()).find_map(|event| {
        let (before, after) = View::around(event)?;
        if let Some(clue) = changes_vote(case, event).filter(|_| before.term == after.term) {
            return Some(clue);
        }
        let Cause::Packet(id) = event.cause else { return None };
        let (_, sender) = View::around(case.sending(id)?)?;
        if sender.term < before.term {
            return obeys_the_past(case, event, sender);
        }
        // The sender may have appended more since it sent the packet.
        let now = Some(View::at(case, id.from, event)).filter(|it| it.term == sender.term);
        sender.leads.then_some(())?;
        truncates(case, event, now.unwrap_or(sender))
            .or_else(|| commits_unchecked(case, event, sender))
    })
}

/// Returns the name of the field with the vote, and the vote before and after an event, if it changes.
fn vote(event: &Event) -> Option<(String, Option<String>, Option<String>)> {
    let (before, after) = (event.before.fields(), event.after.as_ref()?.fields());
    let (path, old) = before.iter().find(|(path, field)| {
        path.last().is_some_and(|it| it.contains("vot"))
            && matches!(&*field.lines[0], "None" | "Some(")
    })?;
    let new = after.get(path).filter(|new| *new != old)?;
    Some((path.last()?.clone(), old.lines.get(1).cloned(), new.lines.get(1).cloned()))
}

fn changes_vote(case: &Case, event: &Event) -> Option<Clue> {
    let (field, old, new) = vote(event).filter(|_| case.guarantee.contains("election_safety"))?;
    let (node, old) = (case.name(event.node), old?);
    if let Some(new) = new {
        let site = event.first("Store").and_then(|store| case.sole_decider(event, store));
        return Clue::at(
            event,
            site,
            format!("{node} has voted for {old}, and here it votes for {new} in the same term."),
        );
    }
    let clears = |site: &Site| {
        case.function(*site).name != "apply" && case.function(*site).line_of(&["None"]).is_some()
    };
    let store =
        event.effects.iter().find(|it| it.of("Store").is_some_and(|it| mentions(it, "None")));
    let stack = store.and_then(|store| case.stack(event, store)).unwrap_or_default();
    let writer = || only(case.writers(event, &field).into_iter().filter(clears));
    let evidence =
        format!("Here {node} forgets its vote for {old}, although its term stays the same.");
    Clue::at(event, stack.into_iter().rfind(clears).or_else(writer), evidence)
}

/// A packet of an earlier term changes a node.
fn obeys_the_past(case: &Case, event: &Event, sender: View) -> Option<Clue> {
    // A message of a client is valid in any term.
    let is_forwarded = !sender.leads && !subjects(&event.text).is_empty();
    (!is_forwarded && !case.is_never && case.is_kept_without(event)).then_some(())?;
    let (handler, text) = case.handler(event)?;
    // A function that clears the vote is the one that adopts a higher term.
    let is_for_this_packet = |called: &usize| {
        let function = &case.source.functions[*called];
        case.source.callers(*called).len() == 1
            && function.takes("term")
            && function.line_of(&["None"]).is_none()
    };
    let called: Vec<_> = case.source.calls(handler, &text).into_iter().map(|(it, _)| it).collect();
    // The check belongs to the function that is given the packet's term.
    let site = match called.into_iter().filter(is_for_this_packet).collect::<Vec<_>>()[..] {
        [] => Some(handler),
        [function] => Some(function),
        _ => None,
    };
    let (node, term) = (case.name(event.node), View::of(&event.before).term);
    let evidence = format!(
        "This packet was sent in term {}, and it changes the state of {node}, which is in term {term}. Without it, the run keeps the guarantee.",
        sender.term
    );
    Clue::at(event, site.map(|it| case.source.start(it)), evidence)
}

/// Returns the line that decides on the first store that changes the log.
fn log_writer(case: &Case, event: &Event) -> Option<Site> {
    let cuts = case.caller_of(event, &["truncate"]).filter(|it| case.function(*it).name != "apply");
    if let Some(site) = cuts.filter(|site| case.function(*site).decides()) {
        return Some(site);
    }
    let mut stores = event.effects.iter().filter(|it| it.of("Store").is_some());
    let skipped =
        usize::from(View::around(event).is_some_and(|(before, after)| before.term != after.term));
    case.decider(event, stores.nth(skipped)?)
}

/// A follower drops an entry that its leader has at the same index.
fn truncates(case: &Case, event: &Event, leader: View) -> Option<Clue> {
    let (before, after) = View::around(event)?;
    let entry = before.log.get(after.log.len()).filter(|_| before.log.starts_with(after.log))?;
    leader.log.starts_with(&before.log[..=after.log.len()]).then_some(())?;
    let evidence = format!(
        "Here {} removes {} from its log, although its leader has the same entry at that index and nothing in the packet conflicts with it.",
        case.name(event.node),
        parsed(entry)?.message
    );
    Clue::at(event, log_writer(case, event), evidence)
}

/// A follower commits an entry that its leader does not have.
fn commits_unchecked(case: &Case, event: &Event, leader: View) -> Option<Clue> {
    let (before, after) = View::around(event)?;
    let at =
        (before.committed..after.committed).find(|&at| after.log.get(at) != leader.log.get(at))?;
    // If the packet has the right entry, it was not written. If it has no list of entries, its sender must check.
    let has_it = leader
        .log
        .get(at)
        .and_then(|it| parsed(it))
        .is_some_and(|it| event.text.contains(it.message));
    let site = event
        .first("Indicate")
        .and_then(|it| case.decider(event, it))
        .filter(|_| !has_it && event.text.contains('['));
    let evidence = format!(
        "Here {} commits {}, although its leader does not have this entry, and the packet does not confirm it.",
        case.name(event.node),
        parsed(after.log.get(at)?)?.message
    );
    Clue::at(event, site, evidence)
}

/// A majority had a committed entry, and a later leader lacks it: it was committed too early, or a voter was too generous.
pub(super) fn lost_entry(case: &Case) -> Option<Clue> {
    let views = || case.events.iter().filter_map(|event| Some((event, View::around(event)?)));
    let mut elected =
        views().filter(|(_, (before, after))| after.leads && !before.leads && !case.is_never);
    elected.find_map(|(election, (winner, _))| {
        let mut commits = views().filter(|(_, (_, it))| it.leads && it.term < winner.term);
        let (commit, leader, at) = commits.find_map(|(event, (before, after))| {
            let at = (before.committed..after.committed).find(|&at| winner.log.get(at) != after.log.get(at))?;
            Some((event, after, at))
        })?;
        let entry = leader.log.get(at)?;
        let has_it = |node: &NodeId| View::at(case, *node, commit).log.get(at) == Some(entry);
        if 2 * NodeId::all(case.trace.nodes).filter(has_it).count() <= case.trace.nodes as usize {
            return None;
        }
        let newest = parsed(leader.log.get(leader.committed - 1)?)?.term;
        if newest < leader.term && winner.end()?.0 > newest {
            let evidence = format!(
                "Here {}, the leader of term {}, commits {} of term {} because a majority has it, but no entry of its own term. {} later wins an election without it.",
                case.name(commit.node),
                leader.term,
                parsed(entry)?.message,
                parsed(entry)?.term,
                case.name(election.node)
            );
            let counts = |site: &Site| case.function(*site).speaks_of(&["match", "acked", "majority", "quorum"]);
            let stack = commit.first("Indicate").and_then(|it| case.stack(commit, it));
            return Clue::at(commit, stack.and_then(|it| it.into_iter().rfind(counts)), evidence);
        }
        generous_vote(case, election, winner)
    })
}

fn generous_vote(case: &Case, election: &Event, winner: View) -> Option<Clue> {
    let end = winner.end()?;
    let event = case.events.iter().find(|event| {
        let is_asked = matches!(event.cause, Cause::Packet(id) if id.from == election.node);
        let is_ahead = View::around(event)
            .is_some_and(|(_, it)| it.term == winner.term && it.end().is_some_and(|own| own > end));
        is_asked
            && is_ahead
            && vote(event).is_some_and(|(.., new)| new == Some(format!("{:?}", election.node)))
    })?;
    let store = event.effects.iter().rfind(|it| it.of("Store").is_some());
    let site = store.and_then(|store| case.decider(event, store)).and_then(|site| {
        let mut conditions = case.conditions(site);
        conditions
            .retain(|it| !case.source.functions[*it].fields().iter().any(|it| it.contains("vot")));
        match conditions[..] {
            [] => Some(site),
            [condition] => Some(case.source.start(condition)),
            _ => None,
        }
    });
    let (node, candidate) = (case.name(event.node), case.name(election.node));
    let evidence = format!(
        "Here {node} votes for {candidate}, although the log of {candidate} is less up to date than its own."
    );
    Clue::at(event, site, evidence)
}
