//! Lays out as many of the ranked entries as fit on a screen.

use super::effect::{Action, Effect};
use super::entry::{Entry, Focus};
use super::short::{COLUMNS, cut, flowed, shortened, width};
use std::ops::Range;

/// The greatest number of lines for the state and the events. If all events take at most `FEW`, each effect and change has a line.
const LINES: usize = 32;
const FEW: usize = 12;

/// Returns the first entries that fit, in the order of the run, and their lines. `above` counts the other lines that a
/// screen with some entries has.
pub(super) fn fitting<'a>(
    ranked: &[&'a Entry],
    above: impl Fn(&[&Entry]) -> usize,
) -> (Vec<&'a Entry>, Vec<String>) {
    let first = |count: usize| {
        let mut shown = ranked[..count].to_vec();
        shown.sort_by_key(|entry| entry.record);
        let lines = lines(&shown);
        (shown, lines)
    };
    (0..=ranked.len().min(LINES))
        .map(first)
        .rfind(|it| above(&it.0) + it.1.len() <= LINES)
        .unwrap_or_default()
}

fn lines(shown: &[&Entry]) -> Vec<String> {
    let indent = shown.iter().map(|entry| entry.time.len()).max().unwrap_or(0);
    let columns = COLUMNS - indent - 4;
    let is_short = shown.iter().map(|entry| 1 + entry.rows().len()).sum::<usize>() <= FEW;
    let mut lines = Vec::new();
    for (place, entry) in shown.iter().enumerate() {
        let later = &shown[place + 1..];
        let mut rows =
            if is_short { in_full(entry, later, columns) } else { in_brief(entry, later, columns) };
        match entry.focus {
            Some(Focus::Breaks) => rows.push("^^^ the guarantee is broken here".to_string()),
            Some(Focus::Conflicts) => rows.push("(conflicts with the final event)".to_string()),
            Some(Focus::Last) | None => {}
        }
        lines.push(format!("{:>indent$}  {}", entry.time, rows.remove(0)));
        lines.extend(rows.iter().map(|row| format!("{:indent$}    {row}", "")));
    }
    lines
}

/// Returns the head of an entry, and a row for each effect and change.
fn in_full(entry: &Entry, later: &[&Entry], columns: usize) -> Vec<String> {
    let mut rows = head(entry, columns);
    let mut whole = entry.clone();
    whole.effects.retain(|it| !seems_undone(it, entry, later));
    for row in whole.rows() {
        let mut causes = entry.causes.iter().map(|&index| &entry.effects[index]);
        let cause = causes.find(|it| it.to_string() == row);
        rows.push(cause.map_or_else(|| shortened(&row, columns), |it| with_line(it, columns)));
    }
    rows
}

/// Returns the head of an entry, and its changes and effects in a few rows. An effect that causes an entry in focus begins a
/// row of its own, so that it is never left out.
fn in_brief(entry: &Entry, later: &[&Entry], columns: usize) -> Vec<String> {
    let mut causes: Vec<_> =
        (0..entry.effects.len()).filter(|it| entry.causes.contains(it)).collect();
    causes.push(entry.effects.len());
    let mut rows = head(entry, columns);
    let first = effects(entry, 0..causes[0], later);
    if entry.focus.is_some() {
        rows = flowed(&flowed(&rows, &changes(entry), columns, 3), &first, columns, 4);
    } else {
        rows = flowed(&rows, &[changes(entry), first].concat(), columns, 3);
    }
    for pair in causes.windows(2) {
        rows.push(with_line(&entry.effects[pair[0]], columns));
        rows = flowed(&rows, &effects(entry, pair[0] + 1..pair[1], later), columns, rows.len() + 1);
    }
    rows
}

/// Shortens an effect, but keeps the number of its line and its first words.
fn with_line(effect: &Effect, columns: usize) -> String {
    let whole = effect.to_string();
    if width(&whole) <= columns {
        return whole;
    }
    let line = cut(&effect.line, columns / 3);
    line.clone() + &shortened(&whole[effect.line.len()..], columns - width(&line))
}

/// Returns the head of an entry. A long one takes two lines, because most mistakes show in the fields of a packet.
fn head(entry: &Entry, columns: usize) -> Vec<String> {
    let head = shortened(&entry.head, columns * 4 / 3);
    let gaps = head.match_indices(' ').map(|it| it.0);
    let end = head.rfind(" from ").unwrap_or(columns).min(columns);
    let mut lines = match gaps.take_while(|&at| at <= end).last() {
        Some(at) if width(&head) > columns => {
            vec![head[..at].to_string(), shortened(&head[at + 1..], columns)]
        }
        _ => vec![head],
    };
    if entry.does_nothing() {
        lines = flowed(&lines, &["(does nothing)".to_string()], columns, 3);
    }
    if entry.is_endless {
        lines = flowed(&lines, &["(repeats until the end)".to_string()], columns, 3);
    }
    lines
}

/// Returns these effects of an entry in brief, and its crash after the last one. Only an entry in focus has their lines. Stores
/// matter only before a recovery, and a packet is shown whole where it arrives.
fn effects(entry: &Entry, part: Range<usize>, later: &[&Entry]) -> Vec<String> {
    let is_last = part.end == entry.effects.len();
    let will_recover = later.iter().any(|it| it.node == entry.node && it.is_recovery);
    let has_timers = entry.focus.is_some() && (entry.is_recovery || entry.effects.len() == 1);
    let mut effects = Vec::new();
    for mut effect in entry.effects[part].iter().cloned() {
        if seems_undone(&effect, entry, later) {
            continue;
        }
        match &mut effect.action {
            Action::Store(_) if !will_recover => continue,
            Action::SetTimer { .. } if !has_timers => continue,
            Action::Send(packet) => {
                let receipt = format!("{packet} from {}", entry.node);
                let mut words = packet.split(|it: char| !it.is_alphanumeric() && it != '_');
                if later.iter().any(|it| it.head.contains(&receipt))
                    && let Some(name) = words.find(|it| !it.is_empty())
                    && width(packet) > width(name) + 8
                {
                    *packet = format!("{name}…");
                }
            }
            _ => {}
        }
        let text = effect.text();
        effects.push(if entry.focus.is_some() { format!("{}: {text}", effect.line) } else { text });
    }
    effects.extend(entry.crash.clone().filter(|_| is_last));
    effects
}

/// Returns whether the effect cancels a timer that expires later on the screen, without a sure sign that it is set again.
fn seems_undone(effect: &Effect, entry: &Entry, later: &[&Entry]) -> bool {
    let Action::CancelTimer(cancelled) = &effect.action else { return false };
    let own = || later.iter().copied().filter(|it| it.node == entry.node);
    let Some(expiry) = own().position(|it| it.timer.as_ref() == Some(cancelled)) else {
        return false;
    };
    let sets =
        |it: &Effect| matches!(&it.action, Action::SetTimer { timer, .. } if timer == cancelled);
    let mut between = [entry].into_iter().chain(own().take(expiry));
    !between.any(|it| it.causes.iter().any(|&index| sets(&it.effects[index])))
}

/// Returns the changes of an entry, the long ones last.
fn changes(entry: &Entry) -> Vec<String> {
    let mut changes: Vec<_> = entry.news().map(ToString::to_string).collect();
    changes.sort_by_key(|it| width(it) / 50);
    changes
}
