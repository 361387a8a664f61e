// Mutants of the registers of chapter 7.

use super::{Mutant, Topic};

/// The topic.
pub(super) const TOPIC: Topic = Topic { name: "registers", mutants: MUTANTS };

const MUTANTS: &[Mutant] = mutants! {
    in "quorum/abd.rs" of "abd" {
        "abd-no-write-back" breaks "registers::linearizable": "a read returns the newest value that it finds, and does not write it back",
            - "        let result = RegisterResult::Got(newest.value.clone());
        if have_it.len() >= enough {"
            + "        let result = RegisterResult::Got(newest.value.clone());
        if !have_it.is_empty() {";
        "abd-writes-back-to-the-wrong" breaks "registers::linearizable": "a get writes the value back to the replicas that have it, and not to those that have an older one",
            - "answer.stamp == newest.stamp)"
            + "answer.stamp != newest.stamp)";
        "abd-write-back-not-awaited" breaks "registers::linearizable": "a get writes the value back, but returns before a majority has acknowledged it",
            - "            self.phases.insert(op, Phase::Writing { key, pair: newest, have_it, result });
            self.ask(op, ctx);"
            + "            self.phases.insert(op, Phase::Writing { key, pair: newest, have_it, result: result.clone() });
            self.ask(op, ctx);
            self.end(op, result, ctx);";
        "abd-one-is-enough" breaks "registers::linearizable": "a set returns as soon as one replica has acknowledged it",
            - "        have_it.insert(from);
        if have_it.len() >= enough {"
            + "        have_it.insert(from);
        if have_it.len() >= enough.min(1) {";
        "abd-half-is-enough" breaks "registers::linearizable": "half of the replicas count as a majority, such as two of four",
            - "        majority(self.replicas.len())
"
            + "        self.replicas.len().div_ceil(2)
";
        "abd-less-than-half" breaks "registers::linearizable": "the size of a majority is rounded down, so one of three replicas is enough",
            - "        majority(self.replicas.len())
"
            + "        self.replicas.len() / 2
";
        "abd-reads-one" breaks "registers::linearizable": "a get uses the first answer that arrives, which may come from a replica that the set has not reached",
            - "        if answers.len() < enough {
            return;
        }"
            + "";
        "abd-last-answer-wins" breaks "registers::linearizable": "a get returns the value that arrived last, not the newest",
            - "        let newest = answers.values().max_by_key(|answer| answer.stamp);"
            + "        let newest = answers.get(&from);";
        "abd-ok-only-if-newer" breaks "registers::termination": "a replica that has a newer value does not acknowledge a set",
            - "            ctx.store(RegisterWrite::Has(key, pair));
        }
        ctx.send(from, Packet::Ok(op));"
            + "            ctx.store(RegisterWrite::Has(key, pair));
            ctx.send(from, Packet::Ok(op));
        }";
        "abd-counts-answers" breaks "registers::linearizable": "a client counts acknowledgements, not replicas, so one replica can count twice",
            - "        have_it.insert(from);
        if have_it.len() >= enough {"
            + "        have_it.insert(NodeId(100 + have_it.len() as u32));
        if have_it.len() >= enough {";
        "abd-replica-in-memory" breaks "registers::linearizable": "a replica acknowledges a value that it has only in memory",
            - "            ctx.store(RegisterWrite::Has(key, pair));"
            + "";
        "abd-writer-begins-again" breaks "registers::linearizable": "the writer keeps its counter only in memory, and starts at 1 again after a crash",
            - "                ctx.store(RegisterWrite::Numbered(self.last_set));"
            + "";
        "abd-absent-is-no-answer" breaks "registers::termination": "a read does not count the responses of replicas that have no value",
            - "        answers.insert(from, pair);
"
            + "        if pair.stamp > 0 {
            answers.insert(from, pair);
        }
";
        "abd-answers-mixed" breaks "registers::linearizable": "a client counts an acknowledgement of any operation towards its current operation",
            - "    fn on_ok(&mut self, from: NodeId, op: OpId, ctx: &mut Context<Self>) {
"
            + "    fn on_ok(&mut self, from: NodeId, op: OpId, ctx: &mut Context<Self>) {
        let is_writing = |(_, phase): &(&OpId, &Phase<V>)| matches!(phase, Phase::Writing { .. });
        let op = self.phases.iter().filter(is_writing).next_back().map_or(op, |(open, _)| *open);
";
        "abd-retry-renumbers" breaks "registers::linearizable": "a set gets a new number each time that the client sends it again",
            - "    fn on_timeout(&mut self, op: OpId, ctx: &mut Context<Self>) {
"
            + "    fn on_timeout(&mut self, op: OpId, ctx: &mut Context<Self>) {
        let stamp = self.last_set + 1;
        if let Some(Phase::Writing { pair, result: RegisterResult::Done, .. }) = self.phases.get_mut(&op) {
            pair.stamp = stamp;
            self.last_set = stamp;
            ctx.store(RegisterWrite::Numbered(stamp));
        }
";
    }
    in "quorum/abd_multi_writer.rs" of "abd-multi-writer" {
        "multi-writer-no-question" breaks "registers::linearizable": "a set uses the writer's own counter, and does not ask which timestamps exist",
            - "let number = stamp.0.max(self.last_set) + 1;"
            + "let number = self.last_set + 1;";
        "multi-writer-no-name" breaks "registers::linearizable": "timestamps are numbers without the writer's name, so two sets can get the same one",
            - "stamp: Timestamp(number, ctx.me.0),"
            + "stamp: Timestamp(number, 0),";
        "multi-writer-no-write-back" breaks "registers::linearizable": "a get does not write back the value that it returns",
            - "if have_it.len() >= self.majority() {"
            + "if !have_it.is_empty() {";
    }
    in "replication/compare_and_swap.rs" of "compare-and-swap" {
        "swap-get-is-local" breaks "registers::linearizable": "a replica answers a read from its own copy, without a broadcast",
            - "        ctx.broadcast((op, call));"
            + "        if let SwapOp::Get(key) = call {
            let result = SwapResult::Got(self.local_state.get(&key).cloned());
            ctx.indicate(Return { op, result });
        } else {
            ctx.broadcast((op, call));
        }";
        "swap-decided-early" breaks "registers::linearizable": "a replica reports at once that a swap fails if its own copy does not match",
            - "        ctx.broadcast((op, call));"
            + "        match &call {
            SwapOp::Cas { key, old, .. } if self.local_state.get(key) != old.as_ref() => {
                ctx.indicate(Return { op, result: SwapResult::Swapped(false) });
            }
            _ => ctx.broadcast((op, call)),
        }";
        "swap-all-answer" breaks "registers::linearizable": "every replica returns the result of an operation, not only the one that was asked",
            - "        if from == ctx.me {
            ctx.indicate(Return { op, result });
        }"
            + "        let _ = from;
        ctx.indicate(Return { op, result });";
        "swap-waits-for-success" breaks "registers::termination_without_crash": "a swap returns only if it succeeds",
            - "        if from == ctx.me {"
            + "        if from == ctx.me && result != SwapResult::Swapped(false) {";
    }
    in "replication/local_copy.rs" of "local-copy" {
        "copy-last-message-wins" breaks "registers::convergence_without_crash": "a node adopts every update that arrives, even if it has a newer one",
            - "        if self.copy.get(&key).is_none_or(|(known, _)| stamp > *known) {"
            + "        if stamp.0 > 0 {";
        "copy-no-name" breaks "registers::convergence_without_crash": "timestamps omit the node's name, so when two writes have the same counter, each node keeps its own value",
            - "|(known, _)| stamp > *known)"
            + "|(known, _)| stamp.0 > known.0)";
        "copy-set-never-returns" breaks "registers::returns_at_once": "a set takes effect, but never returns",
            - "                self.adopt(update);
                RegisterResult::Done"
            + "                self.adopt(update);
                return;";
    }
};
