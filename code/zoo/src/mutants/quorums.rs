// Mutants of the quorums of chapter 5.

use super::{Mutant, Topic};

/// The topic.
pub(super) const TOPIC: Topic = Topic { name: "quorum", mutants: MUTANTS };

const MUTANTS: &[Mutant] = mutants! {
    in "quorum/read_write.rs" of "quorum" {
        "quorum-write-done-at-once" breaks "quorums::read_after_write": "a set completes as soon as the client has asked the replicas, before any of them has the value",
            - "        self.phases.insert(op, phase);
        self.ask(op, ctx);"
            + "        let sets = matches!(phase, Phase::Writing { .. });
        self.phases.insert(op, phase);
        self.ask(op, ctx);
        if sets {
            self.end(op, RegisterResult::Done, ctx);
        }";
        "quorum-half-is-enough" breaks "quorums::read_after_write": "an operation waits for n/2 replicas, rounded down, and one of three is less than half",
            - "let enough = majority(replicas.len());"
            + "let enough = (replicas.len() / 2).max(1);";
        "quorum-two-of-four" breaks "quorums::read_after_write": "an operation waits for n/2 replicas, rounded up, but two out of four is not a majority",
            - "let enough = majority(replicas.len());"
            + "let enough = replicas.len().div_ceil(2);";
        "quorum-write-one" breaks "quorums::read_after_write": "one acknowledgement is enough for a write, so r + w = n, and a later read can miss the value",
            - "        if have_it.len() >= self.write {"
            + "        if !have_it.is_empty() {";
        "quorum-read-one" breaks "quorums::read_after_write": "a get returns the first answer, so r + w = n, and this answer can be older than the last set",
            - "        if answers.len() < self.read {
            return;
        }
"
            + "";
        "quorum-last-answer-wins" breaks "quorums::read_after_write": "a get returns any one of the answers, not the newest",
            - "let newest = answers.values().max_by_key(|answer| answer.stamp);"
            + "let newest = answers.values().last();";
        "quorum-newest-not-kept" breaks "quorums::read_after_write": "a replica stores the value that arrives last, even if its timestamp is smaller",
            - "        if self.replica.take_if_newer(key, &pair) {
            ctx.store(RegisterWrite::Has(key, pair));
        }"
            + "        self.replica.registers.insert(key, pair.clone());
        ctx.store(RegisterWrite::Has(key, pair));";
        "quorum-counts-answers" breaks "quorums::read_after_write": "the client counts acknowledgements instead of replicas, so a duplicate counts as a second replica",
            - "        have_it.insert(from);"
            + "        have_it.insert(NodeId(have_it.len() as u32));";
        "quorum-memory-only" breaks "quorums::read_after_write": "a replica acknowledges a value that it has in memory only, and loses it in a crash",
            - "            ctx.store(RegisterWrite::Has(key, pair));"
            + "";
        "quorum-acknowledges-before-it-writes" breaks "quorums::read_after_write": "a replica acknowledges a value before it stores it, so a crash in between loses the value",
            - "        if self.replica.take_if_newer(key, &pair) {
            ctx.store(RegisterWrite::Has(key, pair));
        }
        ctx.send(from, Packet::Ok(op));"
            + "        ctx.send(from, Packet::Ok(op));
        if self.replica.take_if_newer(key, &pair) {
            ctx.store(RegisterWrite::Has(key, pair));
        }";
        "quorum-clock-in-memory" breaks "quorums::read_after_write": "the client's clock never advances, so all its sets have the same timestamp, and only the first one counts",
            - "self.clock += 1;
                ctx.store(RegisterWrite::Clock(self.clock));
                let stamp = Timestamp(self.clock, ctx.me.0);
                let pair = Stamped { stamp, value: Some(value) };
                Phase::Writing { key, pair, have_it: BTreeSet::new() }
            }
        };
        self.phases.insert(op, phase);
        self.ask(op, ctx);
    }
    // ANCHOR_END: request

    // ANCHOR: receive
    /// A packet arrives, at a replica or at a client.
    fn on_receive(
        &mut self,
        Deliver { from, msg: packet }: Deliver<Packet<V>>,
        ctx: &mut Context<Self>,
    ) {
"
            + "self.clock = 1;
                ctx.store(RegisterWrite::Clock(self.clock));
                let stamp = Timestamp(self.clock, ctx.me.0);
                let pair = Stamped { stamp, value: Some(value) };
                Phase::Writing { key, pair, have_it: BTreeSet::new() }
            }
        };
        self.phases.insert(op, phase);
        self.ask(op, ctx);
    }
    // ANCHOR_END: request

    // ANCHOR: receive
    /// A packet arrives, at a replica or at a client.
    fn on_receive(
        &mut self,
        Deliver { from, msg: packet }: Deliver<Packet<V>>,
        ctx: &mut Context<Self>,
    ) {
        self.clock = 0;
";
        "quorum-clock-not-read" breaks "quorums::read_after_write": "a get does not advance the client's clock, so its next set can get a smaller timestamp than the value that it has read",
            - "            self.clock = newest.stamp.0;
            ctx.store(RegisterWrite::Clock(self.clock));"
            + "";
        "quorum-retries-as-new" breaks "quorums::read_after_write": "a retry gets a new timestamp, so a late retry of an old set replaces newer values",
            - "    fn on_timeout(&mut self, op: OpId, ctx: &mut Context<Self>) {
"
            + "    fn on_timeout(&mut self, op: OpId, ctx: &mut Context<Self>) {
        let number = self.clock + 1;
        if let Some(Phase::Writing { pair, .. }) = self.phases.get_mut(&op) {
            pair.stamp.0 = number;
            self.clock = number;
            ctx.store(RegisterWrite::Clock(self.clock));
        }
";
        "quorum-acknowledges-only-news" breaks "registers::termination": "a replica does not answer if its own value is newer, so the client can wait forever",
            - "            ctx.store(RegisterWrite::Has(key, pair));
        }
        ctx.send(from, Packet::Ok(op));"
            + "            ctx.store(RegisterWrite::Has(key, pair));
            ctx.send(from, Packet::Ok(op));
        }";
        "quorum-asks-once" breaks "registers::termination": "a client does not repeat its requests, so it waits forever if packets are lost",
            - "    fn on_timeout(&mut self, op: OpId, ctx: &mut Context<Self>) {
        self.ask(op, ctx);"
            + "    fn on_timeout(&mut self, op: OpId, ctx: &mut Context<Self>) {
";
        "quorum-waits-for-all" breaks "registers::termination": "an operation waits for all replicas, so a single crash blocks it",
            - "let enough = majority(replicas.len());"
            + "let enough = replicas.len();";
    }
    in "quorum/read_write.rs" of "read-repair" {
        "repair-new-timestamp" breaks "quorums::read_after_write": "a repair gets a new timestamp, so an old value replaces a newer one",
            - "        for &node in &self.replicas {
            if answers"
            + "        let stamp = Timestamp(self.clock + 1, ctx.me.0);
        let newest = &Stamped { stamp, ..newest.clone() };
        for &node in &self.replicas {
            if answers";
        "repair-first-answer" breaks "quorums::repaired": "the client repairs with any one of the answers, not with the newest",
            - "            self.repair(op, key, &newest, &answers, ctx);"
            + "            let newest = answers.values().next().cloned().unwrap_or_default();
            self.repair(op, key, &newest, &answers, ctx);";
        "repair-none" breaks "quorums::repaired": "the client does not repair anything, so a stale replica stays stale",
            - "        if self.repairs {
            self.repair(op, key, &newest, &answers, ctx);
        }
"
            + "";
        "repair-only-who-answered" breaks "quorums::repaired": "the client repairs replicas that answered with an old value, but not those that did not answer",
            - "answers.get(&node).is_none_or(|answer|"
            + "answers.get(&node).is_some_and(|answer|";
        "quorum-no-node-in-timestamp" breaks "quorums::repaired": "the timestamp does not contain the name of the client, so two sets can have the same one, and replicas keep different values",
            - "let stamp = Timestamp(self.clock, ctx.me.0);"
            + "let stamp = Timestamp(self.clock, 0);";
    }
};
