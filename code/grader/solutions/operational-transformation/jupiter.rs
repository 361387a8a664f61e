//! Jupiter after Nichols et al.: each client keeps in step with a server by two-way transformation.
//! The server is deterministic, so every node runs a copy of it, fed by the total order broadcast.

use distsys::layer::*;
use distsys::service::{Deliver, Edit, FifoTotalOrderBroadcast, SharedText, Shows};
use distsys::transform::{Operation, transform};
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;

/// An edit as its author made it, knowing the server's revisions up to `base`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Submission {
    base: u64,
    op: Operation,
}

/// Transforms two concurrent edits past each other: `queued` in place, `incoming` as the result.
fn cross(incoming: Operation, queued: &mut Operation) -> Operation {
    let before = *queued;
    *queued = transform(before, incoming);
    transform(incoming, before)
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Server {
    revision: u64,
    /// For each client, the revisions by others that it is not known to have seen.
    outgoing: PerNode<VecDeque<(u64, Operation)>>,
}

impl Server {
    /// Makes the submission the next revision, and returns it as an edit of the previous one.
    fn accept(&mut self, author: NodeId, Submission { base, op }: Submission) -> Operation {
        let missed = &mut self.outgoing[author];
        missed.retain(|&(revision, _)| revision > base);
        let op = missed.iter_mut().fold(op, |op, (_, queued)| cross(op, queued));
        self.revision += 1;
        for client in self.outgoing.nodes().filter(|&client| client != author) {
            self.outgoing[client].push_back((self.revision, op));
        }
        op
    }
}

/// A client with its copy of the server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ServerOrder {
    server: Server,
    document: Vec<char>,
    /// The local edits that lead from the server's latest revision to the document.
    unconfirmed: VecDeque<Operation>,
}

impl ServerOrder {
    /// Makes an empty document that `n` nodes share.
    pub fn new(n: u32) -> Self {
        let server = Server { revision: 0, outgoing: PerNode::new(n, VecDeque::new()) };
        ServerOrder { server, document: Vec::new(), unconfirmed: VecDeque::new() }
    }

    /// An edit outside the document must not be sent: elsewhere it might hit something.
    fn validate(&self, edit: Edit, author: NodeId) -> Option<Operation> {
        let length = self.document.len() as u64;
        match edit {
            Edit::Insert { index, value } => {
                (index <= length).then_some(Operation::Insert(index as usize, value, author))
            }
            Edit::Delete { index } => (index < length).then_some(Operation::Delete(index as usize)),
        }
    }

    /// Applies another client's revision on top of the unconfirmed edits.
    fn merge(&mut self, mut op: Operation) {
        for local in &mut self.unconfirmed {
            op = cross(op, local);
        }
        op.apply(&mut self.document);
    }

    fn render(&self, ctx: &mut Context<Self>) {
        ctx.indicate(Shows { text: self.document.iter().collect() });
    }
}

impl Layer for ServerOrder {
    type Implements = SharedText;
    type Uses = FifoTotalOrderBroadcast<Submission>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, edit: Edit, ctx: &mut Context<Self>) {
        let Some(op) = self.validate(edit, ctx.me) else { return self.render(ctx) };
        op.apply(&mut self.document);
        self.unconfirmed.push_back(op);
        self.render(ctx);
        ctx.broadcast(Submission { base: self.server.revision, op });
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Submission>, ctx: &mut Context<Self>) {
        let op = self.server.accept(from, msg);
        if from == ctx.me {
            self.unconfirmed.pop_front();
        } else {
            self.merge(op);
            self.render(ctx);
        }
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
