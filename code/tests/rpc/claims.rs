//! Designs that the solution of exercise 3 describes without code.

use distsys::layer::names::{A, B};
use distsys::layer::{Context, Layer, MILLIS, Model, NodeId, Nodes, Stable, Time, Timing};
use distsys::rpc::Rpc;
use distsys::service::{Call, CallEvent, Caller, Exchange, Exchanged, OpId, RemoteCall};
use distsys::service::{RequestResponse, Return};
use distsys::sim::{Fault, Network, What, World};
use std::collections::BTreeMap;

/// A database with a balance, and the ID and result of each client's latest deposit.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Database {
    balance: u64,
    last: BTreeMap<NodeId, (Caller, u64)>,
}

impl Stable for Database {
    type Change = (Caller, u64);
    fn apply(&mut self, (caller, amount): (Caller, u64)) {
        self.balance += amount;
        self.last.insert(caller.client, (caller, self.balance));
    }
}

/// A server that writes a deposit, its ID and its result in one atomic step.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Bank {
    database: Database,
    /// Whether that step checks the ID too. Otherwise, the ID is checked only on arrival.
    checks_in_step: bool,
}

/// Time from the arrival of a request to the atomic step: longer than the client's timeout.
const WORK: Time = 30 * MILLIS;

impl Bank {
    /// Returns whether the call is new. If it is the client's latest, repeats the response.
    fn is_new(&self, caller: Caller, ctx: &mut Context<Self>) -> bool {
        let Some(&(last, result)) = self.database.last.get(&caller.client) else { return true };
        if last == caller {
            ctx.request(Exchange::Reply { caller, result: Ok(result) });
        }
        caller > last
    }
}

impl Layer for Bank {
    type Implements = RemoteCall<u64, u64>;
    type Uses = RequestResponse<u64, u64>;
    /// A request in progress, and the time of its arrival, which tells its copies apart.
    type Timer = (Caller, u64, Time);
    type Stable = Database;
    const MODEL: Model = Model::any_links(Nodes::CrashRecovery, Timing::Asynchronous);

    fn on_request(&mut self, call: Call<u64>, ctx: &mut Context<Self>) {
        ctx.request(Exchange::Call(call));
    }

    fn on_receive(&mut self, event: Exchanged<u64, u64>, ctx: &mut Context<Self>) {
        match event {
            Exchanged::Called { caller, args } => {
                if self.is_new(caller, ctx) {
                    ctx.set_timer((caller, args, ctx.clock().monotonic), WORK..WORK + 1);
                }
            }
            Exchanged::Return(Return { op, result }) => {
                ctx.indicate(CallEvent::Return { op, result });
            }
        }
    }

    fn on_timeout(&mut self, (caller, amount, _): Self::Timer, ctx: &mut Context<Self>) {
        if !self.checks_in_step || self.is_new(caller, ctx) {
            self.database.apply((caller, amount));
            ctx.store((caller, amount));
            ctx.request(Exchange::Reply { caller, result: Ok(self.database.balance) });
        }
    }

    fn on_recovery(fresh: Self, database: Database, _: &mut Context<Self>) -> Self {
        Bank { database, ..fresh }
    }
}

/// Makes three deposits of 1 while the server crashes once, and returns whether each of them was
/// executed exactly once and returned its result.
fn is_exactly_once(checks_in_step: bool, seed: u64) -> bool {
    let bank = Bank { database: Database::default(), checks_in_step };
    let node = bank.over(Rpc::new().with_tries(None).with_retry_after(20 * MILLIS));
    let mut world = World::new(seed, vec![node; 2]).with_network(Network::fair_loss());
    for number in 0..3 {
        world.request(A, Call { op: OpId { client: 0, number }, to: B, args: 1 });
    }
    world.fault_at(seed * MILLIS, Fault::CrashWithin(B, u32::try_from(seed % 3).unwrap()));
    world.fault_at(400 * MILLIS, Fault::Recover(B));
    world.run().unwrap();
    let results = world.trace().records.into_iter().filter_map(|record| match record.what {
        What::Deliver { indication: CallEvent::Return { result, .. } } => Some(result),
        _ => None,
    });
    results.eq([1, 2, 3].map(Ok)) && world.node(B).unwrap().upper.database.balance == 3
}

#[test]
fn one_atomic_step_for_check_update_id_and_result_executes_each_call_exactly_once() {
    assert_eq!((0..200).find(|&seed| !is_exactly_once(true, seed)), None);
}

#[test]
fn a_retry_is_executed_again_if_the_atomic_step_does_not_check_its_id() {
    assert!((0..200).any(|seed| !is_exactly_once(false, seed)));
}
