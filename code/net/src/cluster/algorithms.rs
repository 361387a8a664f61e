//! The algorithms that can run as a cluster. To run your own, add a line to [`algorithms()`].

use super::commands::Commands;
use super::key_value::KeyValue;
use super::object::ObjectProtocol;
use super::project::{causal, map_on, reliable};
use super::shared_map::CopyProtocol;
use super::two_phase::TransactionProtocol;
use crate::recorded::Recorded;
use crate::replay::{Replay, replay};
use crate::server::{ClientProtocol, Options, run};
use crate::wire::{Real, Wire};
use algorithms::commit::TwoPhaseCommit;
use algorithms::crdt::{MultiValueMap, OperationMap};
use algorithms::raft::{self, Raft};
use algorithms::replication::{AntiEntropy, ExactlyOnce, LastWriterWins};
use contract::layer::*;
use contract::service::{AtomicCommit, Invoke, Operations, Return, SharedMap};
use histories::formats::Datum;
use std::path::Path;

/// Function that runs a node until it cannot go on, and returns the reason.
pub type RunNode = dyn Fn(&Options) -> Result<Never, String>;
/// Function that repeats in the simulator the run that was recorded in a folder.
pub type Repeat = dyn Fn(&Path) -> Result<Replay, String>;

/// An algorithm that can be run as a cluster.
pub struct Algorithm {
    /// Name on the command line.
    pub name: &'static str,
    /// Description in a few words.
    pub about: &'static str,
    /// The operations that its prompt takes.
    pub commands: Commands,
    /// Runs one of its nodes.
    pub node: Box<RunNode>,
    /// Repeats in the simulator the run that its nodes recorded in a folder.
    pub replay: Box<Repeat>,
    /// Decodes one of its packets. Through this, the test of the packets follows any change of the list below.
    #[cfg(test)]
    pub(crate) packet_as_text: fn(&[u8]) -> Result<String, String>,
}

/// Returns all algorithms. Each line has the name, the description and a function that builds
/// a node, given the number of nodes.
pub fn algorithms() -> Vec<Algorithm> {
    vec![
        operations("raft", "a map that survives crashes, replicated by Raft", raft),
        operations("raft-once", "the same map, whose clients may retry", |nodes| {
            ExactlyOnce::<KeyValue>::new().over(Raft::new(nodes).with(raft_options()))
        }),
        transactions(
            "two-phase-commit",
            "transactions over several nodes; A is the coordinator",
            |_| TwoPhaseCommit::new(NodeId(0), 500 * MILLIS),
            |node, key| node.data().get(&key).copied(),
        ),
        store("store", "an eventually consistent map that survives crashes", |nodes| {
            AntiEntropy::<Datum, LastWriterWins<Datum>>::new(NodeId::all(nodes), SECONDS)
        }),
        shared_map("crdt-map", "a map CRDT: the last writer wins", |nodes| {
            OperationMap::<Datum, Datum>::new().over(reliable(nodes))
        }),
        shared_map("crdt-values", "a map CRDT that keeps concurrent values", |nodes| {
            MultiValueMap::<Datum, Datum>::new().over(causal(nodes))
        }),
    ]
}

/// Builds a node of a map on Raft, with the extensions that real systems use.
pub fn raft(nodes: u32) -> impl Real<Implements = Operations<KeyValue>> {
    map_on(Raft::new(nodes).with(raft_options()))
}

fn raft_options<M>() -> raft::Options<Option<M>> {
    // A new leader broadcasts an empty message of its own, which also commits the entries of
    // earlier terms.
    raft::Options { no_op: Some(None), ..raft::Options::all() }
}

/// Describes an algorithm whose clients ask for operations on an object: a map, or any other state machine.
pub fn operations<
    N: Real<Implements: Service<Request = Invoke<impl Value + Wire>, Indication = Return<impl Value>>>,
>(
    name: &'static str,
    about: &'static str,
    build: fn(u32) -> N,
) -> Algorithm {
    let protocol = ObjectProtocol::default();
    let commands = protocol.commands();
    Algorithm { commands, ..algorithm(name, about, build, move |_, _| protocol.clone()) }
}

/// Describes an algorithm whose clients ask for transactions. `read` returns the value that a node
/// has committed under a key.
pub fn transactions<N: Real<Implements = AtomicCommit>>(
    name: &'static str,
    about: &'static str,
    build: fn(u32) -> N,
    read: fn(&N, char) -> Option<u64>,
) -> Algorithm {
    let desk = move |me, nodes| TransactionProtocol::new(me, nodes, read);
    Algorithm { commands: Commands::Transactions, ..algorithm(name, about, build, desk) }
}

/// Describes an algorithm whose nodes answer clients from their own copy of a map.
pub fn shared_map<N: Real<Implements = SharedMap<Datum, Datum>>>(
    name: &'static str,
    about: &'static str,
    build: fn(u32) -> N,
) -> Algorithm {
    algorithm(name, about, build, |_, _| CopyProtocol::<Datum>::default())
}

/// Describes an algorithm whose nodes answer clients from their own copy of a map in which keys can
/// be removed.
pub fn store<N: Real<Implements = SharedMap<Datum, Option<Datum>>>>(
    name: &'static str,
    about: &'static str,
    build: fn(u32) -> N,
) -> Algorithm {
    algorithm(name, about, build, |_, _| CopyProtocol::<Option<Datum>>::default())
}

/// Describes an algorithm. `build` creates a node, given the number of nodes; `desk` creates the
/// protocol between a node and its clients.
pub fn algorithm<N: Real, D: ClientProtocol<N> + 'static>(
    name: &'static str,
    about: &'static str,
    build: fn(u32) -> N,
    desk: impl Fn(NodeId, u32) -> D + 'static,
) -> Algorithm {
    let node = move |options: &Options| {
        let nodes = options.addresses.len() as u32;
        run(name, build(nodes), desk(options.me, nodes), options)
    };
    let replay = move |folder: &Path| {
        let run = Recorded::<N>::read(folder)?;
        replay(&run, &build(run.trace.nodes))
    };
    Algorithm {
        name,
        about,
        commands: Commands::Map,
        node: Box::new(node),
        replay: Box::new(replay),
        #[cfg(test)]
        packet_as_text: crate::packet_tests::as_text::<(u64, N::Packet)>,
    }
}
