//! Everything that a project of `cargo book new` needs to run its nodes as processes.

use super::key_value::KeyValue;
use algorithms::broadcast::causal::Deps;
use algorithms::broadcast::{Causal, Eager, Named};
use algorithms::link::Retransmit;
use algorithms::replication::ReplicatedObject;
use contract::service::{AtLeast, OpId, TotalOrderBroadcast};
use contract::stack::Stack;
use histories::history::objects::MapCall;

pub use super::algorithms::{Algorithm, operations, shared_map, store, transactions};
pub use algorithms::replication::LastWriterWins;
pub use contract::layer::{Layer, MILLIS, NodeId, SECONDS, Value};
pub use histories::formats::Datum;
pub use std::process::ExitCode;

/// Runs these algorithms as `cargo book cluster` does. For the `main` of a program.
pub fn run(algorithms: &[Algorithm]) -> ExitCode {
    shell::end_when_output_closes();
    match super::command(algorithms, std::env::args_os()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(super::Failure { status, message }) => {
            // The log of a node may be on a full disk.
            crate::log::say(format_args!("error: {message}"));
            ExitCode::from(status)
        }
    }
}

/// Builds a map that is replicated by this broadcast.
pub fn map_on<B: Layer>(broadcast: B) -> Stack<ReplicatedObject<KeyValue>, B>
where
    B::Implements: AtLeast<TotalOrderBroadcast<Option<(OpId, MapCall<Datum, Datum>)>>>,
{
    ReplicatedObject::new().over(broadcast)
}

/// Layers that implement reliable broadcast on a real network.
pub type Reliable<M> = Stack<Eager<M>, Retransmit<Named<M>>>;

/// Builds reliable broadcast for a real network, which loses few packets but is slow on a busy
/// machine. It therefore waits longer before it retransmits.
pub fn reliable<M: Value>(nodes: u32) -> Reliable<M> {
    Eager::new(nodes).over(Retransmit::new(nodes).with_pause(SECONDS / 2))
}

/// Builds causal broadcast for a real network.
pub fn causal<M: Value>(nodes: u32) -> Stack<Causal<M>, Reliable<(M, Deps)>> {
    Causal::new(nodes).over(reliable(nodes))
}
