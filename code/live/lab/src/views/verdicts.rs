//! The verdicts on a run, each with the moment from which a page may show it.

use crate::model::lab::Lab;
use crate::model::played::{Played, proof};
use crate::views::view::nodes;
use distsys::draw::explanation::{in_words, with_nodes};
use distsys::draw::{Style, Text};
use distsys::node::Time;
use distsys::scenarios::{Guarantee, Scenario};
use distsys::sim::{Record, What};
use distsys::spec::Kind;
use serde::Serialize;

/// The verdict on one guarantee.
#[derive(Clone, Debug, Serialize)]
pub struct Judged {
    /// The name of the property in `spec`.
    pub name: &'static str,
    /// Its text.
    pub says: &'static str,
    /// `kept`; `broken`; `excused`, if it does not hold but its assumptions are violated; or `open`, if it is not judged.
    pub verdict: &'static str,
    /// The explanation, unless it is kept.
    pub why: Option<String>,
    /// The records that show it.
    pub records: Vec<usize>,
    /// The time from which the verdict is about what the reader has seen, if there is such a time.
    pub at: Option<Time>,
    /// Whose guarantee it is, if two runs are shown: 0 or 1.
    pub side: usize,
}

/// Judges each guarantee of a run. `place` finds a record in the picture.
pub(crate) fn judged(
    (lab, scenario): (&Lab, &Scenario),
    played: &Played,
    side: usize,
    place: impl Fn(usize) -> Option<usize>,
) -> Vec<Judged> {
    let style = &scenario.style;
    // That something never happens shows at the end, or when the reader has waited for it.
    let last = played.trace.records.last().map_or(0, |record| record.at);
    let end = if played.goes_on { played.planned + lab.until } else { last };
    let last_fault = played.trace.records.iter().rfind(is_fault).map_or(0, |record| record.at);
    let unjudged = scenario
        .promises
        .iter()
        .filter(|it| played.verdicts.iter().all(|(judged, _)| judged.name != it.name));
    let all = played.verdicts.iter().map(|(guarantee, _)| guarantee).chain(unjudged);
    let judge = |(index, guarantee): (usize, &Guarantee)| {
        let judged = |verdict, why, at| {
            let Guarantee { name, says, .. } = *guarantee;
            Judged { name, says, verdict, why, records: Vec::new(), at, side }
        };
        let result = played.verdicts.get(index).map(|(_, violation)| violation.as_ref());
        let unmet = played
            .assumptions
            .violated(guarantee)
            .map(|it| format!("not guaranteed, because {it}"));
        let is_liveness = guarantee.kind == Kind::Liveness;
        if is_liveness
            && let Some(why) = unmet.clone().or_else(|| asks_nothing(guarantee, played, style))
        {
            // These guarantees name the nodes that must be up, and can be broken at the others.
            if unmet.is_some() || result.flatten().is_none() {
                return judged("open", Some(why), Some(last_fault));
            }
        }
        match result {
            None => judged("open", Some("checked when the run is over".to_string()), None),
            Some(None) => judged("kept", None, Some(if is_liveness { end } else { 0 })),
            Some(Some(_)) if played.assumptions.rule_out(guarantee).is_some() => {
                judged("open", played.assumptions.rule_out(guarantee), None)
            }
            Some(Some(violation)) => {
                let explanation = if lab.typed {
                    // These explanations quote what the reader has typed.
                    style.as_drawn(&violation.explanation)
                } else {
                    with_nodes(
                        &style.as_drawn(&in_words(&(lab.explains)(&violation.explanation))),
                        &played.trace,
                        style,
                    )
                };
                let proven = proof(Some(violation)).and(played.proven_at[index]).unwrap_or(end);
                let at = Some(if is_liveness { proven.max(end) } else { proven });
                let records =
                    violation.records.iter().filter_map(|&it| place(it as usize)).collect();
                match unmet {
                    None => Judged { records, ..judged("broken", Some(explanation), at) },
                    Some(unmet) => Judged {
                        records,
                        ..judged("excused", Some(format!("{explanation}. It is {unmet}")), at)
                    },
                }
            }
        }
    };
    all.enumerate().map(judge).collect()
}

fn is_fault(record: &&Record<Text>) -> bool {
    matches!(record.what, What::Crash { .. } | What::Recover | What::Pause | What::Cut { .. })
}

/// Why a guarantee asks for nothing in this run, if so: some hold only while certain nodes are up.
fn asks_nothing(guarantee: &Guarantee, played: &Played, style: &Style) -> Option<String> {
    let all = nodes(&played.trace, style);
    let down: Vec<_> = all.iter().filter(|node| node.is == "down").collect();
    match guarantee.name {
        "raft::progress" | "registers::termination" if 2 * down.len() >= all.len() => {
            Some("guaranteed only while a majority is up".to_string())
        }
        name if name.ends_with("_recovery") => {
            Some(format!("guaranteed only once {} is up again", down.first()?.name))
        }
        name if name.ends_with("_crash") => {
            let crash = |record: &&Record<Text>| matches!(record.what, What::Crash { .. });
            let crashed = played.trace.records.iter().find(crash)?.node;
            Some(format!("not guaranteed, because {} crashed", style.name(crashed)))
        }
        _ => None,
    }
}
