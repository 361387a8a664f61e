//! How runs of Raft are drawn.

#[cfg(feature = "raft")]
use crate::registers;
use figures::story::Flight;
use figures::{Layers, Show, Style, label};

/// How runs of Raft are drawn: packets without entries are faint.
pub fn style() -> Style {
    let show = Show { timers: false, stores: false, choices: false, facts: false };
    let quiet = |text: &str| text.contains("suffix: []") || text.contains("LogResponse {");
    // Packets from a node to itself need no arrow.
    let omit = |flight: &Flight| flight.id.from == flight.id.to;
    let layers = Layers::Packets;
    Style { show, label: words, quiet, omit, layers, width: 36, ..Style::default() }
}

/// How runs of a store on Raft are drawn.
#[cfg(feature = "raft")]
pub(super) fn of_store() -> Style {
    let words = |text: &str| in_short(text).unwrap_or_else(|| (registers::style().label)(text));
    Style { label: words, ..style() }
}

/// Returns the short label of a record. Messages of another implementation of Raft may have other
/// fields, and then get the usual label.
fn words(text: &str) -> String {
    in_short(text).unwrap_or_else(|| label(text))
}

fn in_short(text: &str) -> Option<String> {
    if text.contains("VoteRequest {") || text.contains("VoteResponse {") {
        return vote(text);
    }
    if text.contains("LogRequest {") {
        let after = |length| if length == "0" { String::new() } else { format!(" after {length}") };
        let (after, entries) = (after(number(text, "prefix_len: ")?), entries(text));
        let what = if entries.is_empty() { "heartbeat" } else { "append " };
        let (term, commit) = (number(text, "term: ")?, number(text, "leader_commit: ")?);
        return Some(format!("{what}{entries}{after}, term {term}, {commit} committed"));
    }
    if text.contains("LogResponse {") {
        let term = number(text, "term: ")?;
        return Some(match verdict(text)? {
            true => format!("has {}, term {term}", number(text, "ack: ")?),
            false => format!("refuses, term {term}"),
        });
    }
    if text.contains("Standing {") {
        let leads =
            number(text, "leads: Some((").map(|length| format!("leads, {length} committed"));
        let leads = leads.unwrap_or("does not lead".to_string());
        return Some(format!("term {}, {leads}", number(text, "term: ")?));
    }
    if text.starts_with("Read(OpId") {
        return Some("read".to_string());
    }
    let (_, forwarded) = text.split_once("Forward {")?.1.split_once("msg: ")?;
    Some(format!("forward {}", message(forwarded.rsplit_once(" }")?.0)))
}

/// Returns the question of a candidate, or the answer. The length and the last term of an empty log go without saying.
fn vote(text: &str) -> Option<String> {
    let vote = if text.contains("PreVote") { "pre-vote" } else { "vote" };
    if text.contains("VoteResponse {") {
        let (says, term) = (if verdict(text)? { "yes" } else { "no" }, number(text, "term: ")?);
        return Some(match vote {
            "vote" => format!("{says}, term {term}"),
            _ => format!("{vote}: {says}, term {term}"),
        });
    }
    let log = match number(text, "c_log_length: ")? {
        "0" => String::new(),
        length => format!(" log {length}/{}", number(text, "c_log_term: ")?),
    };
    Some(format!("{vote} in term {}?{log}", number(text, "c_term: ")?))
}

/// Returns the number after a name.
fn number<'a>(text: &'a str, name: &str) -> Option<&'a str> {
    let (_, rest) = text.split_once(name)?;
    let digits = rest.split(|c: char| !c.is_ascii_digit()).next()?;
    (!digits.is_empty()).then_some(digits)
}

/// Returns whether an answer is yes.
fn verdict(text: &str) -> Option<bool> {
    match (text.contains("true"), text.contains("false")) {
        (true, _) => Some(true),
        (_, true) => Some(false),
        _ => None,
    }
}

/// The entries in a packet, each with its term.
fn entries(text: &str) -> String {
    let entries = text.split("Entry { term: ").skip(1).filter_map(|entry| {
        let (term, _) = entry.split_once(',')?;
        let (_, msg) = entry.split_once("msg: ")?;
        let (msg, _) = msg.split_once(" }]").or(msg.rsplit_once(" }, "))?;
        Some(format!("{}/{term}", message(msg)))
    });
    entries.collect::<Vec<_>>().join(" ")
}

/// Returns the label of a message in the log: the word of the application, or the value that a
/// store sets.
fn message(text: &str) -> String {
    let app = text.strip_prefix("App(").and_then(|text| text.strip_suffix(')')).unwrap_or(text);
    match app.strip_prefix("(OpId {").and_then(|set| set.split_once("}, ")) {
        Some((_, set)) => label(&format!("({set}")).replace(", ", "="),
        None => label(app),
    }
}
