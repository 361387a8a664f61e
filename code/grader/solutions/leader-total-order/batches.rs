//! A sequencer that collects messages for a while, and broadcasts them as one batch. Both ports carry packets of its own.
//! It was written with the grader, so it is not independent.

use distsys::layer::*;
use distsys::ports;
use distsys::service::{
    Broadcast, Deliver, FifoBroadcast, FifoLink, FifoTotalOrderBroadcast, SendTo,
};

/// A message for the sequencer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Submit<M>(M);

/// Messages with their broadcasters, in order.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Batch<M>(Vec<(NodeId, M)>);

ports! {
    /// A link to the sequencer, and a broadcast for its batches.
    pub Ports<M> uses
        Up(SendTo<Submit<M>>): FifoLink<Submit<M>>,
        Down(Broadcast<Batch<M>>): FifoBroadcast<Batch<M>>;
    asks Ask, hears Hear
}

/// One member of the group.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Leader<M> {
    sequencer: NodeId,
    batch: Vec<(NodeId, M)>,
}

impl<M> Leader<M> {
    /// With this sequencer.
    pub fn new(sequencer: NodeId) -> Self {
        Leader { sequencer, batch: Vec::new() }
    }
}

impl<M: Value> Layer for Leader<M> {
    type Implements = FifoTotalOrderBroadcast<M>;
    type Uses = Ports<M>;
    type Timer = ();
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, Broadcast { msg }: Broadcast<M>, ctx: &mut Context<Self>) {
        ctx.send(self.sequencer, Submit(msg));
    }

    fn on_receive(&mut self, hear: Hear<M>, ctx: &mut Context<Self>) {
        match hear {
            Hear::Up(Deliver { from, msg: Submit(msg) }) => {
                if self.batch.is_empty() {
                    ctx.set_timer((), 5 * MILLIS..10 * MILLIS);
                }
                self.batch.push((from, msg));
            }
            Hear::Down(Deliver { msg: Batch(batch), .. }) => {
                batch.into_iter().for_each(|(from, msg)| ctx.deliver(from, msg));
            }
        }
    }

    fn on_timeout(&mut self, (): (), ctx: &mut Context<Self>) {
        ctx.broadcast(Batch(std::mem::take(&mut self.batch)));
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
