// Mutants of the links of chapter 2.

use super::{Mutant, Topic};

/// The links.
pub(super) const TOPIC: Topic = Topic { name: "links", mutants: MUTANTS };

const MUTANTS: &[Mutant] = mutants! {
    in "link/fifo.rs" of "fifo-link" {
        "fifo-higher-number" breaks "fifo_link::order": "the receiver delivers any message with a higher number than the last one, and drops the messages that were overtaken",
            - "        self.buffer.insert((from, number), msg);
        while let Some(msg) = self.buffer.remove(&(from, self.next_received[from])) {
            ctx.deliver(from, msg);
            self.next_received[from] += 1;
        }"
            + "        if number >= self.next_received[from] {
            ctx.deliver(from, msg);
            self.next_received[from] = number + 1;
        }";
        "fifo-on-arrival" breaks "fifo_link::order": "the receiver delivers each message on arrival, and ignores the numbers",
            - "        self.buffer.insert((from, number), msg);
        while let Some(msg) = self.buffer.remove(&(from, self.next_received[from])) {
            ctx.deliver(from, msg);
            self.next_received[from] += 1;
        }"
            + "        let _ = number;
        ctx.deliver(from, msg);";
        "fifo-early-dropped" breaks "reliable_link::delivery": "the receiver drops a message that arrives early, as if it were going to be resent",
            - "        self.buffer.insert((from, number), msg);"
            + "        if number == self.next_received[from] {
            self.buffer.insert((from, number), msg);
        }";
        "fifo-if-for-while" breaks "reliable_link::delivery": "the receiver delivers at most one message per arrival, even if more are ready to be delivered",
            - "while let Some(msg) = self.buffer.remove("
            + "if let Some(msg) = self.buffer.remove(";
        "fifo-one-counter-sending" breaks "reliable_link::delivery": "the sender has one counter for all receivers, so each receiver waits for numbers that went to other nodes",
            - "        self.last_sent[to] += 1;
        ctx.send(to, (msg, self.last_sent[to]));"
            + "        let counter = NodeId(0);
        self.last_sent[counter] += 1;
        ctx.send(to, (msg, self.last_sent[counter]));";
        "fifo-one-counter-receiving" breaks "reliable_link::delivery": "the receiver expects all senders to share one sequence of numbers",
            - "        while let Some(msg) = self.buffer.remove(&(from, self.next_received[from])) {
            ctx.deliver(from, msg);
            self.next_received[from] += 1;"
            + "        let counter = NodeId(0);
        while let Some(msg) = self.buffer.remove(&(from, self.next_received[counter])) {
            ctx.deliver(from, msg);
            self.next_received[counter] += 1;";
    }
    in "link/retransmit.rs" of "reliable-link" {
        "retransmit-dedup-by-content" breaks "reliable_link::delivery": "the sender drops a message if an identical one is still unacknowledged",
            - "        self.outgoing[to].waiting.push_back(msg);"
            + "        let outgoing = &mut self.outgoing[to];
        if outgoing.unacknowledged.values().chain(&outgoing.waiting).any(|other| *other == msg) {
            return;
        }
        outgoing.waiting.push_back(msg);";
        "retransmit-no-dedup" breaks "reliable_link::no_duplication": "the receiver delivers every copy of a message that arrives",
            - "if self.incoming[from].is_new(incarnation, base, number) {"
            + "self.incoming[from].is_new(incarnation, base, number);
                {";
        "retransmit-ack-once" breaks "reliable_link::delivery": "the receiver acknowledges a message only the first time, so a lost acknowledgement blocks the sender's window",
            - "                    ctx.deliver(from, msg);
                }
                // Also for an old message: its first acknowledgement may have been
                // lost.
                ctx.send(from, Packet::Ack { incarnation, number });"
            + "                    ctx.deliver(from, msg);
                    ctx.send(from, Packet::Ack { incarnation, number });
                }";
        "retransmit-once" breaks "reliable_link::delivery": "the sender sends a message a second time, but not a third time",
            - "            ctx.send(to, Packet::Data { incarnation, base, number, msg: msg.clone() });
        }
        ctx.set_timer(Resend(to), self.resend_after..self.resend_after + 1);"
            + "            ctx.send(to, Packet::Data { incarnation, base, number, msg: msg.clone() });
        }";
        "retransmit-same-incarnation" breaks "reliable_link::delivery": "a node keeps its old incarnation after a recovery, so the receiver mistakes its new messages for old ones",
            - "Retransmit { incarnation: restarts.0 + 1, ..fresh }"
            + "Retransmit { incarnation: 0, ..fresh }";
        "retransmit-any-ack" breaks "reliable_link::delivery": "the sender mistakes an acknowledgement from before its crash for the acknowledgement of a new message",
            - "Packet::Ack { incarnation, number } if incarnation == self.incarnation => {"
            + "Packet::Ack { incarnation, number } if incarnation <= self.incarnation => {";
        "retransmit-restarts-in-memory" breaks "reliable_link::delivery": "a node that recovers does not store this fact, so it uses the same incarnation again after a second crash",
            - "        ctx.store(Restarted);
"
            + "";
    }
    in "link/durable.rs" of "fifo-link-at-most-once" {
        "durable-nothing-sent-again" breaks "fifo_link::delivery_despite_sender_crash": "a node that recovers does not send its unconfirmed messages again",
            - "            node.send_unconfirmed(other, ctx);
"
            + "";
    }
    in "link/durable.rs" of "fifo-link-at-least-once" {
        "durable-confirm-before-store" breaks "fifo_link::delivery_after_recovery": "the receiver acknowledges a message before delivering it and storing its number, so a crash in between loses a message that the sender has already deleted",
            - "        if !ready.is_empty() {
            self.deliver_and_store(from, ready, last, ctx);
        }
        ctx.send(from, Packet::Confirm(last));"
            + "        ctx.send(from, Packet::Confirm(last));
        if !ready.is_empty() {
            self.deliver_and_store(from, ready, last, ctx);
        }";
        "durable-send-counter-in-memory" breaks "fifo_link::delivery_after_recovery": "the sender does not store which numbers it has used, and uses them again after a crash",
            - "        self.store(DurableFifoWrite::Sent(to, number, msg.clone()), ctx);"
            + "        self.kept.apply(DurableFifoWrite::Sent(to, number, msg.clone()));";
        "durable-receive-counter-in-memory" breaks "fifo_link::delivery_after_recovery": "the receiver does not store how many messages it has delivered, and waits for message 1 again after a crash",
            - "        if self.boundary == Boundary::AtLeastOnce {
            self.store(DurableFifoWrite::Delivered(from, last), ctx);
        }"
            + "        if self.boundary == Boundary::AtLeastOnce {
            self.kept.apply(DurableFifoWrite::Delivered(from, last));
        }";
    }
    in "link/durable.rs" of "fifo-link-at-most-once" {
        "durable-deliver-then-store" breaks "fifo_link::at_most_once": "the receiver delivers before it stores, although it promises at-most-once delivery: after a crash in between, the message is delivered twice",
            - "        if self.boundary == Boundary::AtMostOnce {
            self.store(DurableFifoWrite::Delivered(from, last), ctx);
        }
        for msg in ready {
            ctx.deliver(from, msg);
        }
        if self.boundary == Boundary::AtLeastOnce {"
            + "        for msg in ready {
            ctx.deliver(from, msg);
        }
        {";
    }
    in "link/durable.rs" of "fifo-link-at-least-once" {
        "durable-store-then-deliver" breaks "fifo_link::at_least_once": "the receiver stores before it delivers, although it promises at-least-once delivery: after a crash in between, the message is never delivered",
            - "        if self.boundary == Boundary::AtMostOnce {
            self.store(DurableFifoWrite::Delivered(from, last), ctx);
        }
        for msg in ready {
            ctx.deliver(from, msg);
        }
        if self.boundary == Boundary::AtLeastOnce {
            self.store(DurableFifoWrite::Delivered(from, last), ctx);
        }"
            + "        self.store(DurableFifoWrite::Delivered(from, last), ctx);
        for msg in ready {
            ctx.deliver(from, msg);
        }";
        "durable-silent-return" breaks "fifo_link::delivery_after_recovery": "a node that recovers does not tell the other nodes, so they do not resend the messages that it had only buffered",
            - "            ctx.send(other, Packet::Back(node.kept.last_delivered(other)));
"
            + "";
        "durable-early-confirmed" breaks "fifo_link::delivery_after_recovery": "the receiver confirms a message that it has only buffered in memory",
            - "        ctx.send(from, Packet::Confirm(last));"
            + "        ctx.send(from, Packet::Confirm(last.max(number)));";
    }
};
