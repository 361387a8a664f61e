//! Shows the state of the nodes at a violation.

use super::history::{History, Host};
use super::short::{COLUMNS, WIDTH, cut, flowed, value, width};
use super::state::changes;
use super::survey::{Survey, is_of_a_lower_layer};
use distsys::facts::{FactValue, LOG};
use distsys::layer::{Fact, NodeId};
use distsys::sim::printed::satisfies;
use distsys::sim::trace::What;
use std::collections::{BTreeMap, BTreeSet};

/// The greatest numbers of nodes whose facts are shown, and whose fields are shown.
const WITH_FACTS: usize = 7;
const WITH_FIELDS: usize = 3;

/// Returns the rows about the nodes at the end of the history. If they report logs, these are their facts. Otherwise, or if
/// they are stuck, the first of the `involved` nodes show the fields that have changed since their start.
pub(super) fn rows(
    history: &History,
    survey: &Survey,
    involved: &[NodeId],
    is_stuck: bool,
) -> Vec<String> {
    let (mut facts, down) = (BTreeMap::new(), down(history));
    for record in &history.trace.records {
        if let What::Facts { facts: new } = &record.what {
            facts.insert(record.node, &new[..]);
        }
    }
    facts.retain(|_, facts| survey.below.is_none() && facts.iter().any(|it| it.name == LOG));
    let mut rows = table(&facts, &down);
    let most =
        if rows.is_empty() { WITH_FIELDS } else { (WITH_FIELDS - 1) * usize::from(is_stuck) };
    let mut nodes = BTreeSet::new();
    for node in involved.iter().filter(|it| !down.contains(it)) {
        nodes.extend((nodes.len() < most).then_some(node).copied());
    }
    for node in nodes {
        let (fresh, host) = (&history.hosts()[node.0 as usize], &survey.hosts[node.0 as usize]);
        let changes = changes(&survey.state(fresh), &survey.state(host));
        let mut items: Vec<_> =
            changes.iter().map(|it| format!("{}: {}", it.path, cut(&it.new, WIDTH))).collect();
        // Beside a table, long fields would mostly repeat its logs.
        items.retain(|it| facts.is_empty() || width(it) < COLUMNS * 3 / 4);
        items.sort_by_key(|it| width(it) / 40);
        let name = history.name(node);
        let margin = width(&name) + 2;
        for (index, line) in flowed(&[], &items, COLUMNS - margin, 2).iter().enumerate() {
            rows.push(format!("{:margin$}{line}", if index == 0 { &name } else { "" }));
        }
    }
    rows
}

/// Returns the nodes that are down in the end.
fn down(history: &History) -> BTreeSet<NodeId> {
    let mut down = BTreeSet::new();
    for record in &history.trace.records {
        match record.what {
            What::Crash { .. } => _ = down.insert(record.node),
            What::Recover => _ = down.remove(&record.node),
            _ => {}
        }
    }
    down
}

/// Returns rows that say which events can still wake each node. Nodes that wait for the same share a row.
pub(super) fn waits(history: &History, survey: &Survey) -> Vec<String> {
    let (down, mut groups) = (down(history), BTreeMap::<_, Vec<_>>::new());
    for (node, host) in NodeId::all(history.trace.nodes).zip(&survey.hosts).take(WITH_FACTS) {
        let wait = if down.contains(&node) { "nothing (down)".to_string() } else { awaited(host) };
        groups.entry(wait).or_default().push(history.name(node));
    }
    let rows = groups.iter().map(|(wait, nodes)| format!("{}  {wait}", nodes.join(", ")));
    Vec::from_iter(rows.map(|row| cut(&row, COLUMNS)).collect::<BTreeSet<_>>())
}

fn awaited(host: &Host) -> String {
    let all = host.timers.iter().map(|timer| format!("{timer:?}"));
    let own = all.filter(|timer| !satisfies(timer, is_of_a_lower_layer)).map(|it| value(&it));
    let own = Vec::from_iter(own.collect::<BTreeSet<_>>());
    if own.is_empty() {
        "only a packet, because no timer is set".into()
    } else {
        format!("a packet or a timer: {}", own.join(", "))
    }
}

/// Lays out the facts in columns, with a column for each index of the logs from just before their first difference.
fn table(facts: &BTreeMap<NodeId, &[Fact]>, down: &BTreeSet<NodeId>) -> Vec<String> {
    let mut rows = Vec::new();
    for (node, facts) in facts.iter().take(WITH_FACTS) {
        let mut cells = vec![format!("{node}{}", if down.contains(node) { " (down)" } else { "" })];
        let mut log = &[][..];
        for Fact { name, value } in *facts {
            match value {
                FactValue::Number(number) => cells.push(format!("{name} {number}")),
                FactValue::Text(text) => cells.push(text.clone()),
                FactValue::List(entries) if name == LOG => log = entries,
                FactValue::List(_) => {}
            }
        }
        rows.push((cells, log));
    }
    let longest = rows.iter().map(|it| it.1).max_by_key(|it| it.len()).unwrap_or_default();
    let shared = |log: &[String]| log.iter().zip(longest).take_while(|(a, b)| a == b).count();
    let same = rows.iter().filter(|it| !it.1.is_empty()).map(|it| shared(it.1)).min().unwrap_or(0);
    let from = same.saturating_sub(1).min(longest.len().saturating_sub(6));
    for (cells, log) in &mut rows {
        cells.push(if from == 0 { "log:".into() } else { format!("log from index {from}:") });
        cells.extend(log.iter().skip(from).cloned());
    }
    let column = |at| rows.iter().filter_map(|it| it.0.get(at).map(|it: &String| width(it))).max();
    let padded = |(at, cell)| format!("{cell:0$}  ", column(at).unwrap_or(0));
    let lines = rows.iter().map(|it| it.0.iter().enumerate().map(padded).collect::<String>());
    lines.map(|line| cut(line.trim_end(), COLUMNS)).collect()
}
