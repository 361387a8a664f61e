// Mutants of the transactions of section 8.2.

use super::{Mutant, Topic};

/// The topic.
pub(super) const TOPIC: Topic = Topic { name: "transactions", mutants: MUTANTS };

const MUTANTS: &[Mutant] = mutants! {
    in "spanner/commit_wait.rs" of "commit-wait" {
        "commit-no-wait" breaks "transactions::external_consistency": "a transaction commits at once, without waiting until its timestamp is in the past",
            - "        Self::wait_out(at - earliest, ctx);"
            + "        self.commit(ctx);";
        "commit-half-the-wait" breaks "transactions::external_consistency": "a transaction waits for only half of the interval, as if the true time were its midpoint",
            - "        let wait = width + 1;"
            + "        let wait = (width + 1) / 2;";
        "commit-stamp-earliest" breaks "transactions::stamped_while_open": "the timestamp is the earliest time of the interval, not the latest",
            - "        let at = self.take_timestamp(latest);"
            + "        let at = self.take_timestamp(earliest);";
        "commit-stamp-middle" breaks "transactions::external_consistency": "the timestamp is the midpoint of the interval, as if the clock could not be wrong",
            - "        let at = self.take_timestamp(latest);"
            + "        let at = self.take_timestamp(latest - (latest - earliest) / 2);";
        "commit-waits-first" breaks "transactions::external_consistency": "a transaction waits first, and takes its timestamp afterwards",
            - "        let Some((update, at, read)) = self.committing.take() else { return };"
            + "        let Some((update, _, read)) = self.committing.take() else { return };
        let at = ctx.clock().latest.max(self.last + 1);
        self.last = at;";
        "commit-lock-free-early" breaks "transactions::stamped_while_open": "an update that is still waiting commits as soon as the next one arrives",
            - "        if self.committing.is_some() {
            return;
        }"
            + "        if let Some((update, at, read)) = self.committing.take() {
            self.versions.write(at, &update.writes);
            ctx.indicate(Return { op: update.op, result: TxResult::Committed { at, read } });
        }";
        "snapshot-newest" breaks "transactions::in_timestamp_order": "a snapshot reads the newest version of each key, even if it is later than the snapshot",
            - "        let values = self.versions.read(question.at, question.keys);"
            + "        let values = self.versions.read(Time::MAX, question.keys);";
        "snapshot-does-not-wait" breaks "transactions::in_timestamp_order": "a snapshot does not wait for an update that has an earlier timestamp, but has not committed yet",
            - "is_some_and(|(_, at, _)| *at <= question.at) {"
            + "is_some_and(|(_, at, _)| *at == question.at) {";
        "snapshot-not-remembered" breaks "transactions::in_timestamp_order": "a node forgets the snapshots that it has answered, and gives an update an earlier timestamp",
            - "        self.last = self.last.max(question.at);
"
            + "";
        "snapshot-each-its-own-time" breaks "transactions::in_timestamp_order": "each node reads the snapshot as of its own time",
            - "        let values = self.versions.read(question.at, question.keys);"
            + "        let values = self.versions.read(ctx.clock().latest, question.keys);";
        "snapshot-of-the-early-end" breaks "transactions::external_consistency": "a snapshot of the present uses the earliest time of the interval, so it can miss a finished transaction",
            - "        let at = at.unwrap_or(ctx.clock().latest);"
            + "        let at = at.unwrap_or(ctx.clock().earliest);";
        "snapshot-left-parked" breaks "transactions::termination_at_homes": "a node forgets the snapshots that wait for an update when the update commits",
            - "        for (reader, question) in std::mem::take(&mut self.parked) {
            self.on_read(reader, question, ctx);
        }
"
            + "        self.parked.clear();
";
        "snapshot-of-the-first-answer" breaks "transactions::in_timestamp_order": "a snapshot ends with the first answer, although the other nodes have not answered yet",
            - "        let Some((_, read, how_many)) = self.reading.get_mut(&op) else { return };
        read.extend(values);
        if read.len() == *how_many"
            + "        let Some((_, read, _)) = self.reading.get_mut(&op) else { return };
        read.extend(values);
        if !read.is_empty()";
    }
    in "spanner/small.rs" of "small-spanner" {
        "spanner-no-read-locks" breaks "transactions::in_timestamp_order": "a transaction locks the keys that it writes, but not those that it reads",
            - "    both || reads(one, other) || reads(other, one)"
            + "    both";
        "spanner-reads-before-it-locks" breaks "transactions::in_timestamp_order": "a transaction reads from its own replica before it takes its locks",
            - "        self.updates.insert(tx, Update { shards, ..Update::default() });
    }

    // ANCHOR: beside on Locked
    /// It has its locks at that shard. When it has all of them, phase 1: asks for votes.
    fn on_locked(&mut self, here: Shard, tx: Age, read: Read, ctx: &mut Context<Self>) {
        let Some(update) = self.updates.get_mut(&tx) else { return };
        update.read.extend(read);"
            + "        let there = |key: &Key| self.shards.entry(shard(*key)).or_default().versions.read(Time::MAX, [*key]);
        let read = reads.iter().flat_map(there).collect();
        self.updates.insert(tx, Update { shards, read, ..Update::default() });
    }

    fn on_locked(&mut self, here: Shard, tx: Age, read: Read, ctx: &mut Context<Self>) {
        let Some(update) = self.updates.get_mut(&tx) else { return };";
        "spanner-locks-free-at-the-vote" breaks "transactions::in_timestamp_order": "a transaction releases its locks when it votes yes",
            - "age < tx || other.state != State::Waits;"
            + "other.state == State::Holds || age < tx && other.state == State::Waits;";
        "spanner-shows-what-is-prepared" breaks "transactions::in_timestamp_order": "a shard writes when it votes yes, although another shard may vote no",
            - "        part.state = State::Prepared(self.last);"
            + "        part.state = State::Prepared(self.last);
        self.versions.write(self.last, &part.writes);";
        "spanner-one-vote-is-enough" breaks "transactions::in_timestamp_order": "the coordinator commits as soon as one shard has voted yes",
            - "        if update.votes.len() == update.shards.len() {"
            + "        if update.votes.len() == 1 {";
        "spanner-nobody-is-wounded" breaks "registers::termination_without_crash": "an older transaction waits for a younger one, too, so two transactions can wait for each other",
            - "other.state == State::Holds && conflict(other, part) {"
            + "other.state == State::Holds && other.reads.len() > 100 && conflict(other, part) {";
        "spanner-locks-kept-by-the-wounded" breaks "registers::termination_without_crash": "a transaction that loses its locks in one shard keeps those in the other",
            - "            Self::tell(&update.shards, &Command::End(tx, None), ctx);
"
            + "";
        "spanner-orphans-keep-locks" breaks "transactions::termination_unless_in_doubt": "only its coordinator may abort a transaction, so the locks stay if that node crashes before the vote",
            - "        Stalled::among(self.parts(), conflict).watch(&stalled, Waited, ctx);"
            + "        let _ = stalled;";
        "spanner-no-wait" breaks "transactions::stamped_while_open": "the coordinator commits at once, without waiting until the timestamp is in the past",
            - "            ctx.set_timer(Waited(tx), wait..wait + 1);"
            + "            let _ = wait;
            Self::tell(&update.shards, &Command::End(tx, Some(update.at)), ctx);";
        "spanner-future-read-at-once" breaks "transactions::future_reads_wait": "a snapshot of the future advances the shards to its time at once, so every update must wait until then",
            - "        if at > now {"
            + "        if false {";
        "spanner-snapshot-of-the-newest" breaks "transactions::in_timestamp_order": "a snapshot reads the newest version of each key",
            - "versions.read(*at, [key]);"
            + "versions.read(Time::MAX.max(*at), [key]);";
        "spanner-snapshot-past-the-prepared" breaks "transactions::in_timestamp_order": "a snapshot does not wait for a transaction that has voted yes with an earlier timestamp",
            - "            State::Prepared(prepared) => prepared > at,"
            + "            State::Prepared(prepared) => prepared > 0,";
    }
    in "spanner/true_time.rs" of "true-time" {
        "true-time-answer-takes-no-time" breaks "transactions::interval_holds_true_time": "the client does not allow for the time that the server's answer was on its way",
            - "latest: told.latest + way,"
            + "latest: told.latest,";
        "true-time-never-set" breaks "transactions::interval_becomes_narrow": "the client discards the server's answer, so its interval never becomes useful",
            - "self.set = Some((set, monotonic));" + "";
    }
};
