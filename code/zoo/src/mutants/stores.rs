// Mutants of section 5.1: retries, anti-entropy, and the two rules for concurrent writes.

use super::{Mutant, Topic};

/// The topic.
pub(super) const TOPIC: Topic = Topic { name: "stores", mutants: MUTANTS };

const MUTANTS: &[Mutant] = mutants! {
    in "replication/retry.rs" of "retry" {
        "retry-no-memory" breaks "likes::at_most_once": "the server does not check whether it has already executed a request, so a retry takes effect again",
            - "        if !(seen && self.semantics == Semantics::ExactlyOnce) {"
            + "        if !seen || self.semantics == Semantics::ExactlyOnce {";
        "retry-remembers-in-memory" breaks "likes::at_most_once": "the server remembers its requests in memory only, so a retry takes effect again after a crash",
            - "        let node = Retry { kept, ..fresh };"
            + "        let kept = RetryState { seen: BTreeSet::new(), ..kept };
        let node = Retry { kept, ..fresh };";
        "retry-never" breaks "likes::at_least_once": "the client never repeats a request, so a request that is lost has no effect",
            - "        if self.semantics != Semantics::AtMostOnce {
            ctx.set_timer("
            + "        if self.semantics == Semantics::AtLeastOnce {
            ctx.set_timer(";
        "retry-numbers-without-client" breaks "likes::at_least_once": "the server looks only at the number of a request, so it mistakes a request of one client for that of another",
            - "self.kept.seen.contains(&(from, number))"
            + "self.kept.seen.iter().any(|it| it.1 == number)";
    }
    in "replication/anti_entropy.rs" of "anti-entropy" {
        "entropy-removed-for-good" breaks "shared_map::overwritten": "a removal erases the record and leaves no tombstone, so an older write can bring the value back",
            - "        self.records.insert(key, record);"
            + "        if record.values() == [None] {
            let mut rest = (*self.records).clone();
            rest.remove(&key);
            self.records = MerkleTree::new(rest);
        } else {
            self.records.insert(key, record);
        }";
        "entropy-arrival-decides" breaks "shared_map::overwritten": "a replica keeps the record that arrives last, whatever its timestamp",
            - "        let merged = own.merge(other);"
            + "        let merged = other.clone();";
        "entropy-never-compares" breaks "shared_map::convergence": "the replicas never compare their records, so a write that was lost on the way stays lost",
            - "            self.send_hashes(other, Part::default(), ctx);"
            + "            let _ = other;";
        "entropy-not-on-what-it-has" breaks "shared_map::overwritten": "a node ignores the stored timestamp when it writes, so its write may not get a greater timestamp, and is then lost",
            - "                let record = own.write(ctx.me, ctx.clock().latest, value);"
            + "                let _ = own;
                let record = R::default().write(ctx.me, ctx.clock().latest, value);";
    }
    in "replication/timestamped.rs" of "anti-entropy" {
        "last-writer-no-name" breaks "shared_map::convergence": "timestamps omit the writer's name, so two writes can tie, and the replicas keep different values",
            - "stamp: (self.stamp.0 + 1, me), value }"
            + "stamp: (self.stamp.0 + 1, NodeId(0)), value }";
        "last-writer-first-wins" breaks "shared_map::overwritten": "a replica keeps the record with the smaller timestamp, so later writes are lost",
            - "if other.stamp > self.stamp {"
            + "if self.stamp.0 == 0 || other.stamp < self.stamp {";
        "last-writer-drops-the-value" breaks "map::latest": "a write stores its timestamp but not its value, so all replicas agree that the key was removed",
            - "stamp: (self.stamp.0 + 1, me), value }"
            + "stamp: (self.stamp.0 + 1, me), value: None }";
    }
    in "replication/timestamped.rs" of "anti-entropy-multi-value" {
        "siblings-never-go" breaks "shared_map::overwritten": "the register keeps values that a later write has replaced",
            - "        siblings.retain(|one, _| !all.iter().any(|other| is_less(one, other)));"
            + "        let _ = all;";
        "siblings-newest-only" breaks "shared_map::all_kept": "the register keeps only one of several concurrent values",
            - "        siblings.retain(|one, _| !all.iter().any(|other| is_less(one, other)));"
            + "        let last = all.last().cloned();
        siblings.retain(|one, _| Some(one) == last.as_ref());";
        "siblings-own-entry-only" breaks "shared_map::overwritten": "the vector contains only the writer's own entry, so a write does not replace the values that it has seen",
            - "for (&node, &count) in seen {"
            + "for (&node, &count) in seen.iter().filter(|it| *it.0 == me) {";
    }
};
