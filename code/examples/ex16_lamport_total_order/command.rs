//! Exercise 16: total order broadcast by Lamport timestamps.
//!
//! Three scenes: all nodes broadcast at once; they take turns; and only A broadcasts, so that its messages can be
//! delivered only thanks to acknowledgements.

use distsys::draw::label::{label, message, short};
use distsys::node::NodeId;
use distsys::scenarios::{Report, Scenario};
use distsys::sim::What;
use distsys::sim::printed::Printed;
use notebook::{Explanation, Options, Point, Scene};
use std::collections::{BTreeMap, BTreeSet};
use std::process::ExitCode;

pub(crate) fn main() -> ExitCode {
    let options = match Options::read(
        "Exercise 16: total order broadcast by Lamport clocks, over FIFO broadcast, over eager reliable broadcast, over \
         retransmission.",
    ) {
        Ok(options) => options,
        Err(status) => return status,
    };
    notebook::end(exercise(&options))
}

fn exercise(options: &Options) -> Result<ExitCode, String> {
    if let Some(status) = options.replayed()? {
        return Ok(status);
    }
    let scenario = options.scenario("lamport-total-order")?;
    let scenes = match options.mutant_caught()? {
        Some(scenes) => scenes,
        None => scenes(&scenario, options),
    };
    if !options.json {
        println!("{}\n", scenario.title);
    }
    let point = Point { scene: 1, is_violation: false, explain: &explain };
    notebook::show_point(&scenario, scenes, options, print_summary, Some(&point))
}

fn scenes(scenario: &Scenario, options: &Options) -> Vec<Scene> {
    let run = options.run(scenario);
    vec![
        Scene { title: "All at once", run: run.clone().with("apart", 0) },
        Scene { title: "One after the other", run: run.clone().with("apart", 45) },
        Scene { title: "Only A broadcasts", run: run.with("senders", 1) },
    ]
}

/// The messages of a node, in two orders.
#[derive(Default)]
struct Orders {
    /// The order in which it broadcast them or first received them.
    seen: Vec<String>,
    delivered: Vec<String>,
}

/// Compares the order in which each node saw the messages with the order in which it delivered them.
fn explain(report: &Report) -> Explanation {
    let (mut nodes, mut stamps) = (BTreeMap::<NodeId, Orders>::new(), BTreeMap::new());
    for record in &report.trace.records {
        let node = nodes.entry(record.node).or_default();
        match &record.what {
            What::Send { packet, .. } | What::Receive { packet, .. } => {
                let Some((stamp, word)) = stamped(packet) else { continue };
                // The first node to send a message is its broadcaster.
                stamps.entry(word.clone()).or_insert((stamp, record.node));
                if !node.seen.contains(&word) {
                    node.seen.push(word);
                }
            }
            What::Deliver { indication } => node.delivered.push(label(message(indication))),
            _ => {}
        }
    }
    let mut sorted: Vec<_> = stamps.keys().cloned().collect();
    sorted.sort_by_key(|word| stamps[word]);
    let times: Vec<_> =
        sorted.iter().map(|it| format!("{},{}", stamps[it].0, stamps[it].1)).collect();
    let mut table = row("message", &sorted) + &row("timestamp", &times);
    table += "\nThe order in which each node broadcast or first received the messages:\n";
    for (node, orders) in &nodes {
        table += &row(&node.to_string(), &orders.seen);
    }
    table += "\nThe order in which it delivered them:\n";
    for (node, orders) in &nodes {
        table += &row(&node.to_string(), &orders.delivered);
    }
    Explanation { table, conclusion: conclusion(&nodes, &sorted), ..Explanation::default() }
}

/// The timestamp and the word in a packet that contains `Message(3, "a1")`. An acknowledgement has none.
fn stamped(packet: &str) -> Option<(u64, String)> {
    let packet = Printed::parse(packet).ok()?;
    let message = packet.find("Message")?;
    Some((message.part(0)?.number()?, short(message.part(1)?)))
}

fn row(title: &str, cells: &[String]) -> String {
    let line =
        cells.iter().fold(format!("{title:<11}"), |line, cell| line + &format!("{cell:<5} "));
    line.trim_end().to_string() + "\n"
}

fn conclusion(nodes: &BTreeMap<NodeId, Orders>, sorted: &[String]) -> String {
    if nodes.values().any(|node| node.delivered != sorted) {
        return "No two nodes deliver messages in different orders, but not every node has delivered all messages in \
                the order of their timestamps. A node can deliver only while it hears from every other node."
            .to_string();
    }
    match nodes.values().map(|node| &node.seen).collect::<BTreeSet<_>>().len() {
        1 => "Every node delivers in the order of the timestamps. It buffers a message until every node has sent a \
              timestamp at least as high, if only in an acknowledgement."
            .to_string(),
        orders => format!(
            "The nodes saw the messages in {orders} different orders, but all delivered them in the same order: by \
             Lamport timestamp, with ties broken by the broadcaster's name."
        ),
    }
}

/// Prints each node's deliveries, and the number of packets.
fn print_summary(report: &Report) {
    let mut delivered: BTreeMap<_, Vec<String>> = BTreeMap::new();
    let (mut packets, mut broadcasts) = (0, 0);
    for record in &report.trace.records {
        match &record.what {
            What::Deliver { indication } => {
                delivered.entry(record.node).or_default().push(label(message(indication)));
            }
            What::Send { .. } => packets += 1,
            What::Request { .. } => broadcasts += 1,
            _ => {}
        }
    }
    for (node, words) in delivered {
        println!("{node} delivered  {}", words.join(" "));
    }
    println!("{packets} packets for {broadcasts} messages\n");
}
