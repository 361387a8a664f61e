//! Problem 6: tills cache a price under leases, and the server delays a change until all leases have expired.

/*
ANCHOR: pseudocode
initially, on stable storage
    price ← FIRST_PRICE                         -- at the server
initially
    leased ← false; changes ← []                -- at the server
    cached ← none; expiry ← 0; reads ← 0        -- at each till

on request to read
    reads ← reads + 1; serve()

function serve()                    -- also on timeout of Retry
    if now() < expiry
        answer all waiting reads with cached; reads ← 0
    else if reads > 0
        send Ask(now()) to the server; start timer Retry

on receiving Grant(asked, p)
    if max(now(), expiry) < asked + LEASE   -- from the till's own request
        cached ← p; expiry ← asked + LEASE; serve()

on receiving Ask(asked) from till
    if changes = []                 -- no new lease while a change waits
        hold(); send Grant(asked, price) to till

function hold()                     -- also on recovery of the server
    leased ← true; start timer Expired anew, for WAIT

on request to change the price to p
    append p to changes
    if not leased
        apply_changes()

on timeout of Expired
    leased ← false; apply_changes()

function apply_changes()
    for each p in changes
        store price ← p; report that the change is complete
    changes ← []
ANCHOR_END: pseudocode
*/

use notebook::prelude::*;
use problems::prices::{Answer, Call, FIRST_PRICE, SERVER, no_stale_price};

/// The length of a lease, in milliseconds.
const LEASE: u64 = 90;
/// The bound on drift, in per cent. It is far above that of real clocks, so that the margin matters in short runs.
const DRIFT: u64 = 10;
const WAIT: Time = LEASE * MILLIS * (100 + DRIFT) / (100 - DRIFT);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Message {
    Ask(u64),
    Grant(u64, u32),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Timer {
    Retry,
    Expired,
}

/// The price, once it has been changed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Disk(Option<u32>);

impl Stable for Disk {
    type Change = u32;
    fn apply(&mut self, price: u32) {
        self.0 = Some(price);
    }
}

/// The server or a till. Each uses only its own fields.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Node {
    price: u32,
    leased: bool,
    changes: Vec<u32>,
    cached: u32,
    expiry: u64,
    reads: u32,
}

// ANCHOR: layer
// ANCHOR: beside function serve
impl Node {
    fn serve(&mut self, ctx: &mut Context<Self>) {
        if now(ctx) < self.expiry {
            for _ in 0..std::mem::take(&mut self.reads) {
                ctx.indicate(Answer::Price(self.cached));
            }
        } else if self.reads > 0 {
            ctx.send(SERVER, Message::Ask(now(ctx)));
            ctx.set_timer(Timer::Retry, 40 * MILLIS..50 * MILLIS);
        }
    }

    // ANCHOR: beside function hold
    fn hold(&mut self, ctx: &mut Context<Self>) {
        self.leased = true;
        ctx.set_timer(Timer::Expired, WAIT..WAIT + 1);
    }

    // ANCHOR: beside function apply_changes
    fn apply_changes(&mut self, ctx: &mut Context<Self>) {
        for price in self.changes.drain(..) {
            self.price = price;
            ctx.store(price);
            ctx.indicate(Answer::Changed(price));
        }
    }
}

impl Layer for Node {
    type Implements = Interface<Call, Answer>;
    type Uses = FairLossLink<Message>;
    type Timer = Timer;
    type Stable = Disk;
    const MODEL: Model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashRecovery, timing: Timing::Asynchronous };

    fn on_request(&mut self, call: Call, ctx: &mut Context<Self>) {
        match call {
            // ANCHOR: beside on request to read
            Call::Read => {
                self.reads += 1;
                self.serve(ctx);
            }
            // ANCHOR: beside on request to change
            Call::Change(price) => {
                self.changes.push(price);
                if !self.leased {
                    self.apply_changes(ctx);
                }
            }
        }
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Message>, ctx: &mut Context<Self>) {
        match msg {
            // ANCHOR: beside on receiving Ask
            Message::Ask(asked) if self.changes.is_empty() => {
                self.hold(ctx);
                ctx.send(from, Message::Grant(asked, self.price));
            }
            // ANCHOR: beside on receiving Grant
            Message::Grant(asked, price) if now(ctx).max(self.expiry) < asked + LEASE => {
                (self.cached, self.expiry) = (price, asked + LEASE);
                self.serve(ctx);
            }
            _ => {}
        }
    }

    fn on_timeout(&mut self, timer: Timer, ctx: &mut Context<Self>) {
        match timer {
            Timer::Retry => self.serve(ctx),
            // ANCHOR: beside on timeout of Expired
            Timer::Expired => {
                self.leased = false;
                self.apply_changes(ctx);
            }
        }
    }

    fn on_recovery(fresh: Self, Disk(price): Disk, ctx: &mut Context<Self>) -> Self {
        let mut node = Node { price: price.unwrap_or(FIRST_PRICE), ..fresh };
        if ctx.me == SERVER {
            node.hold(ctx);
        }
        node
    }
}

/// Reads the node's monotonic clock, in milliseconds.
fn now(ctx: &Context<Node>) -> u64 {
    ctx.clock().monotonic / MILLIS
}
// ANCHOR_END: layer

fn every_call_returns(events: &Events<Call, Answer>) -> Result<(), String> {
    let mut open = PerNode::new(events.nodes().len() as u32, 0);
    for (_, node, event) in events.all() {
        match event {
            Event::Request(_) => open[node] += 1,
            Event::Indication(_) => open[node] -= 1,
            Event::Crash | Event::Recovery => open[node] = 0,
        }
    }
    match open.nodes().find(|&node| open[node] > 0) {
        Some(node) => Err(format!("a call at node {node} never returns")),
        None => Ok(()),
    }
}

/// The price rises three times, while the tills read it in turn. A single till gets the short run on the problem's page.
fn workload(nodes: u32) -> Workload<Call> {
    if nodes == 2 {
        let read = |at| (at * MILLIS, NodeId(1), Call::Read);
        return vec![read(1), (40 * MILLIS, SERVER, Call::Change(60)), read(65), read(160)];
    }
    let change = |i: u32| (Time::from(20 + 300 * i) * MILLIS, SERVER, Call::Change(60 + 10 * i));
    let till = |i: u32| NodeId(1 + i % (nodes - 1).max(1));
    let read = |i: u32| (Time::from(1 + 8 * i) * MILLIS, till(i), Call::Read);
    (0..3).map(change).chain((0..110).map(read)).collect()
}

fn algorithm() -> Algorithm<Call, Answer> {
    let node = || Node { price: FIRST_PRICE, ..Node::default() };
    let node = move |n| node().over(network(n));
    with_guarantees(Algorithm::new("Prices under leases", node, workload))
}

fn with_guarantees(design: Algorithm<Call, Answer>) -> Algorithm<Call, Answer> {
    design
        .names(&["server", "till 1", "till 2"])
        .faults(
            "delay=heavy:5ms loss=10% duplicate=10% reorder=20% partitions=1 pauses=1 crashes=4 \
             recovery clock-drift=100000ppm",
        )
        .safety("reads and changes are linearizable", no_stale_price)
        .liveness("a correct node's calls return, if a round trip fits a lease", every_call_returns)
}

fn main() -> ExitCode {
    algorithm().main()
}

#[test]
fn keeps_its_guarantees() {
    algorithm().assert_correct();
}

#[test]
fn makes_progress_only_once_the_network_is_fast_enough() {
    algorithm().faults("delay=400ms..500ms").assert_breaks("every_call_returns");
    algorithm().faults("timing=partial:20ms@2s delay=400ms..500ms").assert_correct();
}

#[test]
fn reads_locally_and_does_not_wait_needlessly() {
    // The first read fetches a lease, the second falls within it, and the change comes after it has expired.
    let calls = |_| {
        let read = |at| (at * MILLIS, NodeId(1), Call::Read);
        vec![read(1), read(80), (200 * MILLIS, SERVER, Call::Change(60))]
    };
    let answers_at_once = |events: &Events<Call, Answer>| {
        let answers = events.all().filter(|(.., event)| matches!(event, Event::Indication(_)));
        let times: Vec<_> = answers.skip(1).map(|(at, ..)| at / MILLIS).collect();
        if times == [80, 200] { Ok(()) } else { Err(format!("the answers come at {times:?} ms")) }
    };
    Algorithm::new("Calls that do not wait", |n| Node::default().over(network(n)), calls)
        .faults("duplicate=20% timing=synchronous:20ms")
        .liveness("the second read and the change are answered at once", answers_at_once)
        .assert_correct();
}

#[test]
fn an_older_grant_does_not_shorten_a_lease() {
    // The first two reads each ask for a lease, and only the later lease covers the third read.
    let calls = |_| [1, 11, 95].map(|at| (at * MILLIS, NodeId(1), Call::Read)).to_vec();
    let is_local = |events: &Events<Call, Answer>| match events.all().last() {
        Some((at, _, Event::Indication(_))) if at == 95 * MILLIS => Ok(()),
        last => Err(format!("the run ends with {last:?}")),
    };
    Algorithm::new("Overtaken grants", |n| Node::default().over(network(n)), calls)
        .faults("delay=6ms..20ms")
        .liveness("the third read is answered at once", is_local)
        .assert_correct();
}

/// The other designs of the mark scheme.
#[cfg(test)]
mod variants {
    use super::*;

    /// Nodes fall silent at this reading of their clocks, long after the last fault, so that a run without progress ends.
    const GIVE_UP: u64 = 2_000;

    /// The way in which a design differs from the model answer.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
    enum Design {
        /// The server allows this long for a lease.
        Waits(Time),
        ForgetsLeasesInACrash,
        StoresExpiry,
        /// The till compares its clock with a reading of the server's.
        ComparesClocks,
        /// The till accepts only the grant for its latest request, and retries after this long.
        MatchesLatestRequest(Time),
        /// The server recalls the leases when a change is requested.
        ReleasesEarly {
            ignores_old_grants: bool,
            ignores_old_releases: bool,
        },
    }
    use Design::*;

    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    enum Packet {
        Ask(u64),
        Grant(u64, u32),
        Recall,
        /// Gives up the leases that the till has requested up to this reading of its clock.
        Release(u64),
    }

    /// The price, once it has been changed, and the time at which the last lease expires.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
    struct Saved(Option<u32>, Time);

    impl Stable for Saved {
        type Change = Saved;
        fn apply(&mut self, saved: Saved) {
            *self = saved;
        }
    }

    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    struct Variant {
        design: Design,
        node: Node,
        saved: Saved,
        /// The latest granted request of each till. After a crash, the server's own entry stands for the unknown tills.
        holders: BTreeMap<NodeId, u64>,
        asked: u64,
        released: u64,
    }

    impl Variant {
        fn serve(&mut self, ctx: &mut Context<Self>) {
            let now = ctx.clock().monotonic / MILLIS;
            if now < self.node.expiry {
                let reads = std::mem::take(&mut self.node.reads);
                (0..reads).for_each(|_| ctx.indicate(Answer::Price(self.node.cached)));
            } else if self.node.reads > 0 && now < GIVE_UP {
                self.asked = now;
                ctx.send(SERVER, Packet::Ask(now));
                let retry =
                    if let MatchesLatestRequest(retry) = self.design { retry } else { 40 * MILLIS };
                ctx.set_timer(Timer::Retry, retry..retry + 1);
            }
        }

        fn hold(&mut self, till: NodeId, asked: u64, wait: Time, ctx: &mut Context<Self>) {
            let latest = self.holders.entry(till).or_default();
            *latest = asked.max(*latest);
            ctx.set_timer(Timer::Expired, wait..wait + 1);
        }

        fn grant(&mut self, till: NodeId, asked: u64, ctx: &mut Context<Self>) {
            let now = ctx.clock().monotonic;
            let wait = if let Waits(wait) = self.design { wait } else { WAIT };
            if self.design == StoresExpiry {
                self.saved.1 = now + wait;
                ctx.store(self.saved);
            }
            self.hold(till, asked, wait, ctx);
            let start = if self.design == ComparesClocks { now / MILLIS } else { asked };
            ctx.send(till, Packet::Grant(start, self.saved.0.unwrap_or(FIRST_PRICE)));
        }

        fn is_outdated(&self, asked: u64) -> bool {
            match self.design {
                MatchesLatestRequest(_) => asked != self.asked,
                ReleasesEarly { ignores_old_grants, .. } => {
                    ignores_old_grants && asked <= self.released
                }
                _ => false,
            }
        }

        fn apply_changes_if_free(&mut self, ctx: &mut Context<Self>) {
            if self.holders.is_empty() {
                for price in self.node.changes.drain(..) {
                    self.saved.0 = Some(price);
                    ctx.store(self.saved);
                    ctx.indicate(Answer::Changed(price));
                }
            }
        }
    }

    impl Layer for Variant {
        type Implements = Interface<Call, Answer>;
        type Uses = FairLossLink<Packet>;
        type Timer = Timer;
        type Stable = Saved;
        const MODEL: Model = Node::MODEL;

        fn on_request(&mut self, call: Call, ctx: &mut Context<Self>) {
            let Call::Change(price) = call else {
                self.node.reads += 1;
                return self.serve(ctx);
            };
            self.node.changes.push(price);
            if let ReleasesEarly { .. } = self.design {
                let tills = self.holders.keys().filter(|&&till| till != SERVER);
                tills.for_each(|&till| ctx.send(till, Packet::Recall));
            }
            self.apply_changes_if_free(ctx);
        }

        fn on_receive(&mut self, Deliver { from, msg }: Deliver<Packet>, ctx: &mut Context<Self>) {
            let now = ctx.clock().monotonic / MILLIS;
            match msg {
                _ if now >= GIVE_UP => {}
                Packet::Ask(asked) if self.node.changes.is_empty() => self.grant(from, asked, ctx),
                Packet::Grant(asked, price) if now < asked + LEASE && !self.is_outdated(asked) => {
                    (self.node.cached, self.node.expiry) = (price, asked + LEASE);
                    self.serve(ctx);
                }
                Packet::Recall => {
                    (self.node.expiry, self.released) = (0, now);
                    ctx.send(SERVER, Packet::Release(now));
                }
                Packet::Release(until) => {
                    let checks =
                        matches!(self.design, ReleasesEarly { ignores_old_releases: true, .. });
                    self.holders.retain(|&till, asked| till != from || checks && *asked > until);
                    self.apply_changes_if_free(ctx);
                }
                _ => {}
            }
        }

        fn on_timeout(&mut self, timer: Timer, ctx: &mut Context<Self>) {
            if timer == Timer::Retry {
                return self.serve(ctx);
            }
            self.holders.clear();
            self.apply_changes_if_free(ctx);
        }

        fn on_recovery(mut fresh: Self, saved: Saved, ctx: &mut Context<Self>) -> Self {
            // A till has forgotten its releases, so any earlier request may be among them.
            fresh.released = ctx.clock().monotonic / MILLIS;
            let wait = match fresh.design {
                ForgetsLeasesInACrash => 0,
                StoresExpiry => saved.1.saturating_sub(ctx.clock().monotonic),
                _ => WAIT,
            };
            if ctx.me == SERVER && wait > 0 {
                fresh.hold(SERVER, 0, wait, ctx);
            }
            Variant { saved, ..fresh }
        }
    }

    fn variant(design: Design) -> Algorithm<Call, Answer> {
        let node = move |n| {
            let (node, saved, holders) = Default::default();
            Variant { design, node, saved, holders, asked: 0, released: 0 }.over(network(n))
        };
        with_guarantees(Algorithm::new("Other leases", node, workload))
    }

    /// Makes the server recall leases, on a network whose only faults are delays and late duplicates.
    fn early(ignores_old_grants: bool, ignores_old_releases: bool) -> Algorithm<Call, Answer> {
        variant(ReleasesEarly { ignores_old_grants, ignores_old_releases })
            .faults("delay=1ms..10ms late-duplicate=50% stale-duplicate=50%")
    }

    #[test]
    fn an_old_grant_undoes_an_early_release() {
        early(false, true).assert_breaks("no_stale_price");
    }

    #[test]
    fn an_old_release_ends_a_new_lease() {
        early(true, false).assert_breaks("no_stale_price");
    }

    #[test]
    fn an_early_release_works_if_old_messages_are_ignored() {
        early(true, true).assert_correct();
    }

    #[test]
    fn the_repaired_early_release_survives_crashes() {
        variant(ReleasesEarly { ignores_old_grants: true, ignores_old_releases: true })
            .assert_correct();
    }

    #[test]
    fn a_stored_expiry_time_replaces_the_full_wait() {
        variant(StoresExpiry).assert_correct();
        variant(ForgetsLeasesInACrash).assert_breaks("no_stale_price");
    }

    #[test]
    fn the_wait_must_allow_for_both_clocks() {
        let drifting = |design| variant(design).faults("delay=1ms clock-drift=100000ppm");
        drifting(Waits(WAIT)).assert_correct();
        drifting(Waits(LEASE * MILLIS * (100 + DRIFT) / 100)).assert_breaks("no_stale_price");
        drifting(ComparesClocks).assert_breaks("no_stale_price");
    }

    #[test]
    fn a_till_that_matches_only_its_latest_request_must_wait_for_a_round_trip() {
        let retrying =
            |ms| variant(MatchesLatestRequest(ms * MILLIS)).nodes(2).faults("delay=25ms");
        retrying(40).assert_breaks("every_call_returns");
        retrying(60).assert_correct();
    }
}
