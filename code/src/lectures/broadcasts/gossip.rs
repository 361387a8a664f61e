//! Gossip among thirty nodes, R4.9. The choices of the nodes are given, and the picture is not a space-time diagram.

use super::Word;
use crate::Played;
use algorithms::broadcast::Gossip;
use contract::choices::Choice;
use contract::node::{MILLIS, NodeId};
use contract::service::{BestEffortBroadcast, Broadcast};
use figures::Style;
use simulator::{EventId, Network, PacketId, Rate, Script, TraceOf, What, WorldOf};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::fmt::Write;

/// Number of nodes.
pub const NODES: u32 = 30;
/// Number of nodes to which each node forwards the message.
pub const FAN_OUT: u32 = 3;

/// The nodes to which each node forwards the message, round by round. The nodes are called a to z, then aa to dd.
const PICKS: [&str; 6] = [
    "a>b,c,d",
    "b>e,c,f c>f,i,j d>j,k,l",
    "e>g,h,c f>h,m,i i>m,n,k j>i,k,l k>o,p,q l>r,s,t",
    "g>b,f,h h>g,m,o m>h,o,n n>o,p,q o>u,p,q p>u,r,l q>p,r,s r>u,v,w s>r,x,y t>s,y,z",
    "u>v,aa,w v>w,aa,bb w>aa,bb,x x>w,bb,cc y>cc,dd,z z>y,cc,dd",
    "aa>bb,cc,x bb>aa,dd,cc cc>w,s,dd dd>bb,cc,s",
];

/// Returns the name of a node in this drawing.
fn name(node: NodeId) -> String {
    let letter = |number: u32| char::from(b'a' + (number % 26) as u8);
    let times = if node.0 < 26 { 1 } else { 2 };
    std::iter::repeat_n(letter(node.0), times).collect()
}

/// Returns the nodes that each node chooses, in order.
fn picks() -> BTreeMap<NodeId, Vec<NodeId>> {
    let number = |wanted: &str| NodeId::all(NODES).find(|&node| name(node) == wanted);
    let pick = |word: &str| {
        let (who, whom) = word.split_once('>')?;
        Some((number(who)?, whom.split(',').filter_map(number).collect()))
    };
    PICKS.iter().flat_map(|round| round.split(' ').filter_map(pick)).collect()
}

/// Plays the run. Every packet takes 10 ms, so each round lasts 10 ms.
pub fn gossip() -> TraceOf<BestEffortBroadcast<Word>> {
    let script = Script { choices: choices(&picks()), ..Script::calm() };
    let nodes = vec![Gossip::new(NODES, FAN_OUT); NODES as usize];
    let mut world = WorldOf::new(0, nodes).with_network(Network::calm()).with_script(script);
    world.request(NodeId(0), Broadcast { msg: "m" });
    // Cannot fail, because each node forwards the message at most once.
    let _ended = world.run();
    world.trace()
}

/// A node that received the message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Heard {
    /// The node.
    pub node: NodeId,
    /// The node from which it first received the message; `None` for the node that broadcast it.
    pub by: Option<NodeId>,
    /// Round in which it received the message.
    pub round: u64,
}

/// Simulates gossip from the first of `n` nodes, each of which forwards the message to `fan_out` other nodes, with
/// packet loss at the rate `loss`. Returns the nodes in the order in which they received the message. A packet takes
/// one round.
pub fn spread(n: u32, fan_out: u32, loss: Rate, seed: u64) -> Vec<Heard> {
    let network = Network { loss, ..Network::calm() };
    let mut world =
        WorldOf::new(seed, vec![Gossip::new(n, fan_out); n as usize]).with_network(network);
    world.request(NodeId(0), Broadcast { msg: "m" });
    // Cannot fail, because each node forwards the message at most once.
    let _ended = world.run();
    let rounds = told_in_rounds(&world.trace());
    let heard = (0..).zip(rounds).flat_map(|(round, told)| {
        told.into_iter().map(move |(node, by)| Heard { node, by, round })
    });
    heard.collect()
}

/// Returns each node's answers to `ctx.choose`, by the event in which it first receives the message.
fn choices(picks: &BTreeMap<NodeId, Vec<NodeId>>) -> BTreeMap<EventId, Vec<Choice>> {
    let mut choices = BTreeMap::new();
    let mut told = BTreeSet::from([NodeId(0)]);
    let mut waiting = VecDeque::from([(NodeId(0), EventId::Request(0))]);
    while let Some((from, event)) = waiting.pop_front() {
        let mut others: Vec<NodeId> = NodeId::all(NODES).filter(|&it| it != from).collect();
        let mut answers = Vec::new();
        for &to in picks.get(&from).into_iter().flatten() {
            let bound = others.len() as u32;
            let answer = others.iter().position(|&it| it == to).unwrap_or(0);
            others.remove(answer);
            answers.push(Choice { bound, answer: answer as u32 });
            if told.insert(to) {
                let packet = PacketId { from, to, ordinal: 1, copy: 0 };
                waiting.push_back((to, EventId::Packet(packet)));
            }
        }
        choices.insert(event, answers);
    }
    choices
}

/// Returns for each round the nodes that received the message for the first time, and from which node. The first round
/// contains only the node that broadcast it.
pub fn told_in_rounds(
    trace: &TraceOf<BestEffortBroadcast<Word>>,
) -> Vec<Vec<(NodeId, Option<NodeId>)>> {
    let mut rounds: Vec<Vec<(NodeId, Option<NodeId>)>> = Vec::new();
    for record in &trace.records {
        if matches!(record.what, What::Deliver { .. }) {
            let round = (record.at / (10 * MILLIS)) as usize;
            rounds.resize(rounds.len().max(round + 1), Vec::new());
            let by = record.cause.and_then(|cause| match &trace.records[cause as usize].what {
                What::Receive { id, .. } => Some(id.from),
                _ => None,
            });
            rounds[round].push((record.node, by));
        }
    }
    rounds
}

/// Plays the run and draws it.
pub(super) fn play() -> Played {
    let trace = gossip();
    let picture = picture("gossip", &trace);
    let names = NodeId::all(NODES).map(name).collect();
    let style = Style { names, ..Style::default() };
    Played { trace: trace.text(), style, picture: Some(picture) }
}

/// Distance between columns. Each column is one round.
const COLUMN: i32 = 58;
/// Distance between the nodes in a column.
const ROW: i32 = 30;
const RADIUS: i32 = 12;
/// Height of the columns' headings.
const HEADINGS: i32 = 44;

/// Returns the title of a column with `count` nodes, the words for their number, and their class.
fn heading(round: usize, rounds: usize, count: usize) -> (String, String, &'static str) {
    match round {
        0 => ("start".to_string(), "1 node".to_string(), "run-note"),
        _ if round < rounds => (format!("round {round}"), format!("{count} new"), "run-note"),
        _ => ("missed".to_string(), format!("{count} nodes"), "run-violation"),
    }
}

/// Draws a run among [`NODES`] nodes: a column for each round, with an arrow for the first packet to reach each node,
/// and a red column for the nodes that no packet reaches. `id` must be unique on the page.
pub fn picture(id: &str, trace: &TraceOf<BestEffortBroadcast<Word>>) -> String {
    let mut columns = told_in_rounds(trace);
    let rounds = columns.len();
    let told: BTreeSet<_> = columns.iter().flatten().map(|&(node, _)| node).collect();
    let missed = NodeId::all(NODES).filter(|node| !told.contains(node));
    columns.push(missed.map(|node| (node, None)).collect());
    columns.retain(|column| !column.is_empty());

    let most = columns.iter().map(Vec::len).max().unwrap_or(0) as i32;
    let mut places = BTreeMap::new();
    let mut shapes = String::new();
    let mut in_words = Vec::new();
    for (round, column) in columns.iter().enumerate() {
        let count = column.len();
        let (title, size, class) = heading(round, rounds, count);
        let x = COLUMN / 2 + round as i32 * COLUMN;
        let _ = writeln!(shapes, "<text x=\"{x}\" y=\"18\">{title}</text>");
        let _ = writeln!(shapes, "<text class=\"run-time\" x=\"{x}\" y=\"35\">{size}</text>");
        in_words.push(format!("{title}: {size}"));
        let top = HEADINGS + (most - count as i32 + 1) * ROW / 2;
        for (row, &(node, by)) in (0..).zip(column) {
            let y = top + row * ROW;
            places.insert(node, (x, y));
            shapes.extend(by.map(|by| arrow(places[&by], (x, y))));
            let _ = writeln!(
                shapes,
                "<circle class=\"{class}\" cx=\"{x}\" cy=\"{y}\" r=\"{RADIUS}\"/><text x=\"{x}\" y=\"{}\">{}</text>",
                y + 4,
                name(node)
            );
        }
    }
    let (width, height) = (COLUMN * columns.len() as i32, HEADINGS + ROW * most + 4);
    format!(
        "<svg class=\"run-svg\" width=\"{width}\" height=\"{height}\" \
         viewBox=\"0 0 {width} {height}\" role=\"img\" aria-labelledby=\"{id}-title {id}-desc\">\n\
         <title id=\"{id}-title\">Gossip among {NODES} nodes</title>\n\
         <desc id=\"{id}-desc\">{}</desc>\n{shapes}</svg>\n",
        in_words.join("; ")
    )
}

/// Draws an arrow from the right of one node to the left of another, so that it crosses no node.
fn arrow((x1, y1): (i32, i32), (x2, y2): (i32, i32)) -> String {
    let (start, tip) = (x1 + RADIUS, x2 - RADIUS);
    let (base, middle) = (tip - 7, (start + tip - 7) / 2);
    format!(
        "<g class=\"run-arrow\"><path class=\"run-way\" d=\"M{start} {y1}C{middle} {y1} {middle} {y2} {base} {y2}\"/>\
         <path class=\"run-head\" d=\"M{tip} {y2}l-7 -4v8Z\"/></g>\n"
    )
}
