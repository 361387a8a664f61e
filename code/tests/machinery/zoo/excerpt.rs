//! Selects the part to draw of a run that breaks a guarantee.

use super::evidence::{Evidence, is_fault, role};
use distsys::draw::Style;
use distsys::draw::layout::Layout;
use distsys::draw::logs::Log;
use distsys::facts::{self, Fact, FactValue};
use distsys::scenarios::Report;
use distsys::sim::trace::{Loss, Record};
use distsys::sim::{Text, Trace, What};
use distsys::spec::Kind;
use std::collections::{BTreeMap, BTreeSet};
use std::mem;

/// Maximum number of records in a short run.
const SHORT: usize = 150;
/// Maximum number of records in the beginning of a run, most of which belong to layers that are not drawn.
const LONG: usize = 400;
/// Maximum height of a figure that fits on a screen, in pixels.
const SCREEN: i32 = 860;
/// Maximum height of a figure that a reader can follow, in pixels.
const HIGHEST: i32 = 1500;
/// Maximum number of bytes in an entry of a log that a label spells out.
const LONGEST_ENTRY: usize = 12;
/// Number of records that are shown after the evidence, in a run that then repeats itself.
const AFTERWARDS: usize = 40;

/// Part of a run that fits into a figure.
pub(super) struct Excerpt {
    /// The part, which has all of the run's evidence.
    pub(super) shown: Evidence,
    /// End of the caption that names the omissions; empty if there are none.
    pub(super) left_out: &'static str,
}

impl Excerpt {
    /// Returns the part to draw of a run that breaks the guarantee named `broken`.
    pub(super) fn of(report: &Report, broken: &str, style: &Style) -> Excerpt {
        let violation = report.breaks(broken).expect("it breaks the guarantee");
        let mut guarantees = report.verdicts.iter().map(|(guarantee, _)| guarantee);
        let endless = guarantees.any(|it| it.name == broken && it.kind == Kind::Liveness);
        let shown = Evidence::of(&report.trace, violation, endless);
        let whole = Excerpt { shown, left_out: "" }.with_few_facts();
        let is_short = whole.shown.trace.records.len() <= SHORT;
        if endless && !is_short && report.trace.records.iter().any(|it| role(it).is_some()) {
            whole.as_drawn(style).routine(style)
        } else if endless && (is_short || whole.fits(whole.least_length(), HIGHEST, style)) {
            whole.beginning(style)
        } else if is_short && whole.height(style) <= HIGHEST {
            whole
        } else {
            whole.as_drawn(style).ending(style)
        }
    }

    /// Returns the number of records up to the last one of the evidence.
    fn least_length(&self) -> usize {
        self.shown.records().last().map_or(0, |last| last + 1)
    }

    fn height(&self, style: &Style) -> i32 {
        Layout::of(&self.shown.trace, style).height
    }

    /// Returns whether a figure of this height has room for this many of the first records.
    fn fits(&self, length: usize, height: i32, style: &Style) -> bool {
        length <= LONG && self.only((0..length).collect(), "").height(style) <= height
    }

    /// If facts are among the evidence, returns the part without all other facts, and shortens these.
    fn with_few_facts(self) -> Excerpt {
        let (records, evidence) = (&self.shown.trace.records, self.shown.records());
        let is_fact = |index: usize| matches!(records[index].what, What::Facts { .. });
        if !evidence.iter().any(|&index| is_fact(index)) {
            return self;
        }
        let few = (0..records.len()).filter(|&index| !is_fact(index));
        let mut part = self.only(few.collect(), self.left_out);
        let Evidence { trace, marked, .. } = &mut part.shown;
        for (index, record) in trace.records.iter_mut().enumerate() {
            if let What::Facts { facts } = &mut record.what {
                let summary = if marked.contains(&index) { of_log(facts) } else { of_role(facts) };
                *facts = summary.map_or_else(|| mem::take(facts), |fact| vec![fact]);
            }
        }
        part
    }

    /// Returns the part without records that are not drawn, and without most packets that never arrive.
    fn as_drawn(&self, style: &Style) -> Excerpt {
        let records = &self.shown.trace.records;
        let is_drawn = |&index: &usize| match records[index].what {
            What::Start
            | What::SetTimer { .. }
            | What::CancelTimer { .. }
            | What::Duplicate { .. }
            | What::Lose { .. }
            | What::Aim => false,
            What::Timeout { .. } => style.show.timers,
            What::Store { .. } => style.show.stores,
            What::Choose { .. } => style.show.choices,
            What::Facts { .. } => style.show.facts,
            _ => true,
        };
        let drawn = (0..records.len()).filter(is_drawn).collect();
        self.only(self.with_whole_ways(drawn), self.left_out)
    }

    /// Returns the beginning of a run that breaks a liveness property, and then repeats itself. If only the same timers fire
    /// in the end, a screenful of them is enough.
    fn beginning(self, style: &Style) -> Excerpt {
        let all = self.shown.trace.records.len();
        let least = self.least_length();
        let mut length = if all > SHORT { all.min(least + AFTERWARDS) } else { all };
        // What the other nodes go on to deliver shows best what one of them lacks.
        let last_news = self.shown.trace.records.iter().rposition(is_news).unwrap_or(0);
        if last_news >= length && self.fits(last_news + 1, HIGHEST, style) {
            length = last_news + 1;
        }
        let records = &self.shown.trace.records[..length];
        let news = records.iter().rposition(is_news).map_or(0, |last| last + 1).max(least);
        let timer = |record: &Record<Text>| match &record.what {
            What::Timeout { timer, .. } => Some((record.node, timer.clone())),
            _ => None,
        };
        let timers: Vec<_> = records[news..].iter().filter_map(timer).collect();
        let often = |one| timers.iter().filter(|other| *other == one).count() > 2;
        if timers.iter().any(often) {
            let fits = |&end: &usize| self.fits(end, SCREEN, style);
            length = (news..=length).rev().find(fits).unwrap_or(length);
        }
        let left_out = if length < all { " Later events are not shown." } else { "" };
        self.only((0..length).collect(), left_out)
    }

    /// Returns a stretch of the events that repeat in a run that breaks a liveness property. It starts at the last marked
    /// facts, or else it is the end of the run.
    fn routine(&self, style: &Style) -> Excerpt {
        let records = &self.shown.trace.records;
        let is_fact = |&index: &usize| matches!(records[index].what, What::Facts { .. });
        let first = self.shown.marked.last().copied().filter(is_fact);
        let mut room = records.len().min(100);
        loop {
            let first = first.unwrap_or(records.len()).min(records.len() - room);
            let part = self.with_whole_ways((first..first + room).collect());
            let part = self.only(part, " Only part of the run is shown.");
            if room < 20 || part.height(style) <= SCREEN {
                return part;
            }
            room -= room / 5;
        }
    }

    /// Returns the events that led to the violation, as far back as there is room.
    fn ending(self, style: &Style) -> Excerpt {
        let Evidence { trace, marked, cited, .. } = &self.shown;
        let marked = marked | cited;
        let mut past = marked.clone();
        past.extend(marked.iter().flat_map(|&record| trace.past(record)));
        let last = marked.last().copied().unwrap_or(0);
        let faults: BTreeSet<_> = (0..last).filter(|&it| is_fault(&trace.records[it])).collect();
        let mut room = 160;
        loop {
            let first = past.iter().rev().nth(room).copied().unwrap_or(0);
            let late = past.range(first..).chain(faults.range(first..));
            let late = self.with_whole_ways(late.copied().collect());
            let part = self.only(late, " Some events are left out.");
            if room < 20 || part.height(style) <= HIGHEST {
                return part;
            }
            room -= room / 5;
        }
    }

    /// Returns these records without packets that are sent or received outside them. A packet that a cut has stopped
    /// is shown if it left together with one that is shown, or is the first that a visible cut stops.
    fn with_whole_ways(&self, mut records: BTreeSet<usize>) -> BTreeSet<usize> {
        let all = &self.shown.trace.records;
        let (mut sent, mut received) = (BTreeSet::new(), BTreeSet::new());
        for &index in &records {
            match all[index].what {
                What::Send { id, .. } => sent.insert(id),
                What::Receive { id, .. } => received.insert(id),
                _ => false,
            };
        }
        records.retain(|&index| match &all[index].what {
            What::Send { id, .. } => received.contains(id),
            What::Receive { id, .. } => sent.contains(id),
            What::Lose { .. } => false,
            _ => true,
        });
        let sends =
            records.iter().map(|&it| &all[it]).filter(|it| matches!(it.what, What::Send { .. }));
        let fans: BTreeSet<_> = sends.map(|it| (it.node, it.at)).collect();
        let mut cuts = BTreeSet::new();
        let end = records.last().copied().unwrap_or(0);
        for (index, Record { at, node, cause, what }) in all.iter().enumerate() {
            match what {
                What::Cut { to } if records.contains(&index) => _ = cuts.insert((*node, *to)),
                What::Lose { id, why: Loss::Cut } => {
                    let is_first = cuts.remove(&(id.from, id.to)) && index < end;
                    if is_first || fans.contains(&(*node, *at)) {
                        records.extend(cause.iter().flat_map(|&sent| [sent as usize, index]));
                    }
                }
                _ => {}
            }
        }
        records
    }

    /// Returns the part with only these records, the evidence and the faults in force, which no part may lose.
    fn only(&self, mut records: BTreeSet<usize>, left_out: &'static str) -> Excerpt {
        let Evidence { trace, marked, cited, timed } = &self.shown;
        for index in self.shown.records() {
            records.insert(index);
            // An arrival is drawn as the end of an arrow.
            if let Record { what: What::Receive { .. }, cause: Some(sent), .. } =
                trace.records[index]
            {
                records.insert(sent as usize);
            }
        }
        records.extend(faults_in_force(trace, &records));
        let places: BTreeMap<usize, usize> = records.iter().copied().zip(0..).collect();
        let record = |&index: &usize| {
            let record = trace.records[index].clone();
            let cause = record.cause.and_then(|cause| places.get(&(cause as usize)));
            Record { cause: cause.map(|&place| place as u64), ..record }
        };
        let moved = |indexes: &BTreeSet<usize>| indexes.iter().map(|index| places[index]).collect();
        let trace = Trace { records: records.iter().map(record).collect(), ..*trace };
        let [marked, cited, timed] = [marked, cited, timed].map(moved);
        Excerpt { shown: Evidence { trace, marked, cited, timed }, left_out }
    }
}

/// Returns the faults that are in force at one of these records, each with its end if that comes before the last record.
fn faults_in_force(trace: &Trace<Text>, shown: &BTreeSet<usize>) -> BTreeSet<usize> {
    let (records, last) = (&trace.records, shown.last().copied().unwrap_or(0));
    let mut faults = BTreeSet::new();
    for (start, fault) in records[..last].iter().enumerate() {
        let ending = match fault.what {
            What::Crash { .. } => What::Recover,
            What::Pause => What::Resume,
            What::Cut { to } => What::Heal { to },
            _ => continue,
        };
        let ends =
            |&index: &usize| records[index].node == fault.node && records[index].what == ending;
        let end = (start..=last).find(ends);
        if shown.range(start..=end.unwrap_or(last)).any(|&index| !is_fault(&records[index])) {
            faults.extend([start].into_iter().chain(end));
        }
    }
    faults
}

/// Returns whether the record is an event that nodes do not keep repeating by themselves.
fn is_news(record: &Record<Text>) -> bool {
    !matches!(
        record.what,
        What::Send { .. }
            | What::Duplicate { .. }
            | What::Lose { .. }
            | What::Receive { .. }
            | What::Store { .. }
            | What::SetTimer { .. }
            | What::CancelTimer { .. }
            | What::Timeout { .. }
            | What::Choose { .. }
            | What::Facts { .. }
    )
}

/// Summarizes the facts of a node with a role: `follower in term 4`.
fn of_role(facts: &[Fact]) -> Option<Fact> {
    let value = |name| facts.iter().find(|fact| fact.name == name).map(|fact| &fact.value);
    let FactValue::Text(role) = value(facts::ROLE)? else { return None };
    Some(Fact { name: format!("{role} in term").into(), value: value(facts::TERM)?.clone() })
}

/// Summarizes the facts of a node with a log: `leader of term 4, log a1/1 b1/3, 1 committed`.
fn of_log(facts: &[Fact]) -> Option<Fact> {
    let value = |name| facts.iter().find(|fact| fact.name == name).map(|fact| &fact.value);
    let Some(FactValue::List(log)) = value(facts::LOG) else { return None };
    let name = match (value(facts::ROLE), value(facts::TERM)) {
        (Some(FactValue::Text(role)), Some(FactValue::Number(term))) if role != "follower" => {
            format!("{role} of term {term}, log")
        }
        _ => "log".to_owned(),
    };
    let entries = Log::of("", facts).entries.into_iter();
    let entries: Vec<_> = entries.map(|(message, term)| format!("{message}/{term}")).collect();
    let mut log = if log.is_empty() { "empty".to_owned() } else { entries.join(" ") };
    if entries.iter().any(|entry| entry.len() > LONGEST_ENTRY) {
        // A snapshot has replaced the entries without a message.
        let held = entries.iter().filter(|entry| !entry.starts_with('…')).count();
        return Some(Fact {
            name: "log".into(),
            value: FactValue::Text(format!("holds {held} entries")),
        });
    }
    if let Some(FactValue::Number(committed @ 1..)) = value(facts::COMMIT_LENGTH) {
        log += &format!(", {committed} committed");
    }
    Some(Fact { name: name.into(), value: FactValue::Text(log) })
}
