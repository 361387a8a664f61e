//! Lists chosen events and faults in the order of the run.

use super::entry::{Entry, Narrator};
use super::history::History;
use super::survey::Survey;
use distsys::sim::trace::What;
use std::collections::{BTreeMap, BTreeSet};

/// Describes those of these events that the builder's layer notices, and these records of faults. The events with the
/// records `origins` keep an entry even if they only count time.
pub(super) fn entries(
    history: &History,
    survey: &Survey,
    narrator: &Narrator,
    events: &BTreeSet<usize>,
    faults: &BTreeSet<usize>,
    origins: &BTreeSet<usize>,
) -> Vec<Entry> {
    let (mut hosts, mut entries) = (history.hosts(), Vec::new());
    let end = events.last().map_or(0, |last| last + 1);
    for (index, event) in history.events[..end].iter().enumerate() {
        let host = &mut hosts[event.node.0 as usize];
        if events.contains(&index) && survey.kinds[index].is_some() {
            entries.push(narrator.entry(index, host));
        } else {
            let _ = history.replay(event, host);
        }
    }
    let with_crash = entries.iter().filter(|entry| entry.crash.is_some());
    let with_crash: BTreeSet<_> = with_crash.map(|entry| Some(entry.record as u64)).collect();
    let mut entries = without_ticks(history, entries, origins);
    for &record in faults {
        if !with_crash.contains(&history.trace.records[record].cause) {
            add_fault(history, narrator, record, &mut entries);
        }
    }
    entries.sort_by_key(|entry| entry.record);
    entries
}

/// Of the timeouts with which a node only counts time, keeps the last one in each series.
fn without_ticks(history: &History, entries: Vec<Entry>, origins: &BTreeSet<usize>) -> Vec<Entry> {
    let is_tick = |entry: &Entry| {
        let event = &history.events[history.events.partition_point(|it| it.record < entry.record)];
        let is_quiet = |what: &_| matches!(what, &What::SetTimer { .. } | What::Facts { .. });
        matches!(history.what(entry.record), What::Timeout { .. })
            && history.results(event).all(is_quiet)
    };
    let paths = |entry: &Entry| entry.changes.iter().map(|it| it.path.clone()).collect::<Vec<_>>();
    let (mut kept, mut latest) = (Vec::<(Entry, usize)>::new(), BTreeMap::<_, usize>::new());
    for entry in entries.into_iter().rev() {
        let node = history.trace.records[entry.record].node;
        if let Some((next, count)) = latest.get(&node).map(|&place| &mut kept[place])
            && is_tick(next)
            && is_tick(&entry)
            && !origins.contains(&entry.record)
            && (&next.head, paths(next)) == (&entry.head, paths(&entry))
        {
            *count += 1;
        } else {
            latest.insert(node, kept.len());
            kept.push((entry, 0));
        }
    }
    let counted = |(entry, earlier): (Entry, usize)| match earlier {
        0 => entry,
        _ => Entry { head: format!("{}, after {earlier} more like this", entry.head), ..entry },
    };
    kept.into_iter().map(counted).collect()
}

/// Adds an entry for a fault. Links that are cut or healed together share one.
fn add_fault(history: &History, narrator: &Narrator, record: usize, entries: &mut Vec<Entry>) {
    let (records, times) = (&history.trace.records, narrator.times);
    let node = history.name(records[record].node);
    let (head, link) = match history.what(record) {
        What::Cut { to } => {
            ("links are cut: ".to_string(), format!("{node}→{}", history.name(*to)))
        }
        What::Heal { to } => {
            ("links are healed: ".to_string(), format!("{node}→{}", history.name(*to)))
        }
        What::Crash { .. } => (format!("{node} crashes"), String::new()),
        _ => match narrator.sentences.get(&record) {
            Some(sentence) => (sentence.clone(), String::new()),
            None => return,
        },
    };
    if let Some(last) = entries.last_mut()
        && !link.is_empty()
        && last.record + 1 == record
        && last.head.starts_with(&head)
        && times.ms(records[last.record].at) == times.ms(records[record].at)
    {
        (last.record, last.head) = (record, format!("{}, {link}", last.head));
    } else {
        entries.push(narrator.plain(record, head + &link));
    }
}

/// Lays out the entries, each with its time.
pub(super) fn text(entries: &[Entry]) -> String {
    let width = entries.iter().map(|entry| entry.time.len()).max().unwrap_or(0);
    let mut text = String::new();
    for entry in entries {
        text += &format!("{:>width$}  {}\n", entry.time, entry.head);
        text.extend(entry.rows().iter().map(|row| format!("{:width$}    {row}\n", "")));
    }
    text
}
