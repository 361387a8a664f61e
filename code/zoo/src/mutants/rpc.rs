// Mutants of the remote calls of chapter 1.

use super::{Mutant, Topic};

/// The topic.
pub(super) const TOPIC: Topic = Topic { name: "rpc", mutants: MUTANTS };

const MUTANTS: &[Mutant] = mutants! {
    in "rpc/call.rs" of "remote-call" {
        "rpc-any-answer" breaks "rpc::no_creation": "the client treats any response that arrives as the response to its current call",
            - "if (incarnation, number) == (self.incarnation, self.number) {"
            + "let _ = (incarnation, number); {";
        "rpc-same-incarnation" breaks "rpc::no_creation": "after a crash, the client counts from 1 again in the same incarnation, so it mistakes a response to an old call for the response to a new one",
            - "Rpc { incarnation: restarts.0 + 1, ..fresh }"
            + "let _ = restarts; fresh";
    }
    in "rpc/call.rs" of "remote-call-once" {
        "rpc-restarts-in-memory" breaks "rpc::termination_if_server_up": "the client does not store that it has restarted, so after a second crash it repeats numbers that it has already used",
            - "        ctx.store(Restarted);\n"
            + "";
    }
    in "rpc/call.rs" of "remote-call" {
        "rpc-call-still-open" breaks "rpc::one_answer": "the client does not note that a call has ended, so a second copy of the response ends it again",
            - "if let Some((Call { op, .. }, _)) = self.pending.take() {"
            + "if let Some((Call { op, .. }, _)) = self.pending.clone() {\n            if self.waiting.len() > 0 { self.pending = None; }";
        "rpc-one-try" breaks "rpc::termination": "the client sets its timer for the first attempt only, so it waits forever if the second request is lost as well",
            - "            ctx.set_timer(Retry, self.retry_after..self.retry_after + 1);"
            + "            if *tried <= 1 { ctx.set_timer(Retry, self.retry_after..self.retry_after + 1); }";
    }
    in "rpc/call.rs" of "remote-call-once" {
        "rpc-number-from-content" breaks "rpc::no_creation": "the client derives a call's ID from its arguments, so the second of two identical calls looks like a retry",
            - "            self.number += 1;"
            + "            self.number = format!(\"{:?}\", call.args).bytes().map(u64::from).sum();";
    }
    in "rpc/dedup.rs" of "remote-call-once" {
        "dedup-table-in-memory" breaks "rpc::at_most_once": "the server keeps its deduplication table only in memory, so after a crash it executes old calls again",
            - "        self.table.apply(step.clone());
        ctx.store(step);"
            + "        let _ = ctx;
        self.table.apply(step);";
        "dedup-stores-when-done" breaks "rpc::at_most_once": "the server stores a call when the work is done, not when it begins, so a crash in between makes it do the work twice",
            - "            self.store(DedupWrite::Started(caller), ctx);"
            + "            self.table.apply(DedupWrite::Started(caller));";
        "dedup-only-the-last" breaks "rpc::at_most_once": "the server treats every number except the last one as new, so it executes a late copy of an older request again",
            - "last.is_none_or(|last| caller > last)"
            + "last.is_none_or(|last| caller != last)";
        "dedup-silent" breaks "rpc::termination_if_server_up": "the server ignores a repeated request, so a client whose first response was lost never gets one",
            - "            ctx.request(Exchange::Reply { caller, result });
        }
    }
    // ANCHOR_END: called"
            + "            let _ = result;
        }
    }
    // ANCHOR_END: called";
        "dedup-impatient" breaks "rpc::result": "the server answers that the result is unknown while it is still working on the call",
            - "} else if last == Some(caller) && !self.running.contains(&caller) {"
            + "} else if last == Some(caller) {";
    }
    in "rpc/dedup.rs" of "remote-call-once-little-room" {
        "dedup-forgets-the-number" breaks "rpc::at_most_once": "when its table is full, the server forgets a call's ID along with its result, so a retry looks like a new call",
            - "            DedupWrite::Forgotten(client) => self.results.retain(|(other, _)| *other != client),"
            + "            DedupWrite::Forgotten(client) => {
                self.results.retain(|(other, _)| *other != client);
                self.last.remove(&client);
            }";
    }
    in "rpc/dedup.rs" of "remote-call-once" {
        "dedup-result-not-kept" breaks "rpc::result": "the server stores that it has executed a call, but not the result",
            - "                self.results.push_back((caller.client, result));"
            + "                let _ = result;";
        "dedup-any-life" breaks "rpc::termination_if_server_up": "the server compares numbers but not incarnations, so it ignores the calls of a client that has restarted",
            - "last.is_none_or(|last| caller > last)"
            + "last.is_none_or(|last| caller.number > last.number)";
    }
    in "rpc/connection.rs" of "shared-connection-by-order" {
        "connection-as-they-come" breaks "rpc::no_creation": "the server sends each response as soon as it is ready, although the client matches responses by their order",
            - "Matching::ByOrder => self.respond_in_order(client, ctx),"
            + "Matching::ByOrder => self.respond(id, ctx),";
        "connection-one-at-a-time" breaks "rpc::termination_if_nobody_crashes": "the server sends only one response when some work is done, even if several are ready",
            - "            ready.push(id);
"
            + "            ready.push(id);
            break;
";
        "connection-newest-first" breaks "rpc::no_creation": "the client matches a response with its newest request instead of its oldest",
            - "let oldest = of_server.next().map(|(&(_, oldest), _)| oldest);"
            + "let oldest = of_server.next_back().map(|(&(_, oldest), _)| oldest);";
    }
    in "rpc/connection.rs" of "shared-connection-by-number" {
        "connection-no-number-in-answer" breaks "rpc::no_creation": "the server responds in any order, but leaves the number out of the response",
            - "ctx.send(client, Message::Response(number, result));"
            + "let _ = number;
            ctx.send(client, Message::Response(None, result));";
    }
    in "rpc/framing.rs" of "framed-link" {
        "framing-piece-is-message" breaks "reliable_link::delivery": "the receiver throws away the rest of a chunk when a message ends in it, as if every chunk began with a new message",
            - "        self.bytes.drain(..HEADER + length);"
            + "        self.bytes.clear();";
        "framing-one-message-a-piece" breaks "reliable_link::delivery": "the receiver looks for only one message in each chunk, even if the chunk contains several",
            - "            ctx.deliver(from, msg);
"
            + "            ctx.deliver(from, msg);
            return;
";
        "framing-length-of-all" breaks "reliable_link::delivery": "the receiver assumes that the length covers the whole frame, including the four bytes of the length itself",
            - "self.bytes.drain(..HEADER + length);"
            + "self.bytes.drain(..length);";
    }
};
