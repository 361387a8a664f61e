//! Names the faults that a violation needs, so that the screen has them even if it lacks their events.

use super::entry::Entry;
use super::history::History;
use super::short::{COLUMNS, cut, flowed, value};
use distsys::draw::Style;
use distsys::draw::story::Times;
use distsys::layer::Time;
use distsys::node::ms;
use distsys::sim::{Record, Text, What};
use std::iter::successors;

/// Up to this many faults get a row each, with the text of their packets.
const FEW: usize = 6;
/// The greatest number of characters that are shown of a packet.
const PACKET: usize = 60;

/// A fault without which the run keeps its guarantee.
pub(crate) struct Needed {
    at: Time,
    /// The record of an entry that shows it, if one can.
    shown_by: Option<usize>,
    /// The record that sends its packet, if that is lost.
    lost: Option<usize>,
    /// The words before the packet, the packet, and the words after it.
    words: [String; 3],
}

impl Needed {
    /// Describes the fault with this index among the records of a whole run, because a packet may arrive after the violation.
    pub(crate) fn of(records: &[Record<Text>], index: usize, style: &Style) -> Option<Needed> {
        let Record { at, node, ref what, cause, .. } = *records.get(index)?;
        let cause = cause.map(|it| it as usize);
        let at_once = records[index..].iter().take_while(|it| it.at == at);
        let (text, shown_by) = match what {
            What::Lose { .. } | What::Duplicate { .. } | What::Receive { .. } => {
                return Needed::of_packet(records, index, style);
            }
            What::Cut { .. } => {
                let link = |it: &Record<Text>| match it.what {
                    What::Cut { to } => Some(format!("{}→{}", style.name(it.node), style.name(to))),
                    _ => None,
                };
                let links: Vec<_> = at_once.map_while(link).collect();
                (format!("links are cut: {}", links.join(", ")), index + links.len() - 1)
            }
            What::Crash { .. } => (format!("{} crashes", style.name(node)), cause.unwrap_or(index)),
            What::Recover => (format!("{} recovers", style.name(node)), index),
            What::Pause => (format!("{} pauses", style.name(node)), index),
            What::Clock { .. } => (format!("{}'s clock changes", style.name(node)), index),
            _ => return None,
        };
        let words = [text, String::new(), String::new()];
        Some(Needed { at, shown_by: Some(shown_by), lost: None, words })
    }

    fn of_packet(records: &[Record<Text>], index: usize, style: &Style) -> Option<Needed> {
        let mut causes = successors(Some(index), |it| Some(records[*it].cause? as usize));
        let (sent, id, packet) = causes.find_map(|it| match &records[it].what {
            What::Send { id, packet } => Some((it, id, packet)),
            _ => None,
        })?;
        let at = records[sent].at;
        let (fate, shown_by, lost) = match records[index].what {
            What::Lose { .. } => ("is lost".to_string(), None, Some(sent)),
            What::Duplicate { .. } => ("is duplicated".to_string(), None, None),
            _ => (format!("takes {}", ms(records[index].at - at)), Some(index), None),
        };
        let words = [
            format!("{}'s packet", style.name(id.from)),
            format!(" {}", cut(&value(packet), PACKET)),
            format!(" to {} {fate}", style.name(id.to)),
        ];
        Some(Needed { at, shown_by, lost, words })
    }

    /// Returns the records of the event that sends its lost packet, and of the event whose packet this one answers.
    pub(super) fn events(&self, history: &History) -> impl Iterator<Item = usize> {
        let event = |effect: usize| Some(history.trace.records.get(effect)?.cause? as usize);
        let answer = self.lost.and_then(event);
        let request = answer.and_then(|it| history.sending(it)).and_then(event);
        answer.into_iter().chain(request)
    }

    /// Returns whether the entry shows it. Above another layer, an entry does not say when its packet was sent.
    fn is_shown_by(&self, entry: &Entry) -> bool {
        let is_about_a_packet = !self.words[1].is_empty();
        self.shown_by == Some(entry.record)
            && (!is_about_a_packet || entry.head.contains(", sent at "))
    }
}

/// Returns rows for the faults that these entries do not show.
pub(super) fn rows(needed: &[Needed], shown: &[&Entry], times: Times) -> Vec<String> {
    let mut missing: Vec<_> =
        needed.iter().filter(|it| !shown.iter().any(|entry| it.is_shown_by(entry))).collect();
    missing.sort_by_key(|it| it.at);
    let is_brief = needed.len() > FEW;
    let row = |Needed { at, words: [before, packet, after], .. }: &Needed| {
        format!("at {}, {before}{}{after}", times.ms(*at), if is_brief { "" } else { packet })
    };
    let rows: Vec<_> = missing.into_iter().map(row).collect();
    if is_brief { flowed(&[], &rows, COLUMNS - 2, rows.len()) } else { rows }
}
