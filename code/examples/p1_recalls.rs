//! Practice problem 1: a list of recalled medicines on sites with weighted votes, whose checks never go back in time.

/*
ANCHOR: pseudocode
initially, on stable storage
    list ← {}
initially
    pending ← {}                   -- id ↦ (message, sites that replied)

on request to recall batch, with id
    begin(id, Store(id, batch))
on request to check batch, with id
    begin(id, Ask(id, batch))

function begin(id, msg)
    pending[id] ← (msg, {})
    send msg to every site, including me; start timer id
on timeout of id, if pending[id] = (msg, replied)
    send msg to every site not in replied; start timer id

on receiving Store(id, batch) from sender
    store list ← list ∪ {batch}; send Stored(id) to sender
on receiving Ask(id, batch) from sender
    send Listed(id) to sender if batch ∈ list, else Unlisted(id)

on receiving Listed(id), if pending[id] = (Ask(id, batch), replied)
    begin(id, Store(id, batch))    -- write back before answering
on receiving Unlisted(id) from sender, if pending[id] = (Ask, replied)
    add sender to replied
    if votes(replied) ≥ r: remove pending[id]; answer Clear(id)
on receiving Stored(id) from sender, if pending[id] = (Store, replied)
    add sender to replied
    if votes(replied) ≥ w: remove pending[id]; answer Recalled(id)
ANCHOR_END: pseudocode
*/

use notebook::prelude::*;
use problems::recalls::{
    Answer, Batch, Call, Id, NAMES, all_are_answered, no_false_alarm, no_going_back,
    no_missed_recall, votes,
};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Message {
    Store(Id, Batch),
    Stored(Id),
    Ask(Id, Batch),
    Listed(Id),
    Unlisted(Id),
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Disk(BTreeSet<Batch>);

impl Stable for Disk {
    type Change = Batch;
    fn apply(&mut self, batch: Batch) {
        self.0.insert(batch);
    }
}

// ANCHOR: layer
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Site {
    r: u32,
    w: u32,
    list: BTreeSet<Batch>,
    /// For each open request, the message of its current phase and the sites that have replied.
    pending: BTreeMap<Id, (Message, BTreeSet<NodeId>)>,
}

impl Site {
    // ANCHOR: beside function begin
    fn begin(&mut self, id: Id, msg: Message, ctx: &mut Context<Self>) {
        self.pending.insert(id, (msg, BTreeSet::new()));
        self.on_timeout(id, ctx);
    }
}

impl Layer for Site {
    type Implements = Interface<Call, Answer>;
    type Uses = FairLossLink<Message>;
    type Timer = Id;
    type Stable = Disk;
    const MODEL: Model = Model::any_links(Nodes::CrashRecovery, Timing::Asynchronous);

    fn on_request(&mut self, call: Call, ctx: &mut Context<Self>) {
        match call {
            // ANCHOR: beside on request to recall
            Call::Recall(id, batch) => self.begin(id, Message::Store(id, batch), ctx),
            // ANCHOR: beside on request to check
            Call::Check(id, batch) => self.begin(id, Message::Ask(id, batch), ctx),
        }
    }

    // ANCHOR: beside on timeout of id
    fn on_timeout(&mut self, id: Id, ctx: &mut Context<Self>) {
        let Some((msg, replied)) = self.pending.get(&id) else { return };
        for site in NodeId::all(4).filter(|site| !replied.contains(site)) {
            ctx.send(site, msg.clone());
        }
        ctx.set_timer(id, 100 * MILLIS..110 * MILLIS);
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Message>, ctx: &mut Context<Self>) {
        use Message::{Ask, Listed, Store, Stored, Unlisted};
        let (Store(id, _) | Stored(id) | Ask(id, _) | Listed(id) | Unlisted(id)) = msg;
        match (msg, self.pending.get_mut(&id)) {
            // ANCHOR: beside on receiving Store(id, batch)
            (Store(_, batch), _) => {
                self.list.insert(batch);
                ctx.store(batch);
                ctx.send(from, Stored(id));
            }
            // ANCHOR: beside on receiving Ask
            (Ask(_, batch), _) => {
                ctx.send(from, if self.list.contains(&batch) { Listed(id) } else { Unlisted(id) });
            }
            // ANCHOR: beside on receiving Listed
            (Listed(_), Some(&mut (Ask(_, batch), _))) => self.begin(id, Store(id, batch), ctx),
            // ANCHOR: beside on receiving Unlisted
            (Unlisted(_), Some((Ask(..), replied))) => {
                replied.insert(from);
                if votes(replied) >= self.r {
                    self.pending.remove(&id);
                    ctx.indicate(Answer::Clear(id));
                }
            }
            // ANCHOR: beside on receiving Stored
            (Stored(_), Some((Store(..), replied))) => {
                replied.insert(from);
                if votes(replied) >= self.w {
                    self.pending.remove(&id);
                    ctx.indicate(Answer::Recalled(id));
                }
            }
            // The reply belongs to a phase that is over.
            _ => {}
        }
    }

    fn on_recovery(fresh: Self, Disk(list): Disk, _: &mut Context<Self>) -> Self {
        Site { list, ..fresh }
    }
}
// ANCHOR_END: layer

/// The north recalls batch x, while the sites take turns to check it. Batch y is never recalled.
fn workload(n: u32) -> Workload<Call> {
    let check = |id| (u64::from(id) * 25 * MILLIS, NodeId(id % n), Call::Check(id, 'x'));
    let mut calls = vec![
        (40 * MILLIS, NodeId(1), Call::Recall(1, 'x')),
        (200 * MILLIS, NodeId(2), Call::Check(17, 'y')),
    ];
    calls.extend((2..=16).map(check));
    calls
}

fn with_guarantees(algorithm: Algorithm<Call, Answer>) -> Algorithm<Call, Answer> {
    algorithm
        .names(NAMES)
        .faults(
            "loss=30% duplicate=10% late-duplicate=10% partitions=1 crashes=2 recovery until=400ms",
        )
        .safety("no missed recall", no_missed_recall)
        .safety("no going back", no_going_back)
        .safety("no false alarm", no_false_alarm)
        .liveness("a site that stays up answers every request", all_are_answered)
}

fn algorithm(r: u32, w: u32) -> Algorithm<Call, Answer> {
    let site = move |n| Site { r, w, ..Site::default() }.over(network(n));
    with_guarantees(Algorithm::new("The recall list", site, workload).hide_stores())
}

fn main() -> ExitCode {
    algorithm(3, 3).main()
}

#[test]
fn keeps_its_guarantees() {
    algorithm(3, 3).assert_correct();
}

#[test]
fn keeps_its_guarantees_on_a_slow_network() {
    algorithm(3, 3).faults("delay=400ms..500ms").assert_correct();
}

#[test]
fn keeps_them_with_other_quorums_that_intersect() {
    algorithm(1, 5).assert_correct();
    algorithm(2, 3).assert_breaks("no_missed_recall");
}

#[test]
fn survives_the_loss_of_any_site() {
    algorithm(3, 3).faults("loss=30% crashes=1 until=400ms").assert_correct();
}

/// The designs that the mark scheme accepts or penalises.
#[cfg(test)]
mod variants {
    use super::Message::{Ask, Listed, Store, Stored, Unlisted};
    use super::*;

    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
    enum Rule {
        /// A check collects a read quorum, and skips the write-back if sites with `w` votes list the batch.
        SkipWriteBack,
        NeverResend,
        /// A check answers as soon as it has started the write-back.
        ReadRepair,
        CountDuplicates,
        MatchByBatch,
    }

    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    struct Variant {
        rule: Rule,
        site: Site,
        batches: BTreeMap<Id, Batch>,
        /// The replies to each check, with duplicates, and whether they list the batch.
        replies: BTreeMap<Id, Vec<(NodeId, bool)>>,
    }

    impl Variant {
        /// Lets the model answer handle an event, and passes on its effects.
        fn pass(
            &mut self,
            ctx: &mut Context<Self>,
            event: impl FnOnce(&mut Site, &mut Context<Site>),
        ) {
            for effect in ctx.inside(|ctx| event(&mut self.site, ctx)).1 {
                match effect {
                    Effect::Request(request) => ctx.request(request),
                    Effect::Indicate(indication) => ctx.indicate(indication),
                    Effect::Store(change) => ctx.store(change),
                    Effect::SetTimer(timer, after) => ctx.set_timer(timer, after),
                    Effect::CancelTimer(timer) => ctx.cancel_timer(timer),
                }
            }
        }

        fn answer(&mut self, answer: Answer, ctx: &mut Context<Self>) {
            let (Answer::Recalled(id) | Answer::Clear(id)) = answer;
            self.site.pending.remove(&id);
            ctx.indicate(answer);
        }

        /// Handles a reply to a check that is still asking.
        fn on_reply(&mut self, from: NodeId, id: Id, is_listed: bool, ctx: &mut Context<Self>) {
            let Some(&(Ask(_, batch), _)) = self.site.pending.get(&id) else { return };
            let replies = self.replies.entry(id).or_default();
            replies.push((from, is_listed));
            let sum: u32 = replies.iter().map(|(site, _)| votes(&BTreeSet::from([*site]))).sum();
            let all = votes(&replies.iter().map(|it| it.0).collect());
            let listing = votes(&replies.iter().filter(|it| it.1).map(|it| it.0).collect());
            match self.rule {
                Rule::SkipWriteBack if all < self.site.r => {}
                Rule::SkipWriteBack if listing >= self.site.w => {
                    self.answer(Answer::Recalled(id), ctx);
                }
                _ if listing > 0 => {
                    self.pass(ctx, |site, ctx| site.begin(id, Store(id, batch), ctx));
                    if self.rule == Rule::ReadRepair {
                        self.answer(Answer::Recalled(id), ctx);
                    }
                }
                Rule::CountDuplicates if sum >= self.site.r => self.answer(Answer::Clear(id), ctx),
                _ if all >= self.site.r => self.answer(Answer::Clear(id), ctx),
                _ => {}
            }
        }
    }

    impl Layer for Variant {
        type Implements = Interface<Call, Answer>;
        type Uses = FairLossLink<Message>;
        type Timer = Id;
        type Stable = Disk;
        const MODEL: Model = Site::MODEL;

        fn on_request(&mut self, call: Call, ctx: &mut Context<Self>) {
            let (Call::Recall(id, batch) | Call::Check(id, batch)) = call;
            self.batches.insert(id, batch);
            self.pass(ctx, |site, ctx| site.on_request(call, ctx));
        }

        fn on_timeout(&mut self, id: Id, ctx: &mut Context<Self>) {
            if self.rule != Rule::NeverResend {
                self.pass(ctx, |site, ctx| site.on_timeout(id, ctx));
            }
        }

        fn on_receive(&mut self, received: Deliver<Message>, ctx: &mut Context<Self>) {
            match received.msg {
                Store(..) | Stored(_) | Ask(..) => {
                    self.pass(ctx, |site, ctx| site.on_receive(received, ctx));
                }
                Unlisted(id) if self.rule == Rule::MatchByBatch => {
                    for (other, batch) in self.batches.clone() {
                        if self.batches.get(&id) == Some(&batch) {
                            self.on_reply(received.from, other, false, ctx);
                        }
                    }
                }
                Listed(id) => self.on_reply(received.from, id, true, ctx),
                Unlisted(id) => self.on_reply(received.from, id, false, ctx),
            }
        }

        fn on_recovery(fresh: Self, Disk(list): Disk, _: &mut Context<Self>) -> Self {
            Variant { site: Site { list, ..fresh.site }, ..fresh }
        }
    }

    fn site(rule: Rule) -> Variant {
        let site = Site { r: 3, w: 3, ..Site::default() };
        Variant { rule, site, batches: BTreeMap::new(), replies: BTreeMap::new() }
    }

    /// The north recalls batch x, and the west checks it. Then the south recalls batch z, while the sites take turns to check
    /// it. Batch y is never recalled.
    fn two_recalls(n: u32) -> Workload<Call> {
        let check =
            |id| ((100 + u64::from(id) * 20) * MILLIS, NodeId(id % n), Call::Check(id, 'z'));
        let mut calls = vec![
            (40 * MILLIS, NodeId(1), Call::Recall(1, 'x')),
            (75 * MILLIS, NodeId(3), Call::Check(2, 'x')),
            (170 * MILLIS, NodeId(2), Call::Recall(3, 'z')),
            (300 * MILLIS, NodeId(2), Call::Check(21, 'y')),
        ];
        calls.extend((4..=20).map(check));
        calls
    }

    fn variant(rule: Rule) -> Algorithm<Call, Answer> {
        with_guarantees(Algorithm::new(
            "A variant",
            move |n| site(rule).over(network(n)),
            two_recalls,
        ))
    }

    #[test]
    fn a_check_may_skip_the_write_back() {
        variant(Rule::SkipWriteBack).assert_correct();
    }

    #[test]
    fn a_reliable_link_may_resend_if_a_quorum_never_crashes() {
        let site = |n| site(Rule::NeverResend).over(reliable_links(n));
        with_guarantees(Algorithm::new("Over reliable links", site, workload))
            .faults("loss=20% duplicate=10% crashes=1 recovery until=400ms")
            .assert_correct();
    }

    #[test]
    fn the_penalised_designs_miss_a_recall_or_go_back() {
        for (rule, guarantee) in [
            (Rule::ReadRepair, "no_going_back"),
            (Rule::CountDuplicates, "no_missed_recall"),
            (Rule::MatchByBatch, "no_missed_recall"),
        ] {
            variant(rule).faults("loss=30% late-duplicate=80%").assert_breaks(guarantee);
        }
    }
}
