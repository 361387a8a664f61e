//! The model answer of problem 2 over a fixed leader, for the picture on its page. Raft's packets would fill that picture.

// The tests are those of `p2_auction`, and should not run twice.
#![cfg(not(test))]

#[allow(dead_code, reason = "it has a `main` of its own")]
#[path = "p2_auction.rs"]
mod auction;

use auction::{Command, Server, with_guarantees, workload};
use notebook::prelude::*;

/// A command, with the server that has broadcast it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Via(NodeId, Command);

/// Total order broadcast with A as a fixed leader. It tolerates no crash.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct ThroughA(u32);

impl Layer for ThroughA {
    type Implements = TotalOrderBroadcast<Command>;
    type Uses = FifoLink<Via>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, Broadcast { msg }: Broadcast<Command>, ctx: &mut Context<Self>) {
        if ctx.me == names::A {
            self.on_receive(Deliver { from: ctx.me, msg: Via(ctx.me, msg) }, ctx);
        } else {
            ctx.send(names::A, Via(ctx.me, msg));
        }
    }

    fn on_receive(&mut self, received: Deliver<Via>, ctx: &mut Context<Self>) {
        if ctx.me == names::A {
            for follower in NodeId::all(self.0).skip(1) {
                ctx.send(follower, received.msg.clone());
            }
        }
        let Via(sender, command) = received.msg;
        ctx.deliver(sender, command);
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

fn main() -> ExitCode {
    let server = |n| Server::default().over(ThroughA(n).over(fifo_links(n)));
    with_guarantees(Algorithm::new("The auction, with A as a fixed leader", server, workload))
        .main()
}
