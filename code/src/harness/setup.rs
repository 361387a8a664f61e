//! One run of a harness: its nodes, requests and faults.

use crate::ideal::{Ideal, Order, Promises};
use contract::layer::{Layer, Links, NodeId, RequestOf, SECONDS, Time};
use contract::service::AtLeast;
use contract::stack::Stack;
use search::Generator;
use simulator::{Allowed, Delay, Fault, FaultMenu, Network, Node, Trace, World};

/// The requests of a run, each with its time and its node.
pub type Workload<R> = Vec<(Time, NodeId, R)>;

/// Draws the faults before the next event. Returns the time at which they are over, once that is known.
pub(crate) type DrawFaults<N> = Box<dyn FnMut(&mut World<N>) -> Option<Time>>;
type StartGenerator<N> = fn(&mut Setup<N>) -> DrawFaults<N>;

/// A run before its first event.
#[must_use]
pub struct Setup<N: Node> {
    /// The simulator, for anything that the methods here do not set, such as a script.
    pub world: World<N>,
    seed: u64,
    /// The time of the last request or fault.
    pub(crate) planned: Time,
    /// How long the run goes on after that.
    settling: Time,
    /// Whether an ideal service relies on the network to lose and duplicate nothing.
    is_reliable: bool,
    /// The faults that the model of the nodes and their ideal service allow.
    pub(crate) allowed: Allowed,
    /// Starts the generator. Only programs that ask for it have to compile it.
    pub(crate) generator: Option<StartGenerator<N>>,
    /// Returns the state of the algorithm in a node.
    pub(crate) describe: fn(&N) -> String,
}

impl<U: Layer<Uses: Promises>, S> Setup<Stack<U, Ideal<S>>>
where
    Ideal<S>: Layer<Implements: AtLeast<U::Uses>>,
    Stack<U, Ideal<S>>: Node,
{
    /// Creates a run in which each of the `layers` is a node on top of an ideal service. If the layers ask for a weaker
    /// service in `Uses`, they get only the order that this one promises.
    pub fn over(service: Ideal<S>, seed: u64, layers: Vec<U>) -> Self {
        let (below, mut nodes) = (service.among(layers.len() as u32), Vec::new());
        for layer in layers {
            nodes.push(layer.over(below));
        }
        let setup = Setup::described(seed, nodes, |node| format!("{:?}", node.upper));
        let mut setup = setup.with_order(U::Uses::ORDER);
        setup.allowed.crashes_within_events = U::Uses::MAY_BE_PARTIAL;
        setup
    }
}

impl<N: Node> Setup<N> {
    /// Creates a run of nodes on a network that delivers each packet once, after 1 to 20 ms.
    pub fn new(seed: u64, nodes: Vec<N>) -> Self {
        Setup::described(seed, nodes, |node| format!("{node:?}"))
    }

    /// Like [`Setup::new`], but a report shows of each node only what `describe` returns.
    pub fn described(seed: u64, nodes: Vec<N>, describe: fn(&N) -> String) -> Self {
        let world = World::new(seed, nodes);
        Setup {
            world,
            seed,
            planned: 0,
            settling: 2 * SECONDS,
            is_reliable: false,
            allowed: Allowed::by(N::MODEL),
            generator: None,
            describe,
        }
    }

    /// Chooses delays that make packets arrive in this order, for nodes with [ideal](crate::ideal) services in them.
    pub fn with_order(mut self, order: Order) -> Self {
        let nodes = self.trace().nodes;
        for link in 0..nodes * nodes {
            let (from, to) = (NodeId(link / nodes), NodeId(link % nodes));
            if let Some(delay) = order.delay(self.seed, from, to) {
                let network = Network { delay: Delay::Fixed(delay), ..Network::reliable() };
                self.world.links_apart.insert((from, to), network);
            }
        }
        self.is_reliable = true;
        self.allowed.delays = matches!(order, Order::Any);
        self.allowed.crashes_within_events = false;
        self
    }

    /// Makes every node receive its own messages at once, as the course's causal broadcast delivers them.
    pub fn with_own_messages_at_once(mut self) -> Self {
        let instant = Network { delay: Delay::Fixed(0), ..Network::reliable() };
        for node in NodeId::all(self.trace().nodes) {
            self.world.links_apart.insert((node, node), instant);
        }
        (self.allowed.delays, self.allowed.pauses) = (false, false);
        self
    }

    /// Adds requests.
    pub fn with_requests(mut self, requests: Workload<RequestOf<N>>) -> Self {
        for (at, node, request) in requests {
            self.planned = self.planned.max(at);
            self.world.request_at(at, node, request);
        }
        self
    }

    /// Adds the requests that a workload of [`scenarios::drawn`] has for this seed and this number of nodes.
    pub fn with_drawn(mut self, workload: fn(u32, u64) -> Workload<RequestOf<N>>) -> Self {
        self.allowed.widens_gaps_from = Some(scenarios::drawn::SHORTEST_GAP);
        let requests = workload(self.trace().nodes, self.seed);
        self.with_requests(requests)
    }

    /// Lets the fault generator draw the network, and whatever faults the model of the nodes allows.
    pub fn with_any_faults(mut self) -> Self {
        // Delays keep their order if all of them grow by the same factor.
        let factor = [1, 1, 1, 8, 64, 1, 512][self.seed as usize % 7];
        for network in self.world.links_apart.values_mut() {
            if let Delay::Fixed(delay) = &mut network.delay {
                *delay *= factor;
            }
        }
        self.generator = Some(|setup| {
            let mut generator =
                Generator::new(setup.allowed.for_seed(setup.seed), setup.seed, &mut setup.world);
            Box::new(
                move |world| {
                    if generator.prepare(world) { None } else { Some(generator.finish(world)) }
                },
            )
        });
        self
    }

    /// Adapts the faults of [`Setup::with_any_faults`], for assumptions that a model cannot express.
    pub fn allowing(mut self, allows: impl FnOnce(&mut Allowed)) -> Self {
        allows(&mut self.allowed);
        self
    }

    /// Sets the network. The links of an ideal service that promises an order keep their delays.
    ///
    /// # Panics
    ///
    /// If it would lose or duplicate the packets of an ideal service.
    #[track_caller]
    pub fn with_network(mut self, network: Network) -> Self {
        assert!(
            !self.is_reliable || network.model() == Links::Reliable,
            "an ideal service needs a network that neither loses nor duplicates packets"
        );
        self.world.network = network;
        self
    }

    /// Adds faults, each with its time.
    ///
    /// # Panics
    ///
    /// If one of them would cut the links of an ideal service.
    #[track_caller]
    pub fn with_faults(mut self, faults: Vec<(Time, Fault)>) -> Self {
        for (at, fault) in faults {
            assert!(
                !self.is_reliable || !matches!(fault, Fault::Cut(..)),
                "the links of an ideal service cannot be cut: pause a node instead"
            );
            self.planned = self.planned.max(at);
            self.world.fault_at(at, fault);
        }
        self
    }

    /// Sets the network and the timing of a menu, and adds the faults that the seed draws from it.
    #[track_caller]
    pub fn with_menu(mut self, menu: &FaultMenu) -> Self {
        let faults = menu.plan(self.seed, self.trace().nodes);
        (self.world.forging, self.world.synchrony) = (menu.forging, menu.synchrony);
        self.planned = self.planned.max(menu.until);
        self.with_network(menu.network).with_faults(faults)
    }

    /// Sets how long the run goes on after its last request or fault, which is 2 s otherwise.
    pub fn with_settling(mut self, time: Time) -> Self {
        self.settling = time;
        self
    }

    pub(crate) fn trace(&self) -> &Trace<N> {
        self.world.trace.as_ref().expect("a harness needs the trace of its runs")
    }

    /// Returns the time at which the run ends, unless a guarantee needs longer.
    pub(crate) fn end(&self) -> Time {
        self.planned + self.settling
    }
}
