//! Two layers that keep each other busy without end.

use contract::layer::*;
use contract::service::{Deliver, FairLossLink, SendTo};

/// Layer that delivers each message and, unless it is 0, sends it back.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Insistent;

/// Layer that answers each request at once with the same message, and sends only the message 0.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Echo;

impl Layer for Insistent {
    type Implements = FairLossLink<u32>;
    type Uses = FairLossLink<u32>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, request: SendTo<u32>, ctx: &mut Context<Self>) {
        ctx.request(request);
    }
    fn on_receive(&mut self, Deliver { from, msg }: Deliver<u32>, ctx: &mut Context<Self>) {
        ctx.deliver(from, msg);
        if msg > 0 {
            ctx.send(from, msg);
        }
    }
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

impl Layer for Echo {
    type Implements = FairLossLink<u32>;
    type Uses = FairLossLink<u32>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, SendTo { to, msg }: SendTo<u32>, ctx: &mut Context<Self>) {
        match msg {
            0 => ctx.send(to, msg),
            _ => ctx.deliver(to, msg),
        }
    }
    fn on_receive(&mut self, indication: Deliver<u32>, ctx: &mut Context<Self>) {
        ctx.indicate(indication);
    }
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
