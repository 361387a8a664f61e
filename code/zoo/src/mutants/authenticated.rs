// Mutants of the authenticated link.

use super::{Mutant, Topic};

/// The topic.
pub(super) const TOPIC: Topic = Topic { name: "authenticated", mutants: MUTANTS };

const MUTANTS: &[Mutant] = mutants! {
    in "link/authenticated.rs" of "authenticated-link" {
        "authenticated-too-late" breaks "reliable_link::no_creation": "the receiver delivers a message first, and checks its MAC afterwards",
            - "        if genuine && self.seen[from].is_new(number) {
            ctx.deliver(from, msg);
        }"
            + "        if self.seen[from].is_new(number) {
            ctx.deliver(from, msg);
            if !genuine {
                self.seen[from].recent.remove(&number);
            }
        }";
        "authenticated-any-sender" breaks "reliable_link::no_creation": "the MAC does not cover the sender's name",
            - "serde_json::to_vec(&(from, to, number, msg))"
            + "serde_json::to_vec(&(to, number, msg, from.0 * 0))";
        "authenticated-no-number" breaks "reliable_link::no_duplication": "the receiver does not check a message's sequence number, so it delivers a genuine message each time it arrives",
            - "if genuine && self.seen[from].is_new(number) {"
            + "if genuine {";
        "authenticated-number-first" breaks "fair_loss_link::fair_loss": "the receiver notes the number of a message before it knows that the message is genuine",
            - "if genuine && self.seen[from].is_new(number) {"
            + "if self.seen[from].is_new(number) && genuine {";
    }
};
