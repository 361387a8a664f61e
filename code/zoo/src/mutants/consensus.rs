// Mutants of the two reductions of section 6.1.

use super::{Mutant, Topic};

/// The topic.
pub(super) const TOPIC: Topic = Topic { name: "consensus", mutants: MUTANTS };

const MUTANTS: &[Mutant] = mutants! {
    in "consensus/from_total_order.rs" of "consensus-from-total-order" {
        "consensus-own-at-once" breaks "consensus::uniform_agreement": "a node decides its own value when it proposes it, instead of the value that is delivered first",
            - "        ctx.broadcast((instance, value));"
            + "        ctx.broadcast((instance, value.clone()));
        if self.decided.insert(instance) {
            ctx.indicate(Decide { instance, value });
        }";
        "consensus-every-delivery" breaks "consensus::integrity": "a node decides every time a proposal is delivered, not only the first time",
            - "        if self.decided.insert(instance) {"
            + "        if self.decided.insert(instance) || self.decided.contains(&instance) {";
        "consensus-first-of-others" breaks "consensus::uniform_agreement": "a node ignores its own proposals, and decides the first proposal from another node",
            - "    fn on_receive(&mut self, Deliver { msg, .. }: Deliver<(Instance, V)>, ctx: &mut Context<Self>) {
        let (instance, value) = msg;
        if self.decided"
            + "    fn on_receive(&mut self, Deliver { msg, from }: Deliver<(Instance, V)>, ctx: &mut Context<Self>) {
        let (instance, value) = msg;
        if from != ctx.me && self.decided";
        "consensus-once-for-all" breaks "consensus::termination_without_crash": "a node remembers that it has decided, but not in which instance, so it never decides again",
            - "        if self.decided.insert(instance) {"
            + "        if self.decided.is_empty() && self.decided.insert(instance) {";
        "consensus-numbers-by-arrival" breaks "consensus::validity": "a node takes each delivered proposal as the next decision, whichever instance it belongs to",
            - "        let (instance, value) = msg;"
            + "        let (_, value) = msg;
        let instance = self.decided.len() as Instance + 1;";
    }
    in "consensus/to_total_order.rs" of "total-order-from-consensus" {
        "position-loser-forgotten" breaks "total_order::validity_without_crash": "a node proposes each message only once, so a message that loses its position is lost",
            - "            if self.waiting.front() == Some(&winner) {
                self.waiting.pop_front();
            }"
            + "            if self.proposed == self.next {
                self.waiting.pop_front();
            }";
        "position-not-proposed-again" breaks "total_order::validity_without_crash": "a node proposes a message only when it is asked to broadcast, and not when another message has won",
            - "            self.next += 1;
        }
        self.propose(ctx);"
            + "            self.next += 1;
        }";
        "position-proposed-twice" breaks "reliable_broadcast::no_duplication": "a node proposes its message for the next position as well, so the message can win both positions",
            - "            ctx.request(Propose { instance: self.next, value });"
            + "            ctx.request(Propose { instance: self.next, value: value.clone() });
            ctx.request(Propose { instance: self.next + 1, value });";
        "position-delivered-as-decided" breaks "total_order::same_order": "a node delivers a decided message when it hears of the decision, whatever its position",
            - "while let Some(winner) = self.decided.remove(&self.next) {"
            + "while let Some((_, winner)) = self.decided.pop_first() {";
        "position-if-for-while" breaks "total_order::agreement_without_crash": "a node delivers one message at a time, so later messages that were waiting for it remain undelivered",
            - "while let Some(winner)"
            + "if let Some(winner)";
        "position-newest-first" breaks "fifo_broadcast::order": "a node proposes its newest message first, so its messages can overtake each other",
            - "self.waiting.push_back("
            + "self.waiting.push_front(";
        "position-takes-the-credit" breaks "reliable_broadcast::no_creation": "a node delivers every message as if it had broadcast it itself",
            - "ctx.deliver(winner.sender, winner.msg);"
            + "ctx.deliver(ctx.me, winner.msg);";
        "position-own-left-out" breaks "total_order::prefix": "a node does not deliver its own messages",
            - "            ctx.deliver(winner.sender, winner.msg);"
            + "            if winner.sender != ctx.me {
                ctx.deliver(winner.sender, winner.msg);
            }";
    }
};
