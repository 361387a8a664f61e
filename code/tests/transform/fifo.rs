//! A total order is not enough for transformation: it must also keep each user's edits in order.

use distsys::broadcast::{Fifo, LamportOrder};
use distsys::layer::names::{A, B};
use distsys::layer::*;
use distsys::service::{Broadcast, Deliver, Edit, FifoTotalOrderBroadcast};
use distsys::sim::{Network, World};
use distsys::transform::ServerOrder;
use model_checks::unfailing;

/// Total order broadcast that holds back a node's first message until it has two, and may swap them.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Pairs<M> {
    swaps: bool,
    held: Option<M>,
}

impl<M: Value> Layer for Pairs<M> {
    type Implements = FifoTotalOrderBroadcast<M>;
    type Uses = FifoTotalOrderBroadcast<M>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, Broadcast { msg }: Broadcast<M>, ctx: &mut Context<Self>) {
        let Some(first) = self.held.take() else {
            self.held = Some(msg);
            return;
        };
        for msg in if self.swaps { [msg, first] } else { [first, msg] } {
            ctx.broadcast(msg);
        }
    }
    fn on_receive(&mut self, Deliver { from, msg }: Deliver<M>, ctx: &mut Context<Self>) {
        ctx.deliver(from, msg);
    }
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

#[test]
fn recorded_the_texts_diverge_if_the_total_order_swaps_a_user_s_edits() {
    for (swaps, expected) in [(false, ["ab", "ab"]), (true, ["ab", "a"])] {
        let total = LamportOrder::new(2).over(Fifo::new(2).over(unfailing(2)));
        let node = ServerOrder::new(2).over(Pairs { swaps, held: None }.over(total));
        let mut world = World::new(0, vec![node; 2]).with_network(Network::calm());
        world.request_at(MILLIS, A, Edit::Insert { index: 0, value: 'a' });
        world.request_at(2 * MILLIS, A, Edit::Insert { index: 1, value: 'b' });
        world.run().unwrap();
        assert_eq!([A, B].map(|node| world.node(node).unwrap().upper.text()), expected);
    }
}
