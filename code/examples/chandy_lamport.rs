//! The Chandy-Lamport snapshot (Chandy and Lamport, 1985): banks count their money while transfers are in flight.

use notebook::prelude::*;

// ANCHOR: types
/// Each bank's balance at the start.
const START: i64 = 100;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Ask {
    Pay(NodeId, i64),
    Snapshot,
}

/// A bank's part of the snapshot: its balance, and the money that was in flight to it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Recorded(i64, i64);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Message {
    Money(i64),
    Marker,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Bank {
    balance: i64,
    recorded: Option<Recorded>,
    /// The banks whose marker has arrived.
    marked: PerNode<bool>,
}
// ANCHOR_END: types

// ANCHOR: layer
impl Layer for Bank {
    type Implements = Interface<Ask, Recorded>;
    type Uses = FifoLink<Message>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, ask: Ask, ctx: &mut Context<Self>) {
        match ask {
            Ask::Pay(to, amount) => {
                self.balance -= amount;
                ctx.send(to, Message::Money(amount));
            }
            Ask::Snapshot if self.recorded.is_some() => {}
            Ask::Snapshot => {
                self.recorded = Some(Recorded(self.balance, 0));
                self.marked[ctx.me] = true;
                let me = ctx.me;
                for other in self.marked.nodes().filter(|&node| node != me) {
                    ctx.send(other, Message::Marker);
                }
            }
        }
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Message>, ctx: &mut Context<Self>) {
        match msg {
            Message::Money(amount) => {
                self.balance += amount;
                // Sent before the sender's snapshot and received after ours, so neither balance has it.
                if let Some(Recorded(_, in_flight)) = &mut self.recorded
                    && !self.marked[from]
                {
                    *in_flight += amount;
                }
            }
            Message::Marker => {
                self.on_request(Ask::Snapshot, ctx);
                self.marked[from] = true;
                if let Some(recorded) = &self.recorded
                    && self.marked.iter().all(|(_, &marked)| marked)
                {
                    ctx.indicate(recorded.clone());
                }
            }
        }
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
// ANCHOR_END: layer

// ANCHOR: guarantees
fn money_is_conserved(events: &Events<Ask, Recorded>) -> Result<(), String> {
    let parts: Vec<i64> = events.indications().map(|(_, part)| part.0 + part.1).collect();
    let (counted, real) = (parts.iter().sum::<i64>(), START * events.nodes().len() as i64);
    if parts.len() == events.nodes().len() && counted != real {
        return Err(format!("the snapshot counts {counted}, but the banks have {real}"));
    }
    Ok(())
}

fn every_bank_reports(events: &Events<Ask, Recorded>) -> Result<(), String> {
    match events.nodes().into_iter().find(|&bank| events.indications_at(bank).is_empty()) {
        Some(bank) => Err(format!("{bank} never reports its part")),
        None => Ok(()),
    }
}
// ANCHOR_END: guarantees

// ANCHOR: main
fn workload(_nodes: u32) -> Workload<Ask> {
    let (a, b) = (NodeId(0), NodeId(1));
    vec![
        (MILLIS, b, Ask::Pay(a, 10)),
        (2 * MILLIS, a, Ask::Snapshot),
        (3 * MILLIS, a, Ask::Pay(b, 25)),
    ]
}

fn algorithm() -> Algorithm<Ask, Recorded> {
    let bank = |n| Bank { balance: START, recorded: None, marked: PerNode::new(n, false) };
    Algorithm::new("The Chandy-Lamport snapshot", move |n| bank(n).over(fifo_links(n)), workload)
        .safety("a complete snapshot counts all the money, once", money_is_conserved)
        .liveness("every bank reports its part", every_bank_reports)
}

fn main() -> ExitCode {
    algorithm().main()
}

#[test]
fn keeps_its_guarantees() {
    algorithm().assert_correct();
}

#[test]
fn keeps_its_guarantees_on_a_slow_network() {
    algorithm().faults("delay=400ms..500ms").assert_correct();
}
// ANCHOR_END: main
