// Design: only the ids of calls are stored; results stay in memory, and are Unknown after a crash.

use distsys::layer::*;
use distsys::service::*;
use std::collections::BTreeMap;
use std::marker::PhantomData;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Dedup<C, T> {
    /// A call has no result while it runs.
    calls: BTreeMap<Caller, Option<Result<T, Failure>>>,
    types: PhantomData<C>,
}

impl<C: Value, T: Value> Dedup<C, T> {
    pub fn new(_room: u32) -> Self {
        Dedup { calls: BTreeMap::new(), types: PhantomData }
    }
}

impl<C: Value, T: Value> Layer for Dedup<C, T> {
    type Implements = AtMostOnce<C, T>;
    type Uses = RequestResponse<C, T>;
    type Timer = NoTimer;
    type Stable = Disk<Caller>;
    const MODEL: Model = Model::any_links(Nodes::CrashRecovery, Timing::Asynchronous);

    fn on_request(&mut self, request: Exchange<C, T>, ctx: &mut Context<Self>) {
        if let Exchange::Reply { caller, result } = &request {
            self.calls.insert(*caller, Some(result.clone()));
        }
        ctx.request(request);
    }

    fn on_receive(&mut self, event: Exchanged<C, T>, ctx: &mut Context<Self>) {
        let Exchanged::Called { caller, .. } = event else { return ctx.indicate(event) };
        match self.calls.get(&caller).cloned() {
            Some(Some(result)) => ctx.request(Exchange::Reply { caller, result }),
            Some(None) => {}
            None => {
                self.calls.insert(caller, None);
                ctx.store(caller);
                ctx.indicate(event);
            }
        }
    }

    fn on_recovery(mut fresh: Self, disk: Self::Stable, _: &mut Context<Self>) -> Self {
        fresh.calls.extend(disk.0.into_iter().map(|it| (it, Some(Err(Failure::Unknown)))));
        fresh
    }
}

/// An append-only log on stable storage.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Disk<E>(Vec<E>);

impl<E> Default for Disk<E> {
    fn default() -> Self {
        Disk(Vec::new())
    }
}

impl<E: Value> Stable for Disk<E> {
    type Change = E;
    fn apply(&mut self, entry: E) {
        self.0.push(entry);
    }
}
