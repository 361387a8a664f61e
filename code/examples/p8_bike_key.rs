//! Problem 8: phones hand over a key that must never be duplicated or lost, despite crashes and fair-loss links.

/*
ANCHOR: pseudocode
initially, on stable storage
    owner ← the first holder          -- I hold the key if owner = me
    number ← 0                        -- the latest hand-over I know of
    pending ← false

on request to give the key to phone
    if owner = me
        store owner ← phone, number ← number + 1, pending ← true
        resend()

on timeout, and on recovery
    resend()

function resend()
    if pending: send Key(number) to owner; start timer

on receiving Key(k) from sender
    if k > number
        store owner ← me, number ← k, pending ← false
    send Ack(k) to sender             -- also for a duplicate

on receiving Ack(k)
    if pending and k = number: store pending ← false
ANCHOR_END: pseudocode
*/

use notebook::prelude::*;
use problems::bike_key::{FIRST, GiveTo, Status, at_most_one_holder, hand_overs_complete};

const RETRY: Time = 50 * MILLIS;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Resend;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Message {
    Key(u64),
    Ack(u64),
}

/// A phone's state, all of which is on stable storage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Phone {
    owner: NodeId,
    number: u64,
    pending: bool,
}

impl Default for Phone {
    fn default() -> Self {
        Phone { owner: FIRST, number: 0, pending: false }
    }
}

impl Stable for Phone {
    type Change = Phone;
    fn apply(&mut self, phone: Phone) {
        *self = phone;
    }
}

// ANCHOR: layer
impl Phone {
    fn store(&mut self, phone: Phone, ctx: &mut Context<Self>) {
        *self = phone;
        ctx.store(phone);
    }

    // ANCHOR: beside function resend
    fn resend(&self, ctx: &mut Context<Self>) {
        if self.pending {
            ctx.send(self.owner, Message::Key(self.number));
            ctx.set_timer(Resend, RETRY..RETRY + 1);
        }
    }
}

impl Layer for Phone {
    type Implements = Interface<GiveTo, Status>;
    type Uses = FairLossLink<Message>;
    type Timer = Resend;
    type Stable = Phone;
    const MODEL: Model = Model::any_links(Nodes::CrashRecovery, Timing::Asynchronous);

    fn on_start(&mut self, ctx: &mut Context<Self>) {
        if self.owner == ctx.me {
            ctx.indicate(Status::Holds);
        }
    }

    // ANCHOR: beside on request to give
    fn on_request(&mut self, GiveTo(phone): GiveTo, ctx: &mut Context<Self>) {
        if self.owner == ctx.me {
            self.store(Phone { owner: phone, number: self.number + 1, pending: true }, ctx);
            ctx.indicate(Status::Released);
            self.resend(ctx);
        }
    }

    // ANCHOR: beside on timeout
    fn on_timeout(&mut self, _: Resend, ctx: &mut Context<Self>) {
        self.resend(ctx);
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Message>, ctx: &mut Context<Self>) {
        match msg {
            // ANCHOR: beside on receiving Key
            Message::Key(k) => {
                if k > self.number {
                    self.store(Phone { owner: ctx.me, number: k, pending: false }, ctx);
                    ctx.indicate(Status::Holds);
                }
                ctx.send(from, Message::Ack(k));
            }
            // ANCHOR: beside on receiving Ack
            Message::Ack(k) if self.pending && k == self.number => {
                self.store(Phone { pending: false, ..*self }, ctx);
            }
            Message::Ack(_) => {}
        }
    }

    fn on_recovery(_: Self, phone: Phone, ctx: &mut Context<Self>) -> Self {
        // The crash may have come between storing a change and indicating it.
        ctx.indicate(if phone.owner == ctx.me { Status::Holds } else { Status::Released });
        phone.resend(ctx);
        phone
    }
}
// ANCHOR_END: layer

/// Asks each phone in turn to pass the key on. Only the requests that reach a holder have an effect. Two phones get the
/// short run on the problem's page.
fn workload(n: u32) -> Workload<GiveTo> {
    if n == 2 {
        return vec![
            (10 * MILLIS, FIRST, GiveTo(NodeId(1))),
            (40 * MILLIS, NodeId(1), GiveTo(FIRST)),
        ];
    }
    let request = |i: u32| {
        let to = NodeId((i + 1 + i / 5 % (n - 1)) % n);
        (u64::from(5 + 15 * i) * MILLIS, NodeId(i % n), GiveTo(to))
    };
    (0..60).map(request).collect()
}

fn algorithm() -> Algorithm<GiveTo, Status> {
    let node = |n| Phone::default().over(network(n));
    with_guarantees(Algorithm::new("Handing over a key with numbers", node, workload))
}

fn with_guarantees(design: Algorithm<GiveTo, Status>) -> Algorithm<GiveTo, Status> {
    design
        .faults("loss=20% duplicate=10% late-duplicate=20% stale-duplicate=10% partitions=1 crashes=4 recovery")
        .safety("no two phones hold the key at once", at_most_one_holder)
        .liveness("every hand-over completes", hand_overs_complete)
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

    /// The way in which a design differs from the model answer.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
    enum Design {
        NumbersPerPair {
            checks_sender_of_ack: bool,
        },
        ResendsForEver,
        HoldsUntilAcknowledged,
        /// The key is sent once, and taken back after this timeout or a recovery: the protocol of part (e).
        TakesBack(Time),
    }
    use Design::*;

    #[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
    struct Saved {
        /// Whether this phone holds the key; `None` until that first changes.
        holds: Option<bool>,
        /// The recipient and the number of the hand-over that is not acknowledged yet.
        pending: Option<(NodeId, u64)>,
        /// The latest number for each sender and recipient, or one number for all of them.
        numbers: BTreeMap<Option<(NodeId, NodeId)>, u64>,
    }

    impl Stable for Saved {
        type Change = Saved;
        fn apply(&mut self, saved: Saved) {
            *self = saved;
        }
    }

    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    struct Variant(Design, Saved);

    impl Variant {
        fn holds(&self, me: NodeId) -> bool {
            self.1.holds.unwrap_or(me == FIRST)
        }

        fn number(&mut self, from: NodeId, to: NodeId) -> &mut u64 {
            let pair = matches!(self.0, NumbersPerPair { .. }).then_some((from, to));
            self.1.numbers.entry(pair).or_default()
        }

        fn store(&mut self, holds: bool, ctx: &mut Context<Self>) {
            self.1.holds = Some(holds);
            ctx.store(self.1.clone());
            ctx.indicate(if holds { Status::Holds } else { Status::Released });
        }

        fn send_key(&self, ctx: &mut Context<Self>) {
            // "For ever" ends long after the last fault, so that the run does too.
            if let Some((to, k)) = self.1.pending
                && ctx.clock().monotonic < 2 * SECONDS
            {
                ctx.send(to, Message::Key(k));
                let timeout = if let TakesBack(timeout) = self.0 { timeout } else { RETRY };
                ctx.set_timer(Resend, timeout..timeout + 1);
            }
        }
    }

    impl Layer for Variant {
        type Implements = Interface<GiveTo, Status>;
        type Uses = FairLossLink<Message>;
        type Timer = Resend;
        type Stable = Saved;
        const MODEL: Model = Phone::MODEL;

        fn on_start(&mut self, ctx: &mut Context<Self>) {
            ctx.indicate(if self.holds(ctx.me) { Status::Holds } else { Status::Released });
        }

        fn on_request(&mut self, GiveTo(to): GiveTo, ctx: &mut Context<Self>) {
            if self.holds(ctx.me) {
                *self.number(ctx.me, to) += 1;
                self.1.pending = Some((to, *self.number(ctx.me, to)));
                self.store(self.0 == HoldsUntilAcknowledged, ctx);
                self.send_key(ctx);
            }
        }

        fn on_timeout(&mut self, _: Resend, ctx: &mut Context<Self>) {
            if matches!(self.0, TakesBack(_)) && self.1.pending.take().is_some() {
                self.store(true, ctx);
            }
            self.send_key(ctx);
        }

        fn on_receive(&mut self, Deliver { from, msg }: Deliver<Message>, ctx: &mut Context<Self>) {
            let any_sender = self.0 == NumbersPerPair { checks_sender_of_ack: false };
            match (msg, self.1.pending) {
                (Message::Key(k), pending) => {
                    // The protocol of part (e) needs no numbers to recognise duplicates, because it meets none.
                    if k > *self.number(from, ctx.me) || matches!(self.0, TakesBack(_)) {
                        *self.number(from, ctx.me) = k;
                        self.1.pending = pending.filter(|_| self.0 == ResendsForEver);
                        self.store(true, ctx);
                    }
                    if self.0 != ResendsForEver {
                        ctx.send(from, Message::Ack(k));
                    }
                }
                (Message::Ack(k), Some((to, sent))) if k == sent && (from == to || any_sender) => {
                    self.1.pending = None;
                    self.store(false, ctx);
                }
                (Message::Ack(_), _) => {}
            }
        }

        fn on_recovery(fresh: Self, saved: Saved, ctx: &mut Context<Self>) -> Self {
            let mut phone = Variant(fresh.0, saved);
            phone.on_start(ctx);
            phone.on_timeout(Resend, ctx);
            phone
        }
    }

    /// Returns the design without guarantees, and with this many of the workload's requests.
    fn unchecked(design: Design, requests: usize) -> Algorithm<GiveTo, Status> {
        let node = move |n| Variant(design, Saved::default()).over(network(n));
        Algorithm::new("Another hand-over", node, move |n| {
            workload(n).into_iter().take(requests).collect()
        })
    }

    fn variant(design: Design) -> Algorithm<GiveTo, Status> {
        with_guarantees(unchecked(design, 60))
    }

    #[test]
    fn numbers_per_pair_work_if_the_sender_of_an_ack_is_checked() {
        variant(NumbersPerPair { checks_sender_of_ack: true }).assert_correct();
        variant(NumbersPerPair { checks_sender_of_ack: false })
            .assert_breaks("hand_overs_complete");
    }

    #[test]
    fn resending_for_ever_needs_no_acks() {
        variant(ResendsForEver).assert_correct();
    }

    #[test]
    fn keeping_the_key_or_taking_it_back_is_unsafe() {
        variant(HoldsUntilAcknowledged).assert_breaks("at_most_one_holder");
        variant(TakesBack(RETRY)).faults("loss=20%").assert_breaks("at_most_one_holder");
    }

    /// The longest round trip in part (e), with a moment to spare.
    const T: Time = 41 * MILLIS;

    #[test]
    fn with_crash_stop_phones_safety_depends_on_the_timeout() {
        let crash_stop = |timeout| {
            unchecked(TakesBack(timeout), 60)
                .faults("delay=1ms..20ms timing=synchronous:20ms crashes=1")
                .safety("no two phones that are up hold the key", at_most_one_holder)
        };
        crash_stop(T).assert_correct();
        crash_stop(10 * T).assert_correct();
        crash_stop(T * 3 / 4).assert_breaks("at_most_one_holder");
    }

    #[test]
    fn with_crash_recovery_phones_no_timeout_is_safe() {
        // A single hand-over fails if only its sender crashes, and also if only its recipient does.
        for (timeout, survivor) in [(T, 0), (T, 1), (100 * T, 0), (100 * T, 1)] {
            let safe = move |events: &Events<GiveTo, Status>| {
                let counts = events.correct_nodes().contains(&NodeId(survivor));
                if counts { at_most_one_holder(events) } else { Ok(()) }
            };
            unchecked(TakesBack(timeout), 1)
                .nodes(2)
                .faults("delay=10ms timing=synchronous:20ms crashes=1 recovery until=39ms")
                .safety("no two phones that are up hold the key", safe)
                .assert_breaks("guarantee_1");
        }
    }
}
