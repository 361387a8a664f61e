//! Practice problem 2: an auction as a replicated state machine, in which closing is a command like any other.

/*
ANCHOR: pseudocode
initially
    price ← 0; winner ← none; sold ← false
    accepted ← {}

on request to bid amount for buyer
    broadcast Bid(buyer, amount)

on delivering Bid(buyer, amount) from sender
    if not sold and amount > price
        price ← amount; winner ← buyer
        add (buyer, amount) to accepted
        start timer of 3 s              -- replaces a running timer
    if sender = me
        answer Accepted if (buyer, amount) ∈ accepted, else Refused

on timeout
    broadcast Close(price)              -- changes no state

on delivering Close(amount)
    if not sold and amount = price      -- no bid was accepted since
        sold ← true; announce Sold(winner, price)
ANCHOR_END: pseudocode
*/

use notebook::prelude::*;
use problems::auction::{
    Bid, Buyer, Notice, QUIET, fair_warning, one_answer, one_sale, termination,
};

// ANCHOR: layer
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Command {
    Bid(Buyer, u32),
    Close(u32),
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Server {
    price: u32,
    winner: Option<Buyer>,
    sold: bool,
    accepted: BTreeSet<(Buyer, u32)>,
}

impl Layer for Server {
    type Implements = Interface<Bid, Notice>;
    type Uses = TotalOrderBroadcast<Command>;
    type Timer = ();
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    // ANCHOR: beside on request to bid
    fn on_request(&mut self, Bid(buyer, amount): Bid, ctx: &mut Context<Self>) {
        ctx.broadcast(Command::Bid(buyer, amount));
    }

    // ANCHOR: beside on timeout
    fn on_timeout(&mut self, (): (), ctx: &mut Context<Self>) {
        ctx.broadcast(Command::Close(self.price));
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Command>, ctx: &mut Context<Self>) {
        match msg {
            // ANCHOR: beside on delivering Bid
            Command::Bid(buyer, amount) => {
                if !self.sold && amount > self.price {
                    (self.price, self.winner) = (amount, Some(buyer));
                    self.accepted.insert((buyer, amount));
                    ctx.set_timer((), QUIET..QUIET + 1);
                }
                if from == ctx.me {
                    let is_accepted = self.accepted.contains(&(buyer, amount));
                    let answer = if is_accepted { Notice::Accepted } else { Notice::Refused };
                    ctx.indicate(answer(buyer, amount));
                }
            }
            // ANCHOR: beside on delivering Close
            Command::Close(amount) => {
                if !self.sold
                    && amount == self.price
                    && let Some(winner) = self.winner
                {
                    self.sold = true;
                    ctx.indicate(Notice::Sold(winner, self.price));
                }
            }
        }
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
// ANCHOR_END: layer

/// Bob and Cat bid at the last moment. Ann and Bob repeat their bids at other servers.
pub(crate) fn workload(_nodes: u32) -> Workload<Bid> {
    let (a, b, c) = (NodeId(0), NodeId(1), NodeId(2));
    vec![
        (1_000 * MILLIS, a, Bid("Ann", 10)),
        (3_990 * MILLIS, b, Bid("Bob", 20)),
        (4_500 * MILLIS, c, Bid("Bob", 20)),
        (4_600 * MILLIS, b, Bid("Ann", 10)),
        (5_000 * MILLIS, a, Bid("Cat", 20)),
        (7_000 * MILLIS, c, Bid("Cat", 30)),
    ]
}

pub(crate) fn with_guarantees(algorithm: Algorithm<Bid, Notice>) -> Algorithm<Bid, Notice> {
    algorithm
        .faults("delay=1ms..40ms")
        .safety("one sale", one_sale)
        .safety("fair warning", fair_warning)
        .safety("one answer", one_answer)
        .liveness("every correct server answers its bids and announces the sale", termination)
}

fn algorithm() -> Algorithm<Bid, Notice> {
    let server = |n| Server::default().over(raft_broadcast(n));
    with_guarantees(Algorithm::new("The auction", server, workload)).faults(
        "timing=partial:20ms@8s loss=10% duplicate=5% partitions=1 pauses=1 crashes=1 until=8s",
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
fn recovers_from_a_slow_network() {
    algorithm().faults("timing=partial:20ms@2s delay=400ms..500ms").assert_correct();
}

/// The designs that the answers and the mark scheme accept or penalise.
#[cfg(test)]
mod variants {
    use super::*;

    /// The way in which `Close` identifies the bid that started the timer.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
    enum Token {
        Amount,
        AcceptedCount,
        /// A unique identifier: the bid's position among all bids delivered.
        Position,
        BuyersName,
        Bare,
    }

    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
    enum Copies {
        /// A replicated table has the first answer to each bid. A server answers at once if the bid is in the table, or
        /// does not exceed the price.
        Table,
        /// A server remembers only the answers that it has given itself.
        Local,
    }

    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    struct Variant {
        rules: (Token, Copies),
        server: Server,
        delivered: u32,
        token: u32,
        answers: BTreeMap<(Buyer, u32), Notice>,
    }

    impl Variant {
        fn on_bid(&mut self, from: NodeId, Bid(buyer, amount): Bid, ctx: &mut Context<Self>) {
            let (server, mut answer) = (&mut self.server, Notice::Refused(buyer, amount));
            self.delivered += 1;
            if !server.sold && amount > server.price {
                (server.price, server.winner) = (amount, Some(buyer));
                answer = Notice::Accepted(buyer, amount);
                self.token = match self.rules.0 {
                    Token::Amount => amount,
                    Token::AcceptedCount => self.token + 1,
                    Token::Position => self.delivered,
                    Token::BuyersName => buyer.bytes().map(u32::from).sum(),
                    Token::Bare => 0,
                };
                ctx.set_timer((), QUIET..QUIET + 1);
            }
            if from == ctx.me || self.rules.1 == Copies::Table {
                answer = self.answers.entry((buyer, amount)).or_insert(answer).clone();
            }
            if from == ctx.me {
                ctx.indicate(answer);
            }
        }
    }

    impl Layer for Variant {
        type Implements = Interface<Bid, Notice>;
        // The weaker service, so that the variant also runs over causal broadcast.
        type Uses = ReliableBroadcast<Command>;
        type Timer = ();
        type Stable = ();
        const MODEL: Model = Server::MODEL;

        fn on_request(&mut self, Bid(buyer, amount): Bid, ctx: &mut Context<Self>) {
            match self.answers.get(&(buyer, amount)) {
                Some(answer) => ctx.indicate(answer.clone()),
                None if amount <= self.server.price => ctx.indicate(Notice::Refused(buyer, amount)),
                None => ctx.broadcast(Command::Bid(buyer, amount)),
            }
        }

        fn on_timeout(&mut self, (): (), ctx: &mut Context<Self>) {
            ctx.broadcast(Command::Close(self.token));
        }

        fn on_receive(&mut self, Deliver { from, msg }: Deliver<Command>, ctx: &mut Context<Self>) {
            match (msg, self.server.winner) {
                (Command::Bid(buyer, amount), _) => self.on_bid(from, Bid(buyer, amount), ctx),
                (Command::Close(token), Some(winner))
                    if token == self.token && !self.server.sold =>
                {
                    self.server.sold = true;
                    ctx.indicate(Notice::Sold(winner, self.server.price));
                }
                _ => {}
            }
        }

        fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
            fresh
        }
    }

    fn server(rules: (Token, Copies)) -> Variant {
        let server = Server::default();
        Variant { rules, server, delivered: 0, token: 0, answers: BTreeMap::new() }
    }

    fn variant(token: Token, copies: Copies) -> Algorithm<Bid, Notice> {
        let server = move |n| server((token, copies)).over(total_order_broadcast(n));
        // Bob also raises his own bid at the last moment, and sends both copies at once.
        let raise = |node| (6_980 * MILLIS, NodeId(node), Bid("Bob", 25));
        let bids = move |n| [&workload(n)[..5], &[raise(1), raise(2)]].concat();
        with_guarantees(Algorithm::new("A variant", server, bids))
    }

    #[test]
    fn close_may_name_the_amount_a_count_or_a_unique_identifier() {
        for token in [Token::Amount, Token::AcceptedCount, Token::Position] {
            variant(token, Copies::Table).assert_correct();
        }
    }

    #[test]
    fn a_close_that_fits_a_later_bid_gives_no_fair_warning() {
        variant(Token::Bare, Copies::Table).assert_breaks("fair_warning");
        variant(Token::BuyersName, Copies::Table).assert_breaks("fair_warning");
    }

    #[test]
    fn a_local_filter_gives_a_copy_another_answer() {
        variant(Token::Amount, Copies::Local).assert_breaks("one_answer");
    }

    #[test]
    fn each_pair_of_concurrent_broadcasts_breaks_a_guarantee_in_causal_order() {
        // Ann bids 10 at A, after 1 s. Bob bids at B, and repeats his bid at A.
        for (at, amount, guarantee) in
            [(4_000, 20, "one_sale"), (1_000, 10, "one_sale"), (1_000, 5, "one_answer")]
        {
            let bids = move |_| {
                let bob = |at: Time, node| (at * MILLIS, NodeId(node), Bid("Bob", amount));
                vec![(1_000 * MILLIS, NodeId(0), Bid("Ann", 10)), bob(at, 1), bob(at + 500, 0)]
            };
            let server = |n| server((Token::Amount, Copies::Table)).over(causal_broadcast(n));
            with_guarantees(Algorithm::new("In causal order", server, bids))
                .assert_breaks(guarantee);
        }
    }
}
