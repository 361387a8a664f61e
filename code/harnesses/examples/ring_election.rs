// An election on a ring (Chang and Roberts, 1979): the greatest name travels all the way round.

use distsys::harness::{Events, Harness, Interface, Setup, ideal};
use distsys::layer::*;
use distsys::service::{Deliver, ReliableLink};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Stand;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Elected;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Ring {
    next: NodeId,
}

impl Layer for Ring {
    type Implements = Interface<Stand, Elected>;
    type Uses = ReliableLink<NodeId>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, Stand: Stand, ctx: &mut Context<Self>) {
        ctx.send(self.next, ctx.me);
    }

    fn on_receive(&mut self, Deliver { msg: name, .. }: Deliver<NodeId>, ctx: &mut Context<Self>) {
        if name == ctx.me {
            ctx.indicate(Elected);
        } else if name > ctx.me {
            ctx.send(self.next, name);
        }
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

fn at_most_one_leader(events: &Events<Stand, Elected>) -> Result<(), String> {
    match Vec::from_iter(events.indications())[..] {
        [(first, _), (second, _), ..] => Err(format!("both {first} and {second} are elected")),
        _ => Ok(()),
    }
}

fn some_leader(events: &Events<Stand, Elected>) -> Result<(), String> {
    if events.indications().count() == 0 { Err("no node is elected".into()) } else { Ok(()) }
}

// ANCHOR: main
fn main() {
    Harness::new("Election on a ring")
        .safety("at most one node is elected", at_most_one_leader)
        .liveness("a node is elected", some_leader)
        .runs(20, "all of three nodes stand for election", |seed| {
            let nodes = (1..=3).map(|next| Ring { next: NodeId(next % 3) }).collect();
            let requests = NodeId::all(3).map(|node| (MILLIS, node, Stand)).collect();
            Setup::over(ideal::reliable_link(), seed, nodes).with_requests(requests)
        })
        .check();
}
// ANCHOR_END: main
