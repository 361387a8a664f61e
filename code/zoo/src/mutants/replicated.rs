// Mutants of state machine replication, of its machines, and of the database with a leader.

use super::{Mutant, Topic};

/// The topic.
pub(super) const TOPIC: Topic = Topic { name: "replicated", mutants: MUTANTS };

const MUTANTS: &[Mutant] = mutants! {
    in "replication/state_machine.rs" of "state-machine" {
        "machine-own-at-once" breaks "replicated_state::one_order": "a replica applies its own updates at once, but those of other replicas on delivery, so the replicas apply updates in different orders",
            - "        ctx.broadcast(update);
    }

    // ANCHOR: beside on delivering update
    /// An update comes, perhaps one of this node's own: now it is done.
    fn on_receive(
        &mut self,
        Deliver { from, msg: update }: Deliver<S::Update>,
        ctx: &mut Context<Self>,
    ) {
        self.state"
            + "        self.state.apply(&update);
        let applied = Applied { from: ctx.me, update: update.clone(), state: self.state.clone() };
        ctx.broadcast(update);
        ctx.indicate(applied);
    }

    fn on_receive(
        &mut self,
        Deliver { from, msg: update }: Deliver<S::Update>,
        ctx: &mut Context<Self>,
    ) {
        if from == ctx.me {
            return;
        }
        self.state";
        "machine-does-it-twice" breaks "replicated_state::same_updates_same_state": "a replica applies its own updates at once, so that the client need not wait, and a second time on delivery",
            - "        ctx.broadcast(update);"
            + "        self.state.apply(&update);
        ctx.broadcast(update);";
        "machine-own-left-out" breaks "replicated_state::all_without_crash": "a replica skips its own updates on delivery, as if it had applied them before",
            - "        self.state.apply(&update);
        ctx.indicate("
            + "        if from == ctx.me {
            return;
        }
        self.state.apply(&update);
        ctx.indicate(";
        "machine-expires" breaks "replicated_state::same_updates_same_state": "each replica uses its own clock to decide whether an update has expired, but the clocks differ",
            - "        self.state.apply(&update);"
            + "        if ctx.clock().monotonic < 20 * MILLIS {
            self.state.apply(&update);
        }";
        "machine-tosses-a-coin" breaks "replicated_state::same_updates_same_state": "each replica tosses a coin to decide whether it applies an update",
            - "        self.state.apply(&update);"
            + "        if ctx.choose(4) > 0 {
            self.state.apply(&update);
        }";
        "machine-takes-the-credit" breaks "replicated_state::applied_as_asked": "a replica names itself as the origin of every update",
            - "Applied { from, update,"
            + "Applied { from: ctx.me, update,";
    }
    in "replication/state_machine.rs" of "state-machine-reliable" {
        "machine-hurries" breaks "replicated_state::convergence": "each replica uses its own clock to decide whether an update comes too late, and then ignores it",
            - "        self.state.apply(&update);
"
            + "        if ctx.clock().monotonic > 20 * MILLIS {
            return;
        }
        self.state.apply(&update);
";
        "machine-only-others" breaks "replicated_state::all_applied": "a replica skips its own updates on delivery, and applies only those of other replicas",
            - "        self.state.apply(&update);
        ctx.indicate("
            + "        if from == ctx.me {
            return;
        }
        self.state.apply(&update);
        ctx.indicate(";
    }
    in "replication/machines.rs" of "state-machine-causal" {
        "board-not-commutative" breaks "replicated_state::same_updates_same_state": "a removal takes down the newest note instead of the named one, so concurrent updates do not commute",
            - "Pinning::Unpin(note) => self.0.remove(note),"
            + "Pinning::Unpin(_) => self.0.pop_last().is_some(),";
    }
    in "replication/machines.rs" of "state-machine-reliable" {
        "sum-with-a-limit" breaks "replicated_state::same_updates_same_state": "an update is refused if the sum would exceed 200, so updates do not commute",
            - "        self.0 += more;"
            + "        if self.0 + more <= 200 {
            self.0 += more;
        }";
    }
    in "replication/machines.rs" of "state-machine-best-effort" {
        "highest-not-idempotent" breaks "replicated_state::same_updates_same_state": "the machine adds up numbers, although the broadcast can deliver a number twice",
            - "self.0 = self.0.max(*number);"
            + "self.0 += number;";
        "highest-last-wins" breaks "replicated_state::same_updates_same_state": "the machine keeps the number that is delivered last, although the broadcast guarantees no order",
            - "self.0 = self.0.max(*number);"
            + "self.0 = *number;";
    }
    in "replication/primary_backup.rs" of "primary-backup" {
        "backup-order-of-start" breaks "replicated_database::follows_leader": "the leader tells its followers about a transaction when it begins, not when it commits",
            - "                self.executing.insert(work.name, (from, work));
            }
            // ANCHOR: beside on receiving Commit
            Packet::Commit(name, written) => self.commit(name, written, ctx),
            // ANCHOR: beside on receiving Ok
            Packet::Ok(name) => ctx.indicate(DatabaseEvent::Done(name)),
        }
    }

    // ANCHOR: beside on completion of the transaction
    /// At the leader a transaction is finished: it commits, here and then at the followers.
    fn on_timeout(&mut self, name: u32, ctx: &mut Context<Self>) {
        let Some((client, work)) = self.executing.remove(&name) else { return };
        let written: Data = work.keys.iter().map(|key| (*key, name)).collect();
        self.commit(name, written.clone(), ctx);
        ctx.send(client, Packet::Ok(name));
        for &follower in &self.followers {
            ctx.send(follower, Packet::Commit(name, written.clone()));
        }"
            + "                let written: Data = work.keys.iter().map(|key| (*key, work.name)).collect();
                for &follower in &self.followers {
                    ctx.send(follower, Packet::Commit(work.name, written.clone()));
                }
                self.executing.insert(work.name, (from, work));
            }
            Packet::Commit(name, written) => self.commit(name, written, ctx),
            Packet::Ok(name) => ctx.indicate(DatabaseEvent::Done(name)),
        }
    }

    fn on_timeout(&mut self, name: u32, ctx: &mut Context<Self>) {
        let Some((client, work)) = self.executing.remove(&name) else { return };
        let written: Data = work.keys.iter().map(|key| (*key, name)).collect();
        self.commit(name, written.clone(), ctx);
        ctx.send(client, Packet::Ok(name));";
        "backup-executes-again" breaks "replicated_database::follows_leader": "the leader sends its followers the transaction to execute, not the data that it wrote",
            - "            ctx.send(follower, Packet::Commit(name, written.clone()));"
            + "            ctx.send(follower, Packet::Begin(work.clone()));";
        "backup-answers-at-once" breaks "replicated_database::done_is_committed": "the leader tells the client that a transaction is done when it has only begun",
            - "                self.executing.insert(work.name, (from, work));"
            + "                ctx.send(from, Packet::Ok(work.name));
                self.executing.insert(work.name, (from, work));";
        "backup-higher-number-wins" breaks "replicated_database::follows_leader": "a follower keeps the data of the transaction with the higher number, as if it had committed later",
            - "            Packet::Commit(name, written) => self.commit(name, written, ctx),"
            + "            Packet::Commit(name, mut written) => {
                written.retain(|key, _| self.data.get(key).is_none_or(|had| *had < name));
                self.commit(name, written, ctx);
            }";
        "backup-first-follower-only" breaks "replicated_database::all_commit_without_crash": "the leader sends commits to its first follower only",
            - "        for &follower in &self.followers {"
            + "        for &follower in self.followers.iter().take(1) {";
        "backup-forgets-to-answer" breaks "replicated_database::all_commit_without_crash": "the leader does not answer the client if another transaction is still executing",
            - "        ctx.send(client, Packet::Ok(name));"
            + "        if self.executing.is_empty() {
            ctx.send(client, Packet::Ok(name));
        }";
    }
};
