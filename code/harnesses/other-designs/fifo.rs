// Stop-and-wait: no numbers, one message in flight per receiver.
use distsys::layer::*;
use distsys::service::{Deliver, FifoLink, ReliableLink, SendTo};
use std::collections::VecDeque;
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Packet<M> {
    Data(M),
    Ack,
}
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Fifo<M> {
    q: PerNode<VecDeque<M>>,
}
impl<M: Clone> Fifo<M> {
    pub fn new(n: u32) -> Self {
        Fifo { q: PerNode::new(n, VecDeque::new()) }
    }
}
impl<M: Value> Layer for Fifo<M> {
    type Implements = FifoLink<M>;
    type Uses = ReliableLink<Packet<M>>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);
    fn on_request(&mut self, SendTo { to, msg }: SendTo<M>, ctx: &mut Context<Self>) {
        if self.q[to].is_empty() {
            ctx.send(to, Packet::Data(msg.clone()));
        }
        self.q[to].push_back(msg);
    }
    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Packet<M>>, ctx: &mut Context<Self>) {
        match msg {
            Packet::Data(m) => {
                ctx.deliver(from, m);
                ctx.send(from, Packet::Ack);
            }
            Packet::Ack => {
                self.q[from].pop_front();
                if let Some(m) = self.q[from].front() {
                    ctx.send(from, Packet::Data(m.clone()));
                }
            }
        }
    }
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
