//! A store that sends gets through the log as well, repeats an operation until it is applied, and compacts as late as
//! it may. It was written with the grader, so it is not independent.

use distsys::layer::*;
use distsys::service::*;
use std::collections::BTreeMap;

/// The values, and the number of each client's last operation.
type State<V> = (BTreeMap<Key, V>, BTreeMap<u32, u64>);

/// A replica.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct KeyValue<V> {
    state: State<V>,
    open: BTreeMap<OpId, RegisterOp<V>>,
    /// The number of commands since the last snapshot, and their limit.
    kept: u64,
    most: u64,
}

impl<V: Value> KeyValue<V> {
    pub fn new(every: u64) -> Self {
        KeyValue { state: State::default(), open: BTreeMap::new(), kept: 0, most: 2 * every }
    }

    fn is_applied(&self, op: OpId) -> bool {
        self.state.1.get(&op.client) >= Some(&op.number)
    }

    fn answer(&mut self, ctx: &mut Context<Self>) {
        for (op, call) in self.open.clone() {
            if self.is_applied(op) {
                self.open.remove(&op);
                let result = match call {
                    RegisterOp::Get(key) => RegisterResult::Got(self.state.0.get(&key).cloned()),
                    RegisterOp::Set(..) => RegisterResult::Done,
                };
                ctx.indicate(Return { op, result });
            }
        }
    }

    fn apply(&mut self, op: OpId, call: RegisterOp<V>) {
        if !self.is_applied(op) {
            self.state.1.insert(op.client, op.number);
            if let RegisterOp::Set(key, value) = call {
                self.state.0.insert(key, value);
            }
        }
    }

    fn submit(&self, op: OpId, ctx: &mut Context<Self>) {
        if let Some(call) = self.open.get(&op) {
            ctx.request(LogCall::Append((op, call.clone())));
            ctx.set_timer(op, SECONDS..2 * SECONDS);
        }
    }
}

impl<V: Value> Layer for KeyValue<V> {
    type Implements = Registers<V>;
    type Uses = ReplicatedLog<(OpId, RegisterOp<V>), State<V>>;
    type Timer = OpId;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashRecovery, Timing::Asynchronous);

    fn on_request(&mut self, Invoke { op, call }: Invoke<RegisterOp<V>>, ctx: &mut Context<Self>) {
        self.open.insert(op, call);
        self.submit(op, ctx);
    }

    fn on_timeout(&mut self, op: OpId, ctx: &mut Context<Self>) {
        self.submit(op, ctx);
    }

    fn on_receive(
        &mut self,
        event: LogEvent<(OpId, RegisterOp<V>), State<V>>,
        ctx: &mut Context<Self>,
    ) {
        match event {
            LogEvent::Deliver { length, msg: (op, call), .. } => {
                self.apply(op, call);
                self.kept += 1;
                if self.kept > self.most {
                    self.kept = 0;
                    ctx.request(LogCall::Compact { length, state: self.state.clone() });
                }
            }
            LogEvent::Restore { state, .. } => (self.state, self.kept) = (state, 0),
            LogEvent::Ready(_) | LogEvent::Members(_) => {}
        }
        self.answer(ctx);
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
