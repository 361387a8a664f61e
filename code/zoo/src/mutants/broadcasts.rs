// Mutants of the broadcasts of chapter 4.

use super::{Mutant, Topic};

/// The topic.
pub(super) const TOPIC: Topic = Topic { name: "broadcasts", mutants: MUTANTS };

const MUTANTS: &[Mutant] = mutants! {
    in "broadcast/direct.rs" of "direct-broadcast" {
        "direct-last-left-out" breaks "reliable_broadcast::delivery": "the broadcaster counts one node too few, so it never sends anything to the last one",
            - "NodeId::all(self.nodes)"
            + "NodeId::all(self.nodes - 1)";
        "direct-own-twice" breaks "reliable_broadcast::no_duplication": "the broadcaster also sends the message to itself, and delivers it twice",
            - "            if node != ctx.me {
                ctx.send(node, msg.clone());
            }"
            + "            ctx.send(node, msg.clone());";
        "direct-own-not-delivered" breaks "reliable_broadcast::delivery": "the broadcaster does not deliver its own message",
            - "        ctx.deliver(ctx.me, msg);"
            + "";
        "direct-from-the-last" breaks "reliable_broadcast::no_creation": "the receiver names the last node as the broadcaster of every message",
            - "        ctx.deliver(from, msg);"
            + "        let _ = from;
        ctx.deliver(NodeId(self.nodes - 1), msg);";
    }
    in "broadcast/eager.rs" of "eager-reliable-broadcast" {
        "eager-no-relay" breaks "reliable_broadcast::agreement": "a node does not pass on the messages that it receives, so a crash of the broadcaster can split the group",
            - "            if node != ctx.me {"
            + "            if node != ctx.me && named.sender == ctx.me {";
        "eager-name-without-sender" breaks "reliable_broadcast::validity": "a node remembers only the numbers of messages, so it mistakes one node's message 0 for another's",
            - "self.seen.insert((named.sender, named.number))"
            + "self.seen.insert((NodeId(0), named.number))";
        "eager-own-not-remembered" breaks "reliable_broadcast::no_duplication": "the broadcaster does not remember its own message, and delivers it again when another node passes it on",
            - "        self.receive(named, ctx);
    }

    // ANCHOR: beside on receiving (sender, number, msg)
    /// A message comes"
            + "        self.receive(named.clone(), ctx);
        self.seen.remove(&(named.sender, named.number));
    }

    /// A message comes";
        "eager-sender-is-the-last-hop" breaks "reliable_broadcast::no_creation": "the receiver mistakes the node that forwarded the message for the node that broadcast it",
            - "    fn on_receive(&mut self, Deliver { msg, .. }: Deliver<Named<M>>, ctx: &mut Context<Self>) {"
            + "    fn on_receive(&mut self, Deliver { msg, from }: Deliver<Named<M>>, ctx: &mut Context<Self>) {
        let msg = Named { sender: from, ..msg };";
    }
    in "broadcast/gossip.rs" of "gossip" {
        "gossip-no-relay" breaks "gossip::relay": "a node does not pass on the messages that it receives, so only a few nodes get them",
            - "for _ in 0..self.fan_out.min(self.nodes - 1) {"
            + "let fan_out = if named.sender == ctx.me { self.fan_out } else { 0 };
        for _ in 0..fan_out.min(self.nodes - 1) {";
        "gossip-same-twice" breaks "gossip::relay": "a node may choose the same node twice, and then passes the message on to too few others",
            - "ctx.send(others.remove(choice), named.clone());"
            + "ctx.send(others[choice], named.clone());";
        "gossip-seen-by-hop" breaks "reliable_broadcast::no_duplication": "the receiver treats a message as new whenever it comes from another node, and delivers it again",
            - "    fn on_receive(&mut self, Deliver { msg, .. }: Deliver<Named<M>>, ctx: &mut Context<Self>) {
        self.receive(msg, ctx);"
            + "    fn on_receive(&mut self, Deliver { msg, from }: Deliver<Named<M>>, ctx: &mut Context<Self>) {
        // Which message of which node, and by whom, in one number.
        let heard = 1_000_000 + 1_000 * msg.number + u64::from(msg.sender.0);
        if self.seen.insert((from, heard)) {
            self.seen.remove(&(msg.sender, msg.number));
            self.receive(msg, ctx);
        }";
        "gossip-one-name" breaks "reliable_broadcast::validity": "a node gives all its messages the same ID, so every node mistakes the second one for a copy of the first",
            - "        self.send_seq += 1;
"
            + "";
    }
    in "broadcast/fifo.rs" of "fifo-broadcast" {
        "fifo-broadcast-on-arrival" breaks "fifo_broadcast::order": "the receiver delivers each message on arrival, and ignores the numbers",
            - "while let Some(msg) = self.next(from) {"
            + "while let Some((_, msg)) = self.buffer.pop_first() {";
        "fifo-broadcast-if-for-while" breaks "reliable_broadcast::agreement": "the receiver delivers at most one message per arrival, even if more are ready to be delivered",
            - "while let Some(msg) = self.next(from) {"
            + "if let Some(msg) = self.next(from) {";
        "fifo-broadcast-one-counter" breaks "reliable_broadcast::agreement": "the receiver has one counter for all broadcasters, and waits for numbers that no message has",
            - "(sender, self.delivered[sender])"
            + "(sender, self.delivered.0.iter().sum())";
        "fifo-broadcast-own-at-once" breaks "reliable_broadcast::no_duplication": "the broadcaster delivers its message at once, and again when the message comes back to it",
            - "        ctx.broadcast((msg, self.send_seq));"
            + "        ctx.deliver(ctx.me, msg.clone());
        ctx.broadcast((msg, self.send_seq));";
        "fifo-broadcast-counts-on-receipt" breaks "fifo_broadcast::order": "the receiver counts a message as delivered as soon as it arrives",
            - "        self.buffer.insert((from, seq), msg);"
            + "        self.delivered[from] = self.delivered[from].max(seq);
        self.buffer.insert((from, seq), msg);";
    }
    in "broadcast/causal.rs" of "causal-broadcast" {
        "causal-own-entry-delivered" breaks "fifo_broadcast::order": "the sender does not count its own undelivered messages, so the new message does not depend on them",
            - "        deps[ctx.me] = self.send_seq;
"
            + "        let _ = &mut deps;
";
        "causal-only-own-entry" breaks "causal_broadcast::order": "a message depends only on earlier messages of the same node, as in FIFO broadcast",
            - "        let mut deps = self.delivered.clone();"
            + "        let mut deps = PerNode::new(self.delivered.0.len() as u32, 0);";
        "causal-no-own-entry" breaks "fifo_broadcast::order": "a message does not depend on earlier messages of the same node",
            - "deps[ctx.me] = self.send_seq;"
            + "deps[ctx.me] = 0;";
        "causal-counts-on-receipt" breaks "causal_broadcast::order": "the receiver counts a message as delivered as soon as it arrives",
            - "        self.buffer.push((from, deps, msg));
        while let Some(next) = self.next() {
            let (sender, _, msg) = self.buffer.remove(next);
            ctx.deliver(sender, msg);
            self.delivered[sender] += 1;
        }"
            + "        self.delivered[from] += 1;
        self.buffer.push((from, deps, msg));
        while let Some(next) = self.next() {
            let (sender, _, msg) = self.buffer.remove(next);
            ctx.deliver(sender, msg);
        }";
        "causal-if-for-while" breaks "reliable_broadcast::agreement": "the receiver delivers at most one message per arrival, even if more are ready to be delivered",
            - "while let Some(next) = self.next() {"
            + "if let Some(next) = self.next() {";
    }
    in "broadcast/leader.rs" of "leader-total-order" {
        "leader-own-at-once" breaks "reliable_broadcast::no_duplication": "a node delivers its own message at once, and again when the leader has broadcast it",
            - "        if ctx.me == self.leader {
            ctx.broadcast((msg, ctx.me));"
            + "        ctx.deliver(ctx.me, msg.clone());
        if ctx.me == self.leader {
            ctx.broadcast((msg, ctx.me));";
        "leader-own-at-once-only" breaks "total_order::same_order": "a node delivers its own message at once, before the leader has ordered it",
            - "            ctx.send(self.leader, msg);
        }"
            + "            ctx.send(self.leader, msg.clone());
            ctx.deliver(ctx.me, msg);
        }";
        "leader-own-skipped" breaks "total_order::agreement_without_crash": "a node ignores its own message when the leader broadcasts it, and so never delivers it",
            - "            Hear::Broadcast(Deliver { msg: (msg, sender), .. }) => ctx.deliver(sender, msg),"
            + "            Hear::Broadcast(Deliver { msg: (_, sender), .. }) if sender == ctx.me => {}
            Hear::Broadcast(Deliver { msg: (msg, sender), .. }) => ctx.deliver(sender, msg),";
        "leader-everyone-leads" breaks "total_order::prefix": "each node broadcasts its messages itself instead of sending them to the leader, so the nodes do not agree on one order",
            - "        if ctx.me == self.leader {
            ctx.broadcast((msg, ctx.me));
        } else {
            ctx.send(self.leader, msg);
        }"
            + "        ctx.broadcast((msg, ctx.me));";
        "leader-takes-the-credit" breaks "reliable_broadcast::no_creation": "the receiver names the leader as the broadcaster of every message",
            - "            Hear::Broadcast(Deliver { msg: (msg, sender), .. }) => ctx.deliver(sender, msg),"
            + "            Hear::Broadcast(Deliver { msg: (msg, _), from }) => ctx.deliver(from, msg),";
    }
    in "broadcast/lamport_order.rs" of "lamport-total-order" {
        "lamport-order-ties-by-arrival" breaks "total_order::same_order": "a node delivers messages with equal timestamps in the order in which they arrived",
            - "|&(t, s, _)| (t, s) < (stamp, from)"
            + "|&(t, _, _)| t <= stamp";
        "lamport-order-word-of-a-majority" breaks "total_order::same_order": "a node delivers a message when it has heard from a majority of the nodes, not from all of them",
            - "        let is_due = self.heard.iter().all(|(_, heard)| heard >= stamp);"
            + "        let later = self.heard.iter().filter(|(_, heard)| *heard >= stamp).count();
        let is_due = 2 * later > self.heard.0.len();";
        "lamport-order-on-arrival" breaks "total_order::prefix": "a node delivers the earliest message that has arrived, although an earlier one may still be in flight",
            - "self.heard.iter().all(|(_, heard)| heard >= stamp)"
            + "true";
        "lamport-order-no-acknowledgement" breaks "total_order::validity_without_crash": "a node sends nothing unless it has a message to broadcast, so one idle node stops all deliveries",
            - "acknowledges: true,"
            + "acknowledges: false,";
        "lamport-order-old-acknowledgement" breaks "total_order::validity_without_crash": "a node acknowledges with the timestamp of its own last broadcast, which is too low to release the message",
            - "ctx.broadcast(Stamped::<M>::Ack(self.time));"
            + "ctx.broadcast(Stamped::<M>::Ack(self.heard[ctx.me]));";
        "lamport-order-clock-not-raised" breaks "total_order::validity_without_crash": "a node counts what it receives, but does not raise its clock to the incoming timestamp, so its acknowledgement may be too low to release the message",
            - "        self.time = self.time.max(stamp) + 1;"
            + "        self.time += 1;";
        "lamport-order-own-at-once" breaks "reliable_broadcast::no_duplication": "a node delivers its own message at once, and again in timestamp order",
            - "        self.time += 1;
        ctx.broadcast(Stamped::Message(self.time, msg));"
            + "        self.time += 1;
        ctx.deliver(ctx.me, msg.clone());
        ctx.broadcast(Stamped::Message(self.time, msg));";
    }
};
