//! Texts beside lifelines.

use super::super::Style;
use super::super::label::cut;
use super::super::layers::bare;
use super::super::story::{Story, Times};
use super::super::transcript::{clock_text, facts_text, forgery_text};
use super::{Look, MarkKind};
use contract::node::{NodeId, Time};
use simulator::trace::What;

/// Returns the text beside the lifeline for this record, and its appearance.
pub(super) fn side_text(story: &Story, style: &Style, index: usize) -> Option<(String, Look)> {
    let annotations = &story.annotations;
    if let Some(text) = annotations.asides.get(&index) {
        return Some((text.clone(), Look::Request));
    }
    let (usual, look) = usual_side_text(story, style, index)?;
    let text = annotations.labels.get(&index).cloned().unwrap_or(usual);
    let look = if annotations.faded.contains(&index) { Look::Note } else { look };
    let is_removed = annotations.labels.get(&index).is_some_and(String::is_empty);
    (!is_removed).then_some((text, look))
}

fn usual_side_text(story: &Story, style: &Style, index: usize) -> Option<(String, Look)> {
    let label = |text: &str| abridged(&(style.label)(text), style.width);
    let short = |text: &str| cut(text, style.width);
    Some(match &story.trace.records[index].what {
        What::Request { request, .. } => (label(request), Look::Request),
        What::Deliver { indication } => (label(indication), Look::Deliver),
        What::Store { changes } => {
            let changes: Vec<_> =
                changes.iter().map(|change| (style.label)(bare(change))).collect();
            let text = format!("store {}", changes.join(", "));
            (in_lines(&text, style.width).unwrap_or_else(|| short(&text)), Look::Note)
        }
        What::Receive { .. } => {
            let never = story.never.contains(&index).then_some(if style.goes_on {
                "not delivered yet"
            } else {
                "never delivered"
            });
            let waits = if story.has_buffers() { "buffered" } else { "pending" };
            let text = story.held_until(index).map(|_| waits).or(never)?;
            (text.to_string(), Look::Note)
        }
        What::Timeout { timer, .. } => (label(bare(timer)), Look::Note),
        What::Choose { choice } => (format!("random number: {}", choice.answer), Look::Note),
        What::Facts { facts } if style.show.facts => (short(&facts_text(facts)), Look::Note),
        What::Facts { .. } => (short(story.turns.get(&index)?.says.as_ref()?), Look::Note),
        What::Crash { .. } => ("crash".to_string(), Look::Fault),
        What::Recover => ("recovery".to_string(), Look::Note),
        What::Pause => ("pause".to_string(), Look::Note),
        What::Resume => ("resumes".to_string(), Look::Note),
        What::Slow { lag: 0 } => ("normal speed".to_string(), Look::Note),
        What::Slow { .. } => ("slow".to_string(), Look::Note),
        What::Clock { clock } => (short(&clock_text(*clock)), Look::Note),
        What::Forge { forgery, .. } => (short(&forgery_text(*forgery)), Look::Fault),
        What::Betray => ("turns traitor".to_string(), Look::Fault),
        What::Endless => ("endless loop".to_string(), Look::Fault),
        _ => return None,
    })
}

/// Shortens a label to `width` characters, after a whole clause if that fills half of the room. The clause that names
/// a term is kept, because the term decides whether a packet is accepted.
pub(super) fn abridged(label: &str, width: usize) -> String {
    if let Some(lines) = in_lines(label, width) {
        return lines;
    }
    let short = cut_before(", ", label, width);
    let Some((head, rest)) = label.split_once(", term ") else { return short };
    let term = format!(", term {}", rest.split(',').next().unwrap_or(rest));
    match width.checked_sub(term.chars().count()) {
        Some(room @ 1..) if !short.contains(&term) => {
            let entries = head.split(" after ").next().unwrap_or(head);
            cut_before(" ", entries, room) + &term
        }
        _ => short,
    }
}

/// Breaks a label into lines of `width` characters if it spells out a value, as in `Disk(term=1, vote=B)`, because any
/// of its parts may be the one that matters.
fn in_lines(label: &str, width: usize) -> Option<String> {
    is_spelled(label).then(|| broken(&cut(label, width.saturating_mul(4)), width))
}

/// Returns whether a label has the name of a type or a variant with its bracket, or is a tuple or a dictionary of Python.
pub(super) fn is_spelled(label: &str) -> bool {
    let mut words = label.split_inclusive(|c: char| !c.is_alphanumeric());
    words.any(|word| word.starts_with(char::is_uppercase) && word.ends_with('('))
        || matches!(label.as_bytes(), [b'(' | b'{', b'\'', ..])
}

/// Breaks a label, which may have been broken before, inside as few brackets as possible. Words stay whole.
pub(super) fn broken(label: &str, width: usize) -> String {
    let blank = |line: &str| if line.ends_with(['(', '=']) { "" } else { " " };
    let whole: String = label.lines().flat_map(|line| [line, blank(line)]).collect();
    let (mut lines, mut rest) = (Vec::new(), whole.trim_end());
    while let Some((limit, _)) = rest.char_indices().nth(width) {
        let (mut depth, mut best) = (0, None);
        for (at, c) in rest.char_indices() {
            depth += i32::from("([{".contains(c)) - i32::from(")]}".contains(c));
            if " (=".contains(c) && (at + usize::from(c != ' ') <= limit || best.is_none()) {
                best = best.max(Some((at >= width / 4, -depth, c != '=', at + 1)));
            }
        }
        let Some((.., end)) = best else { break };
        lines.push(rest[..end].trim_end());
        rest = &rest[end..];
    }
    lines.push(rest);
    lines.join("\n")
}

/// Cuts a text like [`cut`], but before the last separator in the second half of the room, if there is one.
fn cut_before(separator: &str, text: &str, width: usize) -> String {
    let heads = text.match_indices(separator).map(|(at, _)| &text[..at]);
    match heads.filter(|head| (width / 2..width).contains(&head.chars().count())).last() {
        Some(head) if text.chars().count() > width => format!("{head}…"),
        _ => cut(text, width),
    }
}

/// Returns the text for a time span that is left out.
pub(super) fn break_text(times: Times, span: Time) -> String {
    format!("+{}", times.rough(span))
}

/// Returns the mark on the lifeline for this event, if it has one.
pub(super) fn mark(story: &Story, index: usize) -> Option<MarkKind> {
    Some(match story.trace.records[index].what {
        What::Request { .. } => MarkKind::Request,
        What::Deliver { .. } => MarkKind::Deliver,
        What::Store { .. } => MarkKind::Store,
        What::Timeout { .. } | What::Pause => MarkKind::Tick,
        What::Choose { .. }
        | What::Facts { .. }
        | What::Slow { .. }
        | What::Clock { .. }
        | What::Betray => MarkKind::Note,
        What::Crash { .. } | What::Endless => MarkKind::Crash,
        What::Recover | What::Resume => MarkKind::Back,
        _ if story.annotations.needs(index) => MarkKind::Tick,
        _ => return None,
    })
}

/// Returns the links that these records cut or heal.
pub(super) fn links(story: &Story, records: &[usize]) -> Vec<(NodeId, NodeId)> {
    let link = |&index: &usize| match &story.trace.records[index].what {
        What::Cut { to } | What::Heal { to } => Some((story.trace.records[index].node, *to)),
        _ => None,
    };
    records.iter().filter_map(link).collect()
}

/// Describes cut or healed links: `C cut off` for all links of a node, `A–B cut` for both directions, and `A→B cut` for
/// one direction.
pub(super) fn links_text(story: &Story, style: &Style, records: &[usize]) -> String {
    let links = links(story, records);
    let verb = match story.trace.records[records[0]].what {
        What::Cut { .. } => "cut",
        _ => "healed",
    };
    let touches = |node: &NodeId| links.iter().all(|&(from, to)| from == *node || to == *node);
    let all = 2 * u64::from(story.trace.nodes).saturating_sub(1);
    if all > 2
        && links.len() as u64 == all
        && let Some(node) = NodeId::all(story.trace.nodes).find(touches)
    {
        let verb = if verb == "cut" { "cut off" } else { "reconnected" };
        return cut(&format!("{} {verb}", style.name(node)), style.width);
    }
    let mut parts = Vec::new();
    for &(from, to) in &links {
        let both = links.contains(&(to, from));
        if both && from > to {
            continue;
        }
        let between = if both { "–" } else { "→" };
        parts.push(format!("{}{between}{}", style.name(from), style.name(to)));
    }
    cut(&format!("{} {verb}", parts.join(", ")), style.width)
}

/// Returns the gaps between the neighbouring nodes that these links connect, each with the number of the column to its
/// left.
pub(super) fn gaps_of(links: &[(NodeId, NodeId)], columns: usize) -> Vec<usize> {
    let ends = |&(a, b): &(NodeId, NodeId)| (a.0.min(b.0) as usize, a.0.max(b.0) as usize);
    let neighbours = |&gap: &usize| links.iter().any(|link| ends(link) == (gap, gap + 1));
    (0..columns.saturating_sub(1)).filter(neighbours).collect()
}
