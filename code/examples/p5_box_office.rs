//! Problem 5: box offices sell from one stock while offline, with a state-based CRDT of transferable rights to sell.

/*
ANCHOR: pseudocode
initially
    sold[i] ← 0 for each office i         -- tickets that i has sold
    given[i][j] ← 0 for all offices i, j  -- all that i has ever given j
    start timer

function rights()
    return share + (sum of given[i][me] over all i)
                 − (sum of given[me][j] over all j) − sold[me]

on request to sell
    if rights() ≥ 1: sold[me] ← sold[me] + 1; answer Sold
    else: answer Refused

on request to give k tickets to office j
    if rights() ≥ k: given[me][j] ← given[me][j] + k; answer Gave
    else: answer Refused

on request to count
    answer Total(sum of sold)

on timeout
    send State(sold, given) to each other office; start timer

on receiving State(their_sold, their_given)
    sold ← max(sold, their_sold)          -- entry by entry
    given ← max(given, their_given)
ANCHOR_END: pseudocode
*/

use notebook::prelude::*;
use problems::box_office::{Answer, Ask, NAMES, SHARE, never_oversells};

const PERIOD: Time = 500 * MILLIS;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct State(PerNode<u32>, PerNode<PerNode<u32>>);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Gossip;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Office {
    sold: PerNode<u32>,
    given: PerNode<PerNode<u32>>,
}

// ANCHOR: layer
// ANCHOR: beside function rights
impl Office {
    fn rights(&self, me: NodeId) -> u32 {
        let received: u32 = self.given.iter().map(|(_, row)| row[me]).sum();
        SHARE + received - self.given[me].0.iter().sum::<u32>() - self.sold[me]
    }
}

impl Layer for Office {
    type Implements = Interface<Ask, Answer>;
    type Uses = FairLossLink<State>;
    type Timer = Gossip;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_start(&mut self, ctx: &mut Context<Self>) {
        ctx.set_timer(Gossip, PERIOD..PERIOD + 1);
    }

    fn on_request(&mut self, ask: Ask, ctx: &mut Context<Self>) {
        let me = ctx.me;
        ctx.indicate(match ask {
            // ANCHOR: beside on request to sell
            Ask::Sell if self.rights(me) >= 1 => {
                self.sold[me] += 1;
                Answer::Sold
            }
            // ANCHOR: beside on request to give
            Ask::Give(k, j) if self.rights(me) >= k => {
                self.given[me][j] += k;
                Answer::Gave(k, j)
            }
            Ask::Sell | Ask::Give(..) => Answer::Refused,
            // ANCHOR: beside on request to count
            Ask::Count => Answer::Total(self.sold.0.iter().sum()),
        });
    }

    // ANCHOR: beside on timeout
    fn on_timeout(&mut self, _: Gossip, ctx: &mut Context<Self>) {
        let me = ctx.me;
        for other in self.sold.nodes().filter(|&office| office != me) {
            ctx.send(other, State(self.sold.clone(), self.given.clone()));
        }
        ctx.set_timer(Gossip, PERIOD..PERIOD + 1);
    }

    // ANCHOR: beside on receiving State
    fn on_receive(&mut self, Deliver { msg, .. }: Deliver<State>, _: &mut Context<Self>) {
        let State(their_sold, their_given) = msg;
        for i in self.sold.nodes() {
            self.sold[i] = self.sold[i].max(their_sold[i]);
            for j in self.sold.nodes() {
                self.given[i][j] = self.given[i][j].max(their_given[i][j]);
            }
        }
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
// ANCHOR_END: layer

fn works_offline(events: &Events<Ask, Answer>) -> Result<(), String> {
    let mut used = PerNode::new(events.nodes().len() as u32, 0);
    for ((asked, node, event), (answered, _, next)) in events.all().zip(events.all().skip(1)) {
        let Event::Request(ask) = event else { continue };
        let needs = if let Ask::Give(k, _) = ask { *k } else { 1 };
        match next {
            Event::Indication(Answer::Refused) if used[node] + needs <= SHARE => {
                return Err(format!("node {node} refuses although its own share would do"));
            }
            Event::Indication(answer) if asked == answered => {
                used[node] += if let Answer::Sold | Answer::Gave(..) = answer { needs } else { 0 };
            }
            _ => return Err(format!("node {node} does not answer at once")),
        }
    }
    Ok(())
}

/// Relies on the end of the workload, which asks each office for every seat, and later for its count.
fn sells_out_and_converges(events: &Events<Ask, Answer>) -> Result<(), String> {
    let n = events.nodes().len() as u32;
    let mut left = PerNode::new(n, i64::from(SHARE));
    for (node, answer) in events.indications() {
        match *answer {
            Answer::Sold => left[node] -= 1,
            Answer::Gave(k, to) => {
                left[node] -= i64::from(k);
                left[to] += i64::from(k);
            }
            Answer::Refused | Answer::Total(_) => {}
        }
    }
    let is_done =
        |node| left[node] == 0 && events.indications_at(node).contains(&Answer::Total(SHARE * n));
    match left.nodes().find(|&node| !is_done(node)) {
        Some(node) => Err(format!("node {node} has {} tickets left, or a wrong total", left[node])),
        None => Ok(()),
    }
}

/// The short run of two offices on the problem's page: the pier sells its share, and needs a gift to sell more.
fn one_gift() -> Workload<Ask> {
    let sale = |at| (at * MILLIS, NodeId(0), Ask::Sell);
    let gift = (300 * MILLIS, NodeId(1), Ask::Give(1, NodeId(0)));
    vec![sale(50), sale(250), gift, sale(750), sale(1200)]
}

fn many_gifts(n: u32) -> Workload<Ask> {
    let request = |step: u32| {
        let (office, next) = (NodeId(step % n), NodeId((step + 1 + step / n % 2) % n));
        let ask = if step % 7 == 3 { Ask::Sell } else { Ask::Give(1 + step % 2, next) };
        (u64::from(step + 1) * 150 * MILLIS, office, ask)
    };
    (0..8 * n).map(request).collect()
}

fn workload(n: u32) -> Workload<Ask> {
    let mut requests = if n == 2 { one_gift() } else { many_gifts(n) };
    for office in NodeId::all(n) {
        requests.extend((0..SHARE * n).map(|_| (8 * SECONDS, office, Ask::Sell)));
        requests.push((12 * SECONDS, office, Ask::Count));
    }
    requests
}

fn algorithm() -> Algorithm<Ask, Answer> {
    let office =
        |n| Office { sold: PerNode::new(n, 0), given: PerNode::new(n, PerNode::new(n, 0)) };
    let node = move |n| office(n).over(network(n));
    with_guarantees(Algorithm::new("Box offices with transferable rights", node, workload))
}

fn with_guarantees(design: Algorithm<Ask, Answer>) -> Algorithm<Ask, Answer> {
    design
        .names(NAMES)
        .faults("loss=20% duplicate=10% reorder=20% stale-duplicate=10% partitions=2 until=4s")
        .safety("no more tickets are sold than there are seats", never_oversells)
        .safety("an office answers at once, and can always use its own share", works_offline)
        .liveness(
            "every ticket can be sold where it was sent, and all totals agree",
            sells_out_and_converges,
        )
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

/// The other designs of the mark scheme, and that of part (e).
#[cfg(test)]
mod variants {
    use super::*;

    /// An office's knowledge of the tickets.
    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    enum Stock {
        /// Sales and gifts of one ticket: the office, a unique number, and the recipient of a gift.
        Sets(BTreeSet<(NodeId, usize, Option<NodeId>)>),
        /// Each ticket's version and owner, and whether it is sold.
        Tickets(Vec<(u32, NodeId, bool)>),
        /// Each office's remaining tickets, merged by maximum or else by minimum.
        Remaining { left: PerNode<u32>, by_maximum: bool },
    }

    impl Stock {
        /// Returns the rights of this office, and the total of all sales.
        fn read(&self, me: NodeId) -> (u32, u32) {
            match self {
                Stock::Sets(all) => {
                    let received = all.iter().filter(|it| it.2 == Some(me)).count() as u32;
                    let used = all.iter().filter(|it| it.0 == me).count() as u32;
                    (SHARE + received - used, all.iter().filter(|it| it.2.is_none()).count() as u32)
                }
                Stock::Tickets(all) => {
                    let mine = all.iter().filter(|it| it.1 == me && !it.2).count() as u32;
                    (mine, all.iter().filter(|it| it.2).count() as u32)
                }
                Stock::Remaining { left, .. } => {
                    let seats = SHARE * left.0.len() as u32;
                    (left[me], seats.saturating_sub(left.0.iter().sum()))
                }
            }
        }

        /// Gives one ticket to the recipient, or sells it if there is none.
        fn spend(&mut self, me: NodeId, recipient: Option<NodeId>) {
            match self {
                Stock::Sets(all) => {
                    all.insert((me, all.len(), recipient));
                }
                Stock::Tickets(all) => {
                    let ticket = all.iter_mut().find(|it| it.1 == me && !it.2).unwrap();
                    *ticket = (ticket.0 + 1, recipient.unwrap_or(me), recipient.is_none());
                }
                Stock::Remaining { left, .. } => {
                    left[me] -= 1;
                    if let Some(recipient) = recipient {
                        left[recipient] += 1;
                    }
                }
            }
        }

        fn merge(&mut self, other: Stock) {
            match (self, other) {
                (Stock::Sets(mine), Stock::Sets(theirs)) => mine.extend(theirs),
                (Stock::Tickets(mine), Stock::Tickets(theirs)) => {
                    mine.iter_mut()
                        .zip(theirs)
                        .filter(|(a, b)| b.0 > a.0)
                        .for_each(|(a, b)| *a = b);
                }
                (Stock::Remaining { left, by_maximum }, Stock::Remaining { left: theirs, .. }) => {
                    let pick = if *by_maximum { u32::max } else { u32::min };
                    left.0.iter_mut().zip(theirs.0).for_each(|(a, b)| *a = pick(*a, b));
                }
                _ => unreachable!("all offices run the same design"),
            }
        }
    }

    /// The number of offices, and this office's stock.
    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    struct Replica(u32, Stock);

    impl Layer for Replica {
        type Implements = Interface<Ask, Answer>;
        type Uses = FairLossLink<Stock>;
        type Timer = Gossip;
        type Stable = ();
        const MODEL: Model = Office::MODEL;

        fn on_start(&mut self, ctx: &mut Context<Self>) {
            // Gossip is rare and ends with the workload, which keeps the runs short.
            if ctx.clock().monotonic < 11 * SECONDS {
                ctx.set_timer(Gossip, SECONDS..SECONDS + 1);
            }
        }

        fn on_request(&mut self, ask: Ask, ctx: &mut Context<Self>) {
            let (rights, total) = self.1.read(ctx.me);
            let (k, recipient, answer) = match ask {
                Ask::Sell if rights >= 1 => (1, None, Answer::Sold),
                Ask::Give(k, j) if rights >= k => (k, Some(j), Answer::Gave(k, j)),
                Ask::Sell | Ask::Give(..) => (0, None, Answer::Refused),
                Ask::Count => (0, None, Answer::Total(total)),
            };
            (0..k).for_each(|_| self.1.spend(ctx.me, recipient));
            ctx.indicate(answer);
        }

        fn on_timeout(&mut self, _: Gossip, ctx: &mut Context<Self>) {
            let me = ctx.me;
            NodeId::all(self.0).filter(|&to| to != me).for_each(|to| ctx.send(to, self.1.clone()));
            self.on_start(ctx);
        }

        fn on_receive(&mut self, Deliver { msg, .. }: Deliver<Stock>, _: &mut Context<Self>) {
            self.1.merge(msg);
        }

        fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
            fresh
        }
    }

    fn merging(stock: fn(u32) -> Stock) -> Algorithm<Ask, Answer> {
        let node = move |n| Replica(n, stock(n)).over(network(n));
        with_guarantees(Algorithm::new("Another state", node, workload))
            .faults("loss=10% duplicate=10% stale-duplicate=20% partitions=1 until=4s")
    }

    #[test]
    fn sets_of_sales_and_gifts_work() {
        merging(|_| Stock::Sets(BTreeSet::new())).assert_correct();
    }

    #[test]
    fn tickets_with_versions_work() {
        merging(|n| Stock::Tickets((0..SHARE * n).map(|i| (0, NodeId(i % n), false)).collect()))
            .assert_correct();
    }

    #[test]
    fn remaining_tickets_cannot_be_merged() {
        merging(|n| Stock::Remaining { left: PerNode::new(n, SHARE), by_maximum: true })
            .assert_breaks("never_oversells");
        merging(|n| Stock::Remaining { left: PerNode::new(n, SHARE), by_maximum: false })
            .assert_breaks("sells_out_and_converges");
    }

    /// The seats that remain, as a replicated state machine.
    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    struct Counter(u32);

    impl Layer for Counter {
        type Implements = Interface<Ask, Answer>;
        type Uses = TotalOrderBroadcast<Ask>;
        type Timer = NoTimer;
        type Stable = ();
        const MODEL: Model = Office::MODEL;

        fn on_request(&mut self, sale: Ask, ctx: &mut Context<Self>) {
            ctx.broadcast(sale);
        }

        fn on_receive(&mut self, Deliver { from, .. }: Deliver<Ask>, ctx: &mut Context<Self>) {
            if from == ctx.me {
                ctx.indicate(if self.0 > 0 { Answer::Sold } else { Answer::Refused });
            }
            self.0 = self.0.saturating_sub(1);
        }

        fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
            fresh
        }
    }

    fn sells_every_seat(events: &Events<Ask, Answer>) -> Result<(), String> {
        let sold = events.indications().filter(|(_, answer)| **answer == Answer::Sold).count();
        let seats = SHARE as usize * events.nodes().len();
        if sold < seats { Err(format!("only {sold} of {seats} seats are sold")) } else { Ok(()) }
    }

    fn by_raft(faults: &'static str) -> Algorithm<Ask, Answer> {
        let customers = |n| (0..=SHARE * n).map(|i| (MILLIS, NodeId(i % n), Ask::Sell)).collect();
        Algorithm::new("One counter", |n| Counter(SHARE * n).over(raft_broadcast(n)), customers)
            .faults(faults)
            .safety("no more tickets are sold than there are seats", never_oversells)
            .liveness("every seat is sold", sells_every_seat)
    }

    #[test]
    fn raft_sells_over_timely_links() {
        by_raft("partitions=1 timing=partial:20ms@1s").assert_correct();
    }

    #[test]
    fn raft_stalls_over_slow_links() {
        by_raft("delay=10ms timing=asynchronous").nodes(2).assert_correct();
        by_raft("delay=2s timing=asynchronous").nodes(2).assert_breaks("sells_every_seat");
    }
}
