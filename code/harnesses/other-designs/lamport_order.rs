// Design: each logical time is a round, which every node fills with a message or a skip.

use distsys::layer::*;
use distsys::service::*;
use std::collections::VecDeque;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct LamportOrder<M> {
    n: u32,
    time: u64,
    turn: NodeId,
    queues: PerNode<VecDeque<Option<M>>>,
}

impl<M: Value> LamportOrder<M> {
    pub fn new(n: u32) -> Self {
        LamportOrder { n, time: 0, turn: NodeId(0), queues: PerNode::new(n, VecDeque::new()) }
    }

    fn tick(&mut self, slot: Option<M>, ctx: &mut Context<Self>) {
        self.time += 1;
        ctx.broadcast((self.time, slot));
    }
}

impl<M: Value> Layer for LamportOrder<M> {
    type Implements = FifoTotalOrderBroadcast<M>;
    type Uses = FifoBroadcast<(u64, Option<M>)>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, Broadcast { msg }: Broadcast<M>, ctx: &mut Context<Self>) {
        self.tick(Some(msg), ctx);
    }

    fn on_receive(&mut self, packet: Deliver<(u64, Option<M>)>, ctx: &mut Context<Self>) {
        let Deliver { from, msg: (time, slot) } = packet;
        self.queues[from].push_back(slot);
        while self.time < time {
            self.tick(None, ctx);
        }
        while let Some(slot) = self.queues[self.turn].pop_front() {
            if let Some(msg) = slot {
                ctx.deliver(self.turn, msg);
            }
            self.turn = NodeId((self.turn.0 + 1) % self.n);
        }
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
