//! Anomalies of a history, counted by kind, each kind with its shortest example.

use crate::judgement::{Finding, Judgement, plural};
use crate::options::{Consistency, Options};
use crate::some_of;
use crate::workload::Op;
use histories::formats::Datum;

/// Kind of anomaly.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Anomaly {
    /// Name for people and programs.
    pub(crate) name: &'static str,
    /// Noun for the things that are counted.
    pub(crate) unit: &'static str,
}

const MALFORMED: Anomaly = Anomaly { name: "malformed-result", unit: "operation" };

/// Occurrences of one kind of anomaly.
struct Entry {
    anomaly: Anomaly,
    finding: Finding,
    /// The first values that the anomaly concerns, if it is counted by value.
    values: Vec<String>,
}

/// Number of values that an entry keeps.
const VALUES: usize = 12;

/// Anomalies of all keys, and the keys for which nothing was tested.
#[derive(Default)]
pub(crate) struct Tally<'a> {
    /// Key of the object that is being checked.
    pub(crate) key: Option<&'a Datum>,
    entries: Vec<Entry>,
    untested: Vec<(Option<&'a Datum>, String)>,
    /// Remarks that follow the verdict, in whole lines.
    notes: String,
}

impl Tally<'_> {
    /// Counts an anomaly that consists of these lines. The example whose lines are closest together is kept.
    pub(crate) fn count(&mut self, anomaly: Anomaly, lines: &[u64], words: impl Fn() -> String) {
        self.entry(anomaly, lines, words);
    }

    /// Counts an anomaly that concerns this value.
    pub(crate) fn count_value(
        &mut self,
        anomaly: Anomaly,
        value: &Datum,
        lines: &[u64],
        words: impl Fn(&str) -> String,
    ) {
        let key = self.key;
        let entry = self.entry(anomaly, lines, || words(&value.shown()));
        if entry.values.len() < VALUES {
            let value = value.shown();
            entry
                .values
                .push(key.map_or(value.clone(), |key| format!("[{} {value}]", key.shown())));
        }
    }

    /// Counts a result that no state of the object can explain, because it has the wrong type.
    pub(crate) fn malformed(&mut self, op: &Op, expected: &str) {
        self.count(MALFORMED, &[op.line()], || op.unexpected(expected).to_string());
    }

    fn entry(&mut self, anomaly: Anomaly, lines: &[u64], words: impl Fn() -> String) -> &mut Entry {
        let at = self.entries.iter().position(|entry| entry.anomaly == anomaly);
        let at = at.unwrap_or_else(|| {
            let kind = anomaly.name.to_string();
            let finding = Finding { kind, count: 0, lines: Vec::new(), words: String::new() };
            self.entries.push(Entry { anomaly, finding, values: Vec::new() });
            self.entries.len() - 1
        });
        let finding = &mut self.entries[at].finding;
        let mut lines = lines.to_vec();
        lines.sort_unstable();
        lines.dedup();
        let span = |lines: &[u64]| lines.last().zip(lines.first()).map(|(to, from)| to - from);
        if finding.count == 0 || span(&lines) < span(&finding.lines) {
            let key = self.key.map_or_default(|key| format!(" (key {})", key.shown()));
            (finding.lines, finding.words) = (lines, words() + &key);
        }
        finding.count += 1;
        &mut self.entries[at]
    }

    /// Returns whether no anomaly was counted.
    pub(crate) fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// Returns whether an anomaly of this kind was counted.
    pub(crate) fn has(&self, anomaly: Anomaly) -> bool {
        self.entries.iter().any(|entry| entry.anomaly == anomaly)
    }

    /// Returns whether every anomaly is of one of these kinds.
    pub(crate) fn has_only(&self, anomalies: &[Anomaly]) -> bool {
        self.entries.iter().all(|entry| anomalies.contains(&entry.anomaly))
    }

    /// Records that the history of the current key allows no pass, for this reason.
    pub(crate) fn untested(&mut self, reason: impl Into<String>) {
        self.untested.push((self.key, reason.into()));
    }

    /// Adds a sentence to the verdict.
    pub(crate) fn note(&mut self, sentence: &str) {
        self.notes += sentence;
        self.notes.push('\n');
    }

    /// Returns the verdict of a history without anomalies: a pass, unless a key was not tested.
    pub(crate) fn kept(self, headline: &str, options: &Options) -> Judgement {
        let kept = Judgement::of(format!("kept: {headline}\n{}", self.notes), true);
        let Some((key, reason)) = self.untested.first() else { return kept };
        let Some(key) = key else { return kept.untested(reason, options) };
        let others = self.untested[1..].iter().filter_map(|(key, _)| key.map(Datum::shown));
        let others = match self.untested.len() - 1 {
            0 => String::new(),
            1 => format!("; nor was key {} tested", some_of(others, 1)),
            number => format!("; nor were keys {} tested", some_of(others, number)),
        };
        kept.untested(&format!("for key {}, {reason}{others}", key.shown()), options)
    }

    /// Returns the verdict of a history with anomalies, which rule out these guarantees.
    pub(crate) fn not_kept(self, headline: &str, rules_out: &[Consistency]) -> Judgement {
        let mut words = format!("not kept: {headline}\n");
        for Entry { anomaly, finding, values } in &self.entries {
            let number = plural(finding.count, anomaly.unit);
            words += &format!("  {}, {number}: ", anomaly.name);
            if finding.count > 1 {
                if !values.is_empty() {
                    words += &(some_of(values.iter().cloned(), finding.count as usize) + "; ");
                }
                words += "for example, ";
            }
            words += &format!("{}\n", finding.words);
        }
        let rules_out: Vec<String> = rules_out.iter().map(ToString::to_string).collect();
        words += &format!("This rules out: {}.\n{}", rules_out.join(", "), self.notes);
        let findings = self.entries.into_iter().map(|entry| entry.finding).collect();
        Judgement { findings, rules_out, ..Judgement::of(words, false) }
    }
}
