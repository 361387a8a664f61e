//! The first screen of the notebook: a shop, a payments service, and a reader who decides which
//! packets get lost.
//!
//! The page runs no algorithm. It includes the run for each choice, because there are few choices.

use super::payments::{Shop, charge, outcome, stub};
use distsys::draw::Style;
use distsys::layer::names::B;
use distsys::layer::{Layer, MILLIS, Time};
use distsys::rpc::{Dedup, Rpc};
use distsys::sim::{Fate, Node, PacketId, Script, Text, Trace, What};
use lab::stage::Stage;
use serde::Serialize;
use std::collections::BTreeMap;
use tests::golden;

/// Maximum number of lost packets.
const MOST_LOST: usize = 3;

/// A run as the page plays it.
#[derive(Serialize)]
struct Played {
    stage: Stage,
    /// Descriptions of the events, each with its time.
    told: Vec<(Time, String)>,
    /// Number of times that the card is charged.
    charged: usize,
}

/// Runs by the fates of their packets: `-` for one that arrives, `x` for one that is lost.
type Runs = BTreeMap<String, Played>;

/// Returns every run in which at most [`MOST_LOST`] packets are lost.
fn runs<N: Node + Layer<Implements = Shop>>(node: &N) -> Runs {
    let mut runs = Runs::new();
    let mut scripts = vec![Script::default()];
    while let Some(script) = scripts.pop() {
        let trace = charge(node.clone(), script.clone());
        let sent: Vec<PacketId> =
            trace.records.iter().filter_map(|record| sent(&record.what)).collect();
        let is_lost = |id: &PacketId| script.fates.contains_key(id);
        let decided = sent.iter().rposition(is_lost).map_or(0, |last| last + 1);
        if script.fates.len() < MOST_LOST {
            scripts.extend(sent[decided..].iter().map(|&id| {
                let mut script = script.clone();
                script.fates.insert(id, Fate::Lost);
                script
            }));
        }
        let fates = sent.iter().map(|id| if is_lost(id) { 'x' } else { '-' }).collect();
        let (charged, _) = outcome(&trace);
        let trace = trace.text();
        let stage = Stage::of(&trace, &style());
        runs.insert(fates, Played { stage, told: narration(&trace, charged), charged });
    }
    runs
}

fn sent<N: Node>(what: &What<N>) -> Option<PacketId> {
    match what {
        What::Send { id, .. } => Some(*id),
        _ => None,
    }
}

fn style() -> Style {
    let label = |text: &str| {
        let has = |part: &str| text.contains(part);
        let words = match text {
            _ if has("Executed") => "charged £3.99",
            _ if has("Request {") => "charge £3.99",
            _ if has("Response {") || has("Return {") => "success",
            _ => "",
        };
        words.to_string()
    };
    let names = ["shop", "payments"].map(String::from).to_vec();
    Style { names, label, quiet: |_| false, ..Style::default() }
}

/// Describes the run in the words of the first page.
fn narration(trace: &Trace<Text>, charged: usize) -> Vec<(Time, String)> {
    /// Time after sending at which the page shows that a packet is lost.
    const LATER: Time = 5 * MILLIS;
    let mut times = 0;
    let mut told = Vec::new();
    for record in &trace.records {
        let (at, says) = match &record.what {
            What::Request { .. } => {
                (record.at, "The shop asks the payments service to charge £3.99.")
            }
            What::Lose { id, .. } if id.to == B => {
                (record.at + LATER, "The request is lost. The service never hears of it.")
            }
            What::Lose { .. } => (
                record.at + LATER,
                "The answer is lost. The shop cannot know that the card was charged.",
            ),
            What::Timeout { timer, .. } if timer.contains("Retry") => {
                (record.at, "The shop has heard nothing, so it asks again.")
            }
            What::Receive { packet, .. }
                if packet.contains("Request") && times > 0 && charged == 1 =>
            {
                (record.at, "The service has seen this request before. It only repeats its answer.")
            }
            What::Deliver { indication } if indication.contains("Executed") => {
                times += 1;
                let again =
                    "The service charges the card again: it takes the request for a new one.";
                (record.at, if times == 1 { "The service charges the card." } else { again })
            }
            _ => continue,
        };
        told.push((at, says.to_string()));
    }
    told
}

#[test]
fn recorded_the_first_page_has_the_run_of_every_choice() {
    let plain = runs(&stub().over(Rpc::new()));
    let once = runs(&stub().over(Dedup::new(8).over(Rpc::new())));
    // Each attempt loses its request, its response, or neither.
    assert_eq!((plain.len(), once.len()), (15, 15));
    assert_eq!(plain["-x--"].charged, 2);
    assert!(once.values().all(|run| run.charged == 1));
    let runs = serde_json::to_string(&BTreeMap::from([("plain", plain), ("once", once)])).unwrap();
    let text = format!(
        "// Made by `cargo book bless`: the runs of the first page.\nObject.assign(globalThis, {{ labStart: {runs} }});\n"
    );
    golden::check("../../web/lab/generated/start-runs.js", &text);
}
