//! Exercise 4: a FIFO link for nodes that may crash and then stay silent.
//!
//! A link that is reliable but lets messages overtake each other becomes one that keeps their
//! order. Three scenes: one direction; both directions at once, where each has numbers of its own;
//! and several rounds, in which the numbers go on.

use distsys::draw::label::short;
use distsys::scenarios::{Report, Scenario};
use distsys::sim::printed::Printed;
use distsys::sim::{Text, Trace, What};
use notebook::{Explanation, Options, Point, Scene, listed};
use std::collections::BTreeMap;
use std::process::ExitCode;

pub(crate) fn main() -> ExitCode {
    let options = match Options::read(
        "Exercise 4: a FIFO link, over a reliable link, over a network that loses packets.",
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
    let scenario = options.scenario("fifo-link")?;
    let scenes = match options.mutant_caught()? {
        Some(scenes) => scenes,
        None => scenes(&scenario, options),
    };
    if !options.json {
        println!("{}\n", scenario.title);
    }
    // The summary looks for the numbers of the FIFO link; the reliable link alone has others.
    let is_fifo = scenario.promises.iter().any(|guarantee| guarantee.name == "fifo_link::order");
    let summarise: fn(&Report) = if is_fifo { |it| print!("{}", table(it)) } else { |_| () };
    let point = Point { scene: 1, is_violation: false, explain: &explain };
    notebook::show_point(&scenario, scenes, options, summarise, Some(&point))
}

// ANCHOR: scenes
fn scenes(scenario: &Scenario, options: &Options) -> Vec<Scene> {
    let run = options.run(scenario);
    vec![
        Scene { title: "A sends to B", run: run.clone() },
        Scene { title: "Both directions at once", run: run.clone().with("everyone", 1) },
        Scene { title: "Three rounds", run: run.with("rounds", 3) },
    ]
}
// ANCHOR_END: scenes

fn explain(report: &Report) -> Explanation {
    let links = summary(&report.trace);
    let overtaken = links.iter().find(|(_, columns)| !columns.held_back.is_empty());
    let conclusion = match overtaken {
        Some((link, columns)) => format!(
            "On the link from {link}, {} arrived too early and had to wait in the buffer. Messages were still \
             delivered in the order in which they were sent.",
            listed(&columns.held_back)
        ),
        None => "Messages were delivered in the order in which they were sent, each as soon as it arrived. With \
                 another --seed, a message may overtake another and have to wait in the buffer."
            .to_string(),
    };
    let table = table(report).trim_end().to_string() + "\n";
    Explanation { table, conclusion, ..Explanation::default() }
}

/// Returns for each link the messages that were sent, received, buffered and delivered, in order.
fn table(report: &Report) -> String {
    let mut text = String::new();
    for (link, columns) in summary(&report.trace) {
        text += &format!("{link}  sent       {}\n", columns.sent.join(" "));
        text += &format!("        received   {}\n", columns.received.join(" "));
        text += &format!("        buffered   {}\n", columns.held_back.join(" "));
        text += &format!("        delivered  {}\n", columns.delivered.join(" "));
        let missing = |word: &&String| !columns.delivered.contains(word);
        let undelivered: Vec<_> = columns.received.iter().filter(missing).cloned().collect();
        if !undelivered.is_empty() {
            text += &format!("        received, but never delivered  {}\n", undelivered.join(" "));
        }
        text += "\n";
    }
    text
}

#[derive(Default)]
struct Columns {
    sent: Vec<String>,
    received: Vec<String>,
    held_back: Vec<String>,
    delivered: Vec<String>,
}

fn summary(trace: &Trace<Text>) -> BTreeMap<String, Columns> {
    let mut links: BTreeMap<String, Columns> = BTreeMap::new();
    for record in &trace.records {
        let node = record.node;
        match &record.what {
            What::Request { request, .. } => {
                let Some((to, word)) = fields(request, "to") else { continue };
                links.entry(format!("{node} to {to}")).or_default().sent.push(word);
            }
            What::Receive { id, packet } => {
                let Some(word) = carried(packet) else { continue };
                let link = links.entry(format!("{} to {node}", id.from)).or_default();
                // Only the first copy gets past the reliable link.
                if !link.received.contains(&word) {
                    link.received.push(word);
                }
            }
            What::Deliver { indication } => {
                let Some((from, word)) = fields(indication, "from") else { continue };
                let link = links.entry(format!("{from} to {node}")).or_default();
                if link.received.last() != Some(&word) {
                    link.held_back.push(word.clone());
                }
                link.delivered.push(word);
            }
            _ => {}
        }
    }
    links
}

/// The node and the message of `SendTo { to: B, msg: "alfa" }` or `Deliver { from: A, msg: "alfa"
/// }`.
fn fields(text: &str, node: &str) -> Option<(String, String)> {
    let value = Printed::parse(text).ok()?;
    Some((value.field(node)?.text().to_string(), short(value.field("msg")?)))
}

/// The word in a packet such as `Data { …, msg: ("alfa", 1) }`. An acknowledgement has none.
fn carried(packet: &str) -> Option<String> {
    Some(short(Printed::parse(packet).ok()?.find_field("msg")?.part(0)?))
}
