//! One run under the four ordering algorithms of 4.3.1, with a table of what C does at each arrival.
//!
//! Packets, states, buffers and deliveries come from the algorithms. Only the tests in the first column are worked out
//! here, and each of them must agree with what the algorithm did.

use crate::checks::unfailing;
use distsys::beside::Beside;
use distsys::broadcast::{Causal, Direct, Fifo, LamportOrder, Leader};
use distsys::draw::Style;
use distsys::draw::annotations::{Annotations, Events};
use distsys::layer::{Layer, MILLIS, NodeId, Service};
use distsys::lectures::arrivals;
use distsys::lectures::broadcasts::Word;
use distsys::link;
use distsys::node::names::{A, B, C};
use distsys::service::Broadcast;
use distsys::sim::{Network, Node, World};
use std::fmt::{Debug, Write};
use tests::golden;

const LEADER: NodeId = B;
const MESSAGES: [Word; 4] = ["m1", "m2", "m3", "m4"];
/// The times of the four arrivals at C, in milliseconds.
const TIMES: [u64; 4] = [24, 32, 40, 52];

/// The order in which the messages arrive at C.
type Arrivals = [Word; 4];
const WORKED: Arrivals = ["m2", "m3", "m1", "m4"];
const TO_FILL_IN: Arrivals = ["m2", "m4", "m1", "m3"];

fn sender(msg: Word) -> NodeId {
    match msg {
        "m1" | "m3" => A,
        "m2" => B,
        _ => C,
    }
}

/// Sets up the run. With a leader, the messages reach C at the same times, but from the leader.
fn world<N>(node: N, order: Arrivals, has_leader: bool) -> World<N>
where
    N: Node + Layer<Implements: Service<Request = Broadcast<Word>>>,
{
    let at_c = |msg| TIMES[order.iter().position(|&it| it == msg).unwrap()];
    // C broadcasts in time for its message to come back from the leader.
    let m4 = at_c("m4") - 6;
    let mut packets =
        vec![(A, B, 1, 6), (A, B, 2, 20), (B, A, 1, 34), (C, B, 1, m4 + 4), (C, A, 1, m4 + 16)];
    if has_leader {
        packets.extend((1..).zip(MESSAGES).map(|(ordinal, msg)| (LEADER, C, ordinal, at_c(msg))));
    } else {
        packets.extend([(A, C, 1, at_c("m1")), (B, C, 1, at_c("m2")), (A, C, 2, at_c("m3"))]);
    }
    let packets: Vec<_> =
        packets.iter().map(|&(from, to, nth, ms)| (from, to, nth, Some(ms))).collect();
    let mut world =
        World::new(0, vec![node; 3]).with_network(Network::calm()).with_script(arrivals(&packets));
    for (ms, msg) in [0, 10, 14, m4].into_iter().zip(MESSAGES) {
        world.request_at(ms * MILLIS, sender(msg), Broadcast { msg });
    }
    world
}

#[derive(Clone, Copy, PartialEq)]
enum Algorithm {
    Fifo,
    Causal,
    Leader,
    Lamport,
}

/// What C has done once a message has arrived.
struct Row {
    arrives: Word,
    delivers: Vec<Word>,
    /// The vector `delivered` or `heard`.
    state: Vec<u64>,
    buffer: Vec<Word>,
}

/// The run under one algorithm.
struct Run {
    algorithm: Algorithm,
    rows: Vec<Row>,
    /// The numbers in the packet of each message.
    carried: [Vec<u64>; 4],
    /// The messages that each node has delivered in the end.
    orders: [Vec<Word>; 3],
}

impl Algorithm {
    fn run(self, order: Arrivals) -> Run {
        match self {
            Self::Fifo => self.observe(Fifo::new(3).over(unfailing(3)), order, |node| &node.upper),
            Self::Causal => {
                self.observe(Causal::new(3).over(unfailing(3)), order, |node| &node.upper)
            }
            Self::Leader => {
                let links = link::Fifo::new(3).over(link::Direct::new());
                let node =
                    Leader::new(LEADER).over(Beside::new(links, Fifo::new(3).over(unfailing(3))));
                self.observe(node, order, |node| &node.lower.second.upper)
            }
            Self::Lamport => {
                let upper = LamportOrder::new(3).without_acknowledgements();
                self.observe(upper.over(Fifo::new(3).over(unfailing(3))), order, |node| &node.upper)
            }
        }
    }

    /// Plays the run, and reads the printed state of one layer of C after each arrival.
    fn observe<N>(self, node: N, order: Arrivals, layer: fn(&N) -> &dyn Debug) -> Run
    where
        N: Node + Layer<Implements: Service<Request = Broadcast<Word>>>,
    {
        let mut world = world(node, order, self == Self::Leader);
        let mut rows: Vec<Row> = Vec::new();
        for (arrives, ms) in order.into_iter().zip(TIMES) {
            world.run_until(ms * MILLIS).unwrap();
            let printed = format!("{:?}", layer(world.node(C).unwrap()));
            let (_, vector) = printed.split_once(self.vector()).unwrap();
            let (vector, buffer) = vector.split_once("buffer").unwrap();
            let earlier = rows.iter().map(|row| row.delivers.len()).sum();
            let delivers = delivered(&Events::of(&world.trace().text()).at(C)).split_off(earlier);
            rows.push(Row { arrives, delivers, state: numbers(vector), buffer: messages(buffer) });
        }
        world.run().unwrap();
        let trace = world.trace().text();
        let run = Events::of(&trace);
        let packet = |msg| run.sends().at(self.broadcaster(msg)).containing(msg).value().unwrap();
        Run {
            algorithm: self,
            rows,
            carried: MESSAGES.map(|msg| numbers(&packet(msg).replace(msg, ""))),
            orders: [A, B, C].map(|node| delivered(&run.at(node))),
        }
    }

    /// Returns the name of the vector that decides when a message is delivered.
    fn vector(self) -> &'static str {
        if self == Self::Lamport { "heard" } else { "delivered" }
    }

    /// Returns the node that hands this message to the reliable broadcast.
    fn broadcaster(self, msg: Word) -> NodeId {
        if self == Self::Leader { LEADER } else { sender(msg) }
    }

    /// Returns the algorithm's name, and the heading of its tests.
    fn headings(self) -> (&'static str, &'static str) {
        match self {
            Self::Fifo => ("FIFO", "seq = delivered[sender]?"),
            Self::Causal => ("causal", "deps ≤ delivered?"),
            Self::Leader => ("leader", "seq = delivered[B]?"),
            Self::Lamport => ("Lamport clocks", "timestamp ≤ min(heard)?"),
        }
    }
}

fn numbers(text: &str) -> Vec<u64> {
    text.split(|it: char| !it.is_ascii_digit()).filter_map(|it| it.parse().ok()).collect()
}

/// Returns the messages in a printed value, in order.
fn messages(text: &str) -> Vec<Word> {
    text.split('"').filter_map(|part| MESSAGES.into_iter().find(|&msg| msg == part)).collect()
}

fn delivered(events: &Events) -> Vec<Word> {
    events.deliveries().each().flat_map(|event| messages(event.value().unwrap())).collect()
}

fn vector(entries: &[u64]) -> String {
    format!("{entries:?}").replace(' ', "")
}

fn list(messages: &[Word]) -> String {
    if messages.is_empty() { "–".to_string() } else { messages.join(", ") }
}

impl Run {
    fn carried(&self, msg: Word) -> &[u64] {
        &self.carried[MESSAGES.iter().position(|&it| it == msg).unwrap()]
    }

    fn arrival(&self, msg: Word) -> String {
        let carried = self.carried(msg);
        let with = match self.algorithm {
            Algorithm::Fifo | Algorithm::Leader => format!("seq {}", carried[0]),
            Algorithm::Causal => format!("deps {}", vector(carried)),
            Algorithm::Lamport => format!("timestamp {}", carried[0]),
        };
        format!("{msg} arrives from {}, with {with}", self.algorithm.broadcaster(msg))
    }

    /// Writes out the test of a message in this state, and checks that its result is the algorithm's.
    fn test(&self, msg: Word, state: &[u64], is_delivered: bool) -> String {
        let carried = self.carried(msg);
        let (question, passes) = match self.algorithm {
            Algorithm::Fifo | Algorithm::Leader => {
                let next = state[self.algorithm.broadcaster(msg).0 as usize];
                (format!("{} = {next}", carried[0]), carried[0] == next)
            }
            Algorithm::Causal => {
                let passes = carried.iter().zip(state).all(|(needs, has)| needs <= has);
                (format!("{} ≤ {}", vector(carried), vector(state)), passes)
            }
            Algorithm::Lamport => {
                let lowest = *state.iter().min().unwrap();
                (format!("{} ≤ {lowest}", carried[0]), carried[0] <= lowest)
            }
        };
        assert_eq!(passes, is_delivered, "{msg}: {question}");
        format!("{msg}: {question}? {}", if passes { "yes" } else { "no" }).replace(' ', "&nbsp;")
    }

    /// Returns the tests that follow an arrival, given the state before it.
    fn tests(&self, row: &Row, before: &[u64]) -> Vec<String> {
        if self.algorithm == Algorithm::Lamport {
            if !row.delivers.contains(&row.arrives) && !row.buffer.contains(&row.arrives) {
                return vec![format!("FIFO broadcast holds {} back", row.arrives)];
            }
            // `heard` changes before the tests, and only the first message in the buffer is tested.
            let passed = row.delivers.iter().map(|msg| self.test(msg, &row.state, true));
            return passed
                .chain(row.buffer.first().map(|msg| self.test(msg, &row.state, false)))
                .collect();
        }
        let mut state = before.to_vec();
        let mut tests = Vec::new();
        for msg in &row.delivers {
            tests.push(self.test(msg, &state, true));
            state[self.algorithm.broadcaster(msg).0 as usize] += 1;
        }
        assert_eq!(state, row.state);
        tests.extend(row.buffer.iter().map(|msg| self.test(msg, &state, false)));
        tests
    }

    /// Returns the table as HTML. `code/web/review/timestamps.js` can turn its last three columns into fields.
    fn table(&self) -> String {
        let (name, test) = self.algorithm.headings();
        let mut html = format!(
            "<table aria-label=\"Arrivals at C: {name}\">\n<thead><tr><th>{test}</th><th>C delivers</th>\
             <th>{} is now</th><th>buffer is now</th></tr></thead>\n",
            self.algorithm.vector()
        );
        let mut before: &[u64] = &[0; 3];
        for row in &self.rows {
            let _ = writeln!(
                html,
                "<tbody><tr><th colspan=\"4\" scope=\"rowgroup\">{}</th></tr>\n\
                 <tr><td>{}</td><td>{}</td><td>{}</td><td>{}</td></tr></tbody>",
                self.arrival(row.arrives),
                self.tests(row, before).join("<br>"),
                list(&row.delivers),
                vector(&row.state),
                list(&row.buffer),
            );
            before = &row.state;
        }
        html + "</table>\n"
    }
}

#[test]
fn recorded_the_run_is_drawn_without_an_order() {
    let mut world = world(Direct::new(3).over(link::Direct::new()), WORKED, false);
    world.run().unwrap();
    let trace = world.trace().text();
    let run = Events::of(&trace);
    let name = |marks: Annotations, msg: &Word| {
        marks.instant(&run.at(C).receipts().containing(msg), &format!("{msg} arrives"))
    };
    let annotations = WORKED[..3].iter().fold(Annotations::new().omit(&run.deliveries()), name);
    // Equal packets share a label.
    let annotations = annotations.label(&run.on_link(C, B).sends(), "");
    let caption = "A broadcasts m1 and m3. B broadcasts m2 after m1 has reached it. The packets \
                   reach C in the order m2, m3, m1, and C then broadcasts m4.";
    golden::check_figure("arrivals-run", caption, &trace, &Style::default(), &annotations);
}

#[test]
fn recorded_the_same_arrivals_lead_to_four_different_results() {
    let runs = [Algorithm::Fifo, Algorithm::Causal, Algorithm::Leader, Algorithm::Lamport]
        .map(|it| it.run(WORKED));
    let [fifo, causal, leader, lamport] = &runs;
    golden::check("arrivals-fifo.md", &fifo.table());
    golden::check("arrivals-causal.md", &causal.table());
    golden::check("arrivals-leader.md", &leader.table());
    golden::check("arrivals-lamport.md", &lamport.table());

    assert_eq!(fifo.orders[2], ["m2", "m1", "m3", "m4"]);
    assert_eq!(causal.orders[..2], [["m1", "m3", "m2", "m4"], MESSAGES]);
    assert_eq!(leader.orders, [MESSAGES; 3]);
    assert_eq!(lamport.orders, [["m1", "m3", "m2"]; 3]);
    let mut orders =
        "| algorithm | A delivers | B delivers | C delivers |\n| --- | --- | --- | --- |\n"
            .to_string();
    for run in &runs {
        let cells = run.orders.each_ref().map(|order| order.join(" "));
        let _ = writeln!(orders, "| {} | {} |", run.algorithm.headings().0, cells.join(" | "));
    }
    golden::check("arrivals-orders.md", &orders);
}

#[test]
fn recorded_other_arrivals_are_for_the_reader_to_fill_in() {
    assert!(Algorithm::Fifo.run(TO_FILL_IN).rows.iter().all(|row| row.delivers == [row.arrives]));
    golden::check("other-arrivals-causal.md", &Algorithm::Causal.run(TO_FILL_IN).table());
    golden::check("other-arrivals-leader.md", &Algorithm::Leader.run(TO_FILL_IN).table());
    golden::check("other-arrivals-lamport.md", &Algorithm::Lamport.run(TO_FILL_IN).table());
}
