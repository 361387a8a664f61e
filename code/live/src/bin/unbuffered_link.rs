//! Shows a FIFO link without a buffer, as a project shows its own nodes. For the tests of the page.

use distsys::layer::*;
use distsys::scenarios::links;
use distsys::service::{Deliver, FifoLink, ReliableLink, SendTo};
use std::process::ExitCode;

/// FIFO link that delivers every message as soon as it arrives, even out of order.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Unbuffered {
    sent: u64,
}

impl Unbuffered {
    pub(crate) fn new() -> Self {
        Unbuffered { sent: 0 }
    }
}

impl Layer for Unbuffered {
    type Implements = FifoLink<String>;
    type Uses = ReliableLink<(String, u64)>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, SendTo { to, msg }: SendTo<String>, ctx: &mut Context<Self>) {
        self.sent += 1;
        ctx.send(to, (msg, self.sent));
    }

    fn on_receive(
        &mut self,
        Deliver { from, msg: (msg, number) }: Deliver<(String, u64)>,
        ctx: &mut Context<Self>,
    ) {
        // A project's code may loop forever, as this does if the variable is set.
        if std::env::var_os("LINK_LOOPS").is_some() {
            eprintln!("process {} loops", std::process::id());
            while std::hint::black_box(true) {}
        }
        println!("message {number} came");
        ctx.deliver(from, msg);
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

fn main() -> ExitCode {
    live::run(|| links::fifo("fifo-link", |_| Unbuffered::new(), links::retransmit))
}
