//! # Stubs
//!
//! **Implements** [`RemoteCall`]. **Uses** [`RequestResponse`].
//!
//! **Model**: that of the layer below. If the server crashes, its unfinished work is
//! lost, and its procedure starts afresh.
//!
//! **Guarantees**: those of the layer below; the server executes only calls that a client
//! has made (`rpc::no_creation`).
//!
//! **How it works**: the client stub looks like the procedure. It takes the arguments,
//! marshals them, and passes them to the layer below. The server stub unmarshals them,
//! calls the procedure, which takes some time, and marshals the result. The client stub
//! unmarshals the result.
//!
//! **Source**: notes, section 1.3 (A01).
//!
//! **Departures**: both stubs are one layer, since a node may be client and server
//! at once. The server reports each call that it has executed. That report stands for the
//! effect on the world outside, such as a charged card.

/*
ANCHOR: pseudocode
no state

on request to call f(args) on server          -- client stub
    send (the name of f, marshal(args)) to server

on receiving (name, args) from client         -- server stub
    start executing name(unmarshal(args))     -- the real function

on that function returning result             -- server stub
    reply to client with marshal(result)

on receiving the result of a call             -- client stub
    deliver unmarshal(result), or the error if the call failed
ANCHOR_END: pseudocode
*/

use crate::layer::*;
use crate::service::*;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::marker::PhantomData;

/// How values are written as bytes or text.
pub trait Format<T>: Value {
    /// The form that is sent.
    type Wire: Value;
    /// Turns a value into the form that is sent.
    fn marshal(value: &T) -> Self::Wire;
    /// Turns it into a value again, or says why that is impossible.
    fn unmarshal(wire: &Self::Wire) -> Result<T, String>;
}

/// Sends values as they are, for runs in which their form does not matter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Typed;

impl<T: Value> Format<T> for Typed {
    type Wire = T;
    fn marshal(value: &T) -> T {
        value.clone()
    }
    fn unmarshal(wire: &T) -> Result<T, String> {
        Ok(wire.clone())
    }
}

/// A function that a server offers.
pub trait Procedure: Value {
    /// Its arguments.
    type Args: Value;
    /// Its result.
    type Result: Value;
    /// How long the work takes.
    fn takes(&self, args: &Self::Args) -> Time;
    /// Does the work.
    fn execute(&mut self, args: &Self::Args) -> Self::Result;
}

/// The timer of a job: the work with this number is done.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Work(pub u64);

/// The stubs of client and server: `P` is the procedure, `F` the format of the messages.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Stub<P: Procedure, F> {
    procedure: P,
    /// The calls on which the server is working, with their callers.
    jobs: BTreeMap<u64, (Caller, P::Args)>,
    last_job: u64,
    format: PhantomData<F>,
}

impl<P: Procedure, F> Stub<P, F> {
    /// For this procedure.
    pub const fn new(procedure: P) -> Self {
        Stub { procedure, jobs: BTreeMap::new(), last_job: 0, format: PhantomData }
    }
    /// The procedure, with its state.
    pub const fn procedure(&self) -> &P {
        &self.procedure
    }
}

impl<P, F> Stub<P, F>
where
    P: Procedure,
    F: Format<P::Args> + Format<P::Result>,
{
    // ANCHOR: called
    // ANCHOR: beside on receiving (name, args)
    /// Server stub: unmarshals the arguments, and starts the work, which a timer simulates.
    fn on_called(&mut self, caller: Caller, args: &MarshalledArgs<P, F>, ctx: &mut Context<Self>) {
        match F::unmarshal(args) {
            Ok(args) => {
                let takes = self.procedure.takes(&args);
                self.last_job += 1;
                self.jobs.insert(self.last_job, (caller, args));
                ctx.set_timer(Work(self.last_job), takes..takes + 1);
            }
            Err(why) => {
                let result = Err(Failure::Unreadable(why));
                ctx.request(Exchange::Reply { caller, result });
            }
        }
    }
    // ANCHOR_END: called

    // ANCHOR: returned
    // ANCHOR: beside on receiving the result
    /// Client stub: unmarshals the result, and returns it to the application.
    fn on_return(
        op: OpId,
        result: Result<MarshalledResult<P, F>, Failure>,
        ctx: &mut Context<Self>,
    ) {
        let result = match result {
            Ok(marshalled) => F::unmarshal(&marshalled).map_err(Failure::Unreadable),
            Err(failure) => Err(failure),
        };
        ctx.indicate(CallEvent::Return { op, result });
    }
    // ANCHOR_END: returned
}

/// The arguments of the procedure `P` in the format `F`.
type MarshalledArgs<P, F> = <F as Format<<P as Procedure>::Args>>::Wire;
/// The result of the procedure `P` in the format `F`.
type MarshalledResult<P, F> = <F as Format<<P as Procedure>::Result>>::Wire;

impl<P, F> Layer for Stub<P, F>
where
    P: Procedure,
    F: Format<P::Args> + Format<P::Result>,
{
    type Implements = RemoteCall<P::Args, P::Result>;
    type Uses = RequestResponse<MarshalledArgs<P, F>, MarshalledResult<P, F>>;
    type Timer = Work;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashRecovery, Timing::Asynchronous);

    // ANCHOR: call
    // ANCHOR: beside on request to call
    /// Client stub: marshals the arguments in the format `F`, and sends them.
    fn on_request(&mut self, Call { op, to, args }: Call<P::Args>, ctx: &mut Context<Self>) {
        ctx.request(Exchange::Call(Call { op, to, args: F::marshal(&args) }));
    }
    // ANCHOR_END: call

    /// A call reaches the server, or a call of the client has ended.
    fn on_receive(
        &mut self,
        event: Exchanged<MarshalledArgs<P, F>, MarshalledResult<P, F>>,
        ctx: &mut Context<Self>,
    ) {
        match event {
            Exchanged::Called { caller, args } => self.on_called(caller, &args, ctx),
            Exchanged::Return(Return { op, result }) => Self::on_return(op, result, ctx),
        }
    }

    // ANCHOR: work
    // ANCHOR: beside on that function
    /// Server stub: the work is done, so it replies with the marshalled result.
    fn on_timeout(&mut self, Work(job): Work, ctx: &mut Context<Self>) {
        if let Some((caller, args)) = self.jobs.remove(&job) {
            let result = self.procedure.execute(&args);
            let marshalled = F::marshal(&result);
            ctx.indicate(CallEvent::Executed { client: caller.client, args, result });
            ctx.request(Exchange::Reply { caller, result: Ok(marshalled) });
        }
    }
    // ANCHOR_END: work

    /// The server recovers. Its unfinished work is lost.
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
