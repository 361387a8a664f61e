//! Three concurrent edits, for which transformation needs a total order because it lacks TP2.

use distsys::broadcast::{Causal, Direct, Fifo, LamportOrder, NobodyCrashes};
use distsys::draw::annotations::{Annotations, Events};
use distsys::draw::{Style, shared_label};
use distsys::layer::names::{A, B, C};
use distsys::layer::*;
use distsys::lectures::arrivals;
use distsys::link;
use distsys::service::{
    Broadcast, CausalBroadcast, Deliver, Edit, FifoTotalOrderBroadcast, SharedText,
};
use distsys::sim::{Network, Node, Trace, What, World};
use distsys::spec::shared_text;
use distsys::transform::{Operation, ServerOrder, transform};
use std::marker::PhantomData;
use tests::golden;

/// Passes causal broadcast off as total order broadcast.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct AsIfTotal<M>(PhantomData<M>);

impl<M: Value> Layer for AsIfTotal<M> {
    type Implements = FifoTotalOrderBroadcast<M>;
    type Uses = CausalBroadcast<M>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, Broadcast { msg }: Broadcast<M>, ctx: &mut Context<Self>) {
        ctx.broadcast(msg);
    }
    fn on_receive(&mut self, Deliver { from, msg }: Deliver<M>, ctx: &mut Context<Self>) {
        ctx.deliver(from, msg);
    }
    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

/// A broadcast for three nodes that do not crash.
macro_rules! reliable {
    () => {
        NobodyCrashes::new().over(Direct::new(3).over(link::Direct::new()))
    };
}

/// Returns the run of the three edits, and the text that each node shows at its end.
fn play<N: Node + Layer<Implements = SharedText>>(node: N) -> (Trace<N>, [String; 3]) {
    let script = arrivals(&[
        (A, B, 1, Some(10)),
        (C, B, 1, Some(14)),
        (C, A, 1, Some(18)),
        (B, A, 1, Some(22)),
        (B, C, 1, Some(26)),
        (A, C, 1, Some(30)),
    ]);
    let mut world = World::new(0, vec![node; 3]).with_network(Network::calm()).with_script(script);
    world.request_at(MILLIS, A, Edit::Insert { index: 1, value: 'a' });
    world.request_at(2 * MILLIS, B, Edit::Delete { index: 0 });
    world.request_at(3 * MILLIS, C, Edit::Insert { index: 0, value: 'c' });
    world.run().unwrap();
    let trace = world.trace();
    let last_text = |node| {
        let mut records = trace.records.iter().rev().filter(|record| record.node == node);
        records.find_map(|record| match &record.what {
            What::Deliver { indication } => Some(indication.text.clone()),
            _ => None,
        })
    };
    let texts = [A, B, C].map(|node| last_text(node).unwrap());
    (trace, texts)
}

#[test]
fn recorded_over_causal_broadcast_the_texts_diverge() {
    let causal = AsIfTotal(PhantomData).over(Causal::new(3).over(reliable!()));
    let (trace, texts) = play(ServerOrder::holding(3, "x").over(causal));
    assert_eq!(texts, ["ca", "ac", "ca"]);
    assert!(shared_text::convergence(&trace).is_err());
    let caption = "A and B start with \"x\", and apply the same three edits in different orders. B deletes x \
                   first, so the insertions tie, and it puts a before c.";
    let style = Style { label: shared_label, width: 34, ..Style::default() };
    let trace = trace.text();
    let run = Events::of(&trace);
    let shown_at_c = run.at(C).deliveries();
    let annotations = Annotations::new()
        .omit(&run.on_link(A, C))
        .omit(&run.on_link(B, C))
        .omit(&shown_at_c.without(&shown_at_c.nth(0)))
        .wrong(&run.at(B).deliveries().last());
    golden::check_figure("transformation-three-edits", caption, &trace, &style, &annotations);
}

#[test]
fn over_total_order_broadcast_they_converge() {
    let total = LamportOrder::new(3).over(Fifo::new(3).over(reliable!()));
    let (_, [a, b, c]) = play(ServerOrder::holding(3, "x").over(total));
    assert!(a.len() == 2 && a == b && b == c, "{a} {b} {c}");
}

#[test]
fn recorded_the_three_edits_violate_tp2() {
    let [a, delete, c] =
        [Operation::Insert(1, 'a', A), Operation::Delete(0), Operation::Insert(0, 'c', C)];
    let past = |first, second| transform(transform(a, first), transform(second, first));
    assert_ne!(past(delete, c), past(c, delete));
}
