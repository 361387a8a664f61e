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
    let picture = picture(&trace);
    let names = NodeId::all(NODES).map(name).collect();
    let style = Style { names, ..Style::default() };
    Played { trace: trace.text(), style, picture: Some(picture) }
}

/// Distance between columns. Each column is one round.
const COLUMN: i32 = 104;
/// Distance between the nodes in a column.
const ROW: i32 = 42;
const RADIUS: i32 = 13;

/// Draws a column for each round. Strong lines lead to nodes that receive the message for the first time.
fn picture(trace: &TraceOf<BestEffortBroadcast<Word>>) -> String {
    let rounds = told_in_rounds(trace);
    let most = rounds.iter().map(Vec::len).max().unwrap_or(0) as i32;
    let (width, height) = (COLUMN * rounds.len() as i32 + 20, ROW * most + 70);
    let mut places = BTreeMap::new();
    for (column, round) in (0..).zip(&rounds) {
        let top = 60 + (most - round.len() as i32) * ROW / 2;
        for (row, (node, _)) in (0..).zip(round) {
            // Shift the nodes alternately to the left and right, so that lines within a column are visible.
            let shift = if row % 2 == 0 { -14 } else { 14 };
            places.insert(*node, (65 + column * COLUMN + shift, top + row * ROW));
        }
    }
    let mut svg = opening(width, height);
    for (round, told) in rounds.iter().enumerate() {
        let x = 65 + round as i32 * COLUMN;
        let title = if round == 0 { "start".to_string() } else { format!("round {round}") };
        let _ = writeln!(svg, "<text class=\"run-name\" x=\"{x}\" y=\"18\">{title}</text>");
        let new = if round == 0 { "1 node".to_string() } else { format!("{} new", told.len()) };
        let _ = writeln!(svg, "<text class=\"run-time\" x=\"{x}\" y=\"35\">{new}</text>");
    }
    let first: BTreeSet<_> =
        rounds.iter().flatten().filter_map(|(node, by)| Some(((*by)?, *node))).collect();
    let lines: Vec<_> = picks()
        .into_iter()
        .flat_map(|(from, to)| to.into_iter().map(move |to| (from, to)))
        .collect();
    for new in [false, true] {
        for &(from, to) in lines.iter().filter(|line| first.contains(line) == new) {
            svg += &line(places[&from], places[&to], new);
        }
    }
    for (node, (x, y)) in places {
        let _ = writeln!(
            svg,
            "<circle class=\"run-note\" cx=\"{x}\" cy=\"{y}\" r=\"{RADIUS}\"/><text x=\"{x}\" y=\"{}\">{}</text>",
            y + 4,
            name(node)
        );
    }
    svg + "</svg>\n"
}

fn opening(width: i32, height: i32) -> String {
    format!(
        "<svg class=\"run-svg\" width=\"{width}\" height=\"{height}\" \
         viewBox=\"0 0 {width} {height}\" role=\"img\" aria-labelledby=\"gossip-title gossip-desc\">\n\
         <title id=\"gossip-title\">Gossip among {NODES} nodes</title>\n\
         <desc id=\"gossip-desc\">{}</desc>\n",
        PICKS.join("; ")
    )
}

/// Draws a line from one node to another. Its head touches the second node's circle.
fn line((x1, y1): (i32, i32), (x2, y2): (i32, i32), new: bool) -> String {
    let (dx, dy) = (x2 - x1, y2 - y1);
    let length = (dx * dx + dy * dy).isqrt().max(1);
    let at = |far: i32| (x1 + dx * far / length, y1 + dy * far / length);
    let (start, end) = (at(RADIUS), at(length - RADIUS));
    let class = if new { "run-arrow" } else { "run-arrow run-quiet run-copy" };
    let mut svg = format!(
        "<g class=\"{class}\"><path class=\"run-way\" d=\"M{} {}L{} {}\"/>",
        start.0, start.1, end.0, end.1
    );
    if new {
        let (bx, by) = at(length - RADIUS - 9);
        let (sx, sy) = (-dy * 4 / length, dx * 4 / length);
        let _ = write!(
            svg,
            "<path class=\"run-head\" d=\"M{} {}L{} {}L{} {}Z\"/>",
            end.0,
            end.1,
            bx + sx,
            by + sy,
            bx - sx,
            by - sy
        );
    }
    svg + "</g>\n"
}
