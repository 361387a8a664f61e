//! A world that knows only the service of its nodes, so that the simulator is compiled once for all
//! node types.

use crate::erased::{AnyValue, Erased, ServiceTerms};
use crate::{Network, Node, Script, Trace, World};
use contract::layer::{Layer, NodeId, Service, Time};
use std::marker::PhantomData;
use std::ops::{Deref, DerefMut};

/// Trace of nodes of which only the service `S` is known.
pub type TraceOf<S> = Trace<ServiceTerms<S>>;

/// A world of nodes of which only the service `S` is known.
///
/// Requests and indications have the types of the service. A run is the same as in the [`World`] of
/// the original nodes, and all other methods of `World` are available.
pub struct WorldOf<S> {
    world: World<Erased>,
    service: PhantomData<fn(S)>,
}

impl<S: Service> WorldOf<S> {
    /// Creates a world of these nodes, like [`World::new`].
    pub fn new<N: Node + Layer<Implements = S>>(seed: u64, nodes: Vec<N>) -> Self {
        let nodes = nodes.into_iter().map(Erased::new).collect();
        World::new(seed, nodes).into()
    }
    /// Sets the network.
    pub fn with_network(self, network: Network) -> Self {
        self.world.with_network(network).into()
    }
    /// Sets the script.
    ///
    /// # Panics
    ///
    /// If a fault in the script names a node that does not exist.
    pub fn with_script(self, script: Script) -> Self {
        self.world.with_script(script).into()
    }
    /// Schedules a request of the application at `node`. Returns the number of the request.
    pub fn request_at(&mut self, at: Time, node: NodeId, request: S::Request) -> u32 {
        self.world.request_at(at, node, AnyValue::new(request))
    }
    /// Sends a request of the application at `node` now. Returns the number of the request.
    pub fn request(&mut self, node: NodeId, request: S::Request) -> u32 {
        self.world.request(node, AnyValue::new(request))
    }
    /// Returns the trace so far.
    pub fn trace(&self) -> TraceOf<S> {
        self.world.trace().of_service()
    }
}

impl<S> From<World<Erased>> for WorldOf<S> {
    fn from(world: World<Erased>) -> Self {
        WorldOf { world, service: PhantomData }
    }
}

impl<S> Deref for WorldOf<S> {
    type Target = World<Erased>;
    fn deref(&self) -> &World<Erased> {
        &self.world
    }
}

impl<S> DerefMut for WorldOf<S> {
    fn deref_mut(&mut self) -> &mut World<Erased> {
        &mut self.world
    }
}
