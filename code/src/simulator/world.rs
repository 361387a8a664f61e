//! A simulated world: nodes, the network between them, and pending events.

use crate::Node;
use crate::adversary::Adversary;
use crate::agenda::Agenda;
use crate::clock::LocalClock;
pub use crate::error::RunError;
use crate::event::{EventId, PacketId};
use crate::fault::Fault;
use crate::forge::{Forging, Mutator};
use crate::host::Host;
use crate::menu::FaultMenu;
use crate::network::Network;
use crate::pending::{CrashPoint, Decided, Pending};
use crate::script::Script;
use crate::step::Event;
use crate::synchrony::Synchrony;
use crate::trace::{Loss, Record, Trace, What};
use contract::layer::*;
use contract::service::Deliver;
use std::collections::{BTreeMap, VecDeque};

/// A run in progress.
#[derive(Clone, Debug)]
pub struct World<N: Node> {
    /// The network, for packets that the script does not mention.
    pub network: Network,
    /// Links with different behaviour.
    pub links_apart: BTreeMap<(NodeId, NodeId), Network>,
    /// Rates of forgery on the links, for packets that the script does not mention.
    pub forging: Forging,
    /// Function that changes packets. Without it, no packet is changed.
    pub mutator: Option<Mutator<N::Packet>>,
    /// Timing model, which limits the delay of packets.
    pub synchrony: Synchrony,
    /// Decisions about this run.
    pub script: Script,
    /// Whether all stores of an event form one step, even those that follow a send. This is so for
    /// real processes and in runs of version 1.
    pub stores_at_once: bool,
    /// Nodes whose timers the script can make longer than they ask for.
    pub late_timers: Vec<NodeId>,
    /// Whether the nodes always read their clocks as at time 0, as under a model checker without ticks.
    pub clocks_stand_still: bool,
    pub(crate) hosts: Vec<Host<N>>,
    #[doc(hidden)]
    pub agenda: Agenda<Pending<N>>,
    /// The trace so far; `None` if none is recorded.
    pub trace: Option<Trace<N>>,
    pub(crate) seed: u64,
    #[doc(hidden)]
    pub now: Time,
    pub(crate) links: Vec<Link>,
    requests: u32,
    faults: u32,
    /// The faults that `with_menu` has scheduled.
    from_menu: Vec<(Time, Fault)>,
    pub(crate) delivered: u64,
    /// Number of the next operation of each client.
    pub(crate) clients: BTreeMap<u32, u64>,
    #[doc(hidden)]
    pub endless: Option<NodeId>,
    /// Number of the next manual copy of each packet.
    pub(crate) copies: BTreeMap<PacketId, u32>,
    pub(crate) adversary: Option<Box<dyn Adversary<N::Packet>>>,
    pub(crate) effects: VecDeque<Effect<N>>,
    /// Changes that are being written to stable storage. Empty between effects; kept to reuse the
    /// memory.
    pub(crate) batch: Vec<Change<N>>,
}

/// A directed link.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Link {
    /// Number of packets sent.
    pub(crate) sent: u64,
    /// Number of cuts in force.
    pub(crate) cuts: u32,
}

impl<N: Node> World<N> {
    /// Creates a world of these nodes on a reliable network. Each node starts at time 0.
    ///
    /// # Panics
    ///
    /// If a node says that it was built for another number of nodes.
    #[track_caller]
    pub fn new(seed: u64, nodes: Vec<N>) -> Self {
        let n = nodes.len() as u32;
        let mut agenda = Agenda::new();
        for node in NodeId::all(n) {
            assert!(
                nodes[node.0 as usize].fits_among(n),
                "this world has {n} nodes, but a layer of node {node} was built for another number"
            );
            agenda.enter(0, Pending::Start(node));
        }
        World {
            network: Network::reliable(),
            links_apart: BTreeMap::new(),
            forging: Forging::default(),
            mutator: None,
            synchrony: Synchrony::default(),
            script: Script::default(),
            stores_at_once: false,
            late_timers: Vec::new(),
            clocks_stand_still: false,
            hosts: nodes.into_iter().map(Host::new).collect(),
            agenda,
            trace: Some(Trace::new(n)),
            seed,
            now: 0,
            links: vec![Link::default(); (n * n) as usize],
            requests: 0,
            faults: 0,
            from_menu: Vec::new(),
            delivered: 0,
            clients: BTreeMap::new(),
            endless: None,
            copies: BTreeMap::new(),
            adversary: None,
            effects: VecDeque::new(),
            batch: Vec::new(),
        }
    }
    /// Disables the trace, for speed.
    pub fn untraced(mut self) -> Self {
        self.trace = None;
        self
    }
    /// Sets the network.
    pub fn with_network(self, network: Network) -> Self {
        World { network, ..self }
    }
    /// Sets the script. Its absent nodes are down for the whole run. If the script is calm, so is
    /// the network.
    ///
    /// # Panics
    ///
    /// If a fault in the script names a node that does not exist.
    pub fn with_script(mut self, script: Script) -> Self {
        while script.decides_faults()
            && let Some((_, drawn)) = self.from_menu.pop()
        {
            self.agenda.take(|it| matches!(it, Pending::Fault { fault, .. } if **fault == drawn));
            self.faults -= 1;
        }
        for node in self.nodes().filter(|node| script.absent.contains(node)) {
            self.hosts[node.0 as usize].absent = true;
            self.crash(node, What::CRASH, None);
        }
        for (at, fault) in script.faults.iter().flatten() {
            self.fault_at(*at, fault.clone());
        }
        let network = if script.calm { Network::calm() } else { self.network };
        World { network, script, ..self }
    }
    /// Sets the network, the forging and the timing model of this menu, and schedules the faults that the seed draws
    /// from it. A script that is calm or lists its own faults replaces these.
    pub fn with_menu(self, menu: &FaultMenu) -> Self {
        let mut world = self.with_network_of(menu);
        if !world.script.decides_faults() {
            let plan = menu.plan(world.seed, world.hosts.len() as u32);
            for (at, fault) in &plan {
                world.fault_at(*at, fault.clone());
            }
            world.from_menu = plan;
        }
        world
    }

    /// Sets the network, the forging and the timing model of this menu. The caller schedules its
    /// [other faults](FaultMenu::plan).
    pub fn with_network_of(self, menu: &FaultMenu) -> Self {
        let FaultMenu { network, forging, synchrony, .. } = *menu;
        World { network, forging, synchrony, ..self }
    }
    /// Adds an adversary that sees every packet.
    pub fn with_adversary(self, adversary: impl Adversary<N::Packet> + 'static) -> Self {
        World { adversary: Some(Box::new(adversary)), ..self }
    }
    /// Sets the clock of a node. Only allowed before the run.
    pub fn set_clock(&mut self, node: NodeId, clock: LocalClock) {
        self.hosts[node.0 as usize].clock = clock;
    }

    /// Schedules a request of the application at `node`. Returns the number of the request.
    ///
    /// # Panics
    ///
    /// If the node does not exist.
    pub fn request_at(&mut self, at: Time, node: NodeId, request: RequestOf<N>) -> u32 {
        let n = self.hosts.len();
        assert!((node.0 as usize) < n, "a request is for {node}, but this world has {n} nodes");
        let ordinal = self.requests;
        self.requests += 1;
        if !self.script.without.contains(&ordinal) {
            let at = self.script.timers.get(&EventId::Request(ordinal)).map_or(at, |at| *at);
            self.agenda.enter(at.max(self.now), Pending::Request { node, ordinal, request });
        }
        ordinal
    }
    /// Sends a request of the application at `node` now. Returns the number of the request.
    pub fn request(&mut self, node: NodeId, request: RequestOf<N>) -> u32 {
        self.request_at(self.now, node, request)
    }
    /// Schedules a fault.
    ///
    /// # Panics
    ///
    /// If the fault names a node that does not exist.
    pub fn fault_at(&mut self, at: Time, fault: Fault) {
        if let Err(problem) = self.check(&fault) {
            panic!("{problem}");
        }
        let ordinal = self.faults;
        self.faults += 1;
        if let Fault::Clock(node, clock) = fault {
            self.set_clock(node, clock);
            self.add_record(node, None, What::Clock { clock });
            return;
        }
        let fault = Pending::Fault { ordinal, fault: Box::new(fault) };
        self.agenda.enter(at.max(self.now), fault);
    }

    /// Returns the true time.
    pub fn now(&self) -> Time {
        self.now
    }
    /// Returns whether the node exists.
    pub(crate) fn has(&self, node: NodeId) -> bool {
        node.0 < self.hosts.len() as u32
    }
    /// Returns the names of the nodes.
    pub fn nodes(&self) -> impl DoubleEndedIterator<Item = NodeId> + Clone + use<N> {
        NodeId::all(self.hosts.len() as u32)
    }
    /// Returns the state of a node, or `None` while it is down.
    pub fn node(&self, node: NodeId) -> Option<&N> {
        self.hosts[node.0 as usize].state.as_ref()
    }
    /// Returns the content of a node's stable storage.
    pub fn stable(&self, node: NodeId) -> &N::Stable {
        &self.hosts[node.0 as usize].stable
    }
    /// Returns the number of indications that the nodes have given.
    pub fn delivered(&self) -> u64 {
        self.delivered
    }
    /// Returns the trace so far, which is empty if none is recorded.
    pub fn trace(&self) -> Trace<N> {
        self.trace.clone().unwrap_or_else(|| Trace::new(self.hosts.len() as u32))
    }

    /// Processes the next event. Returns false if there is none.
    pub fn step(&mut self) -> Result<bool, RunError> {
        self.step_by(Time::MAX)
    }
    /// Processes all events up to the time `until`.
    pub fn run_until(&mut self, until: Time) -> Result<(), RunError> {
        self.run_all(until)?;
        self.now = self.now.max(until);
        Ok(())
    }
    /// Processes all events of at most an hour of simulated time.
    pub fn run(&mut self) -> Result<(), RunError> {
        self.run_all(self.now.saturating_add(3_600 * SECONDS))
    }

    /// Processes all events that are due by the time `until`.
    fn run_all(&mut self, until: Time) -> Result<(), RunError> {
        if self.now == 0 && self.mutator.is_none() && !self.forging.tampering.is_never() {
            std::eprintln!(
                "warning: no packet is tampered with, because this world has no `mutator`"
            );
        }
        let mut events = 0;
        while self.step_by(until)? {
            events += 1;
            if events == MOST_EVENTS {
                return Err(RunError::TooManyEvents(events));
            }
        }
        Ok(())
    }

    /// Processes the next event that is due by the time `until`. Returns false if there is none.
    fn step_by(&mut self, until: Time) -> Result<bool, RunError> {
        while let Some((due, pending)) = self.agenda.next_by(until) {
            if self.is_alive(&pending) {
                self.happen(due, pending)?;
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Processes `pending` now or when it is due, whichever is later.
    #[doc(hidden)]
    pub fn happen(&mut self, due: Time, pending: Pending<N>) -> Result<(), RunError> {
        self.now = self.now.max(due);
        let host = pending.node().map(|node| &mut self.hosts[node.0 as usize]);
        match (host, &pending) {
            (Some(Host { missed: Some(missed), .. }), _) => missed.push((due, pending)),
            (Some(Host { state: None, .. }), Pending::Packet { id, cause, .. }) => {
                self.add_record(id.to, *cause, What::Lose { id: *id, why: Loss::Down });
            }
            (Some(Host { state: None, .. }), _) => {}
            _ => self.act(pending),
        }
        self.endless.map_or(Ok(()), |node| Err(RunError::Endless(node)))
    }

    /// Processes an event. Its node must be up.
    fn act(&mut self, pending: Pending<N>) {
        let decided = self.decided(&pending);
        match pending {
            Pending::Start(node) => {
                let record = self.add_record(node, None, What::Start);
                self.handle(node, Event::Start, decided, record);
            }
            Pending::Request { node, ordinal, request } => {
                let record =
                    self.record(node, None, || What::Request { ordinal, request: request.clone() });
                self.handle(node, Event::Request(request), decided, record);
            }
            Pending::Packet { id, from, packet, cause } => {
                let what = || What::Receive { id, packet: packet.clone() };
                let record = self.record(id.to, cause, what);
                let event = Event::Receive(Deliver { from, msg: packet });
                self.handle(id.to, event, decided, record);
            }
            Pending::Timer { node, timer, ordinal, cause } => {
                let host = &mut self.hosts[node.0 as usize];
                if host.is_running(&timer, ordinal) {
                    host.stop_timer(&timer);
                    let what = || What::Timeout { timer: timer.clone(), ordinal };
                    let record = self.record(node, cause, what);
                    self.handle(node, Event::Timeout(timer), decided, record);
                }
            }
            Pending::Fault { fault, .. } => self.apply_fault(*fault, decided),
        }
    }

    /// Returns the decisions about an event, from the script or else from the seed.
    fn decided(&self, pending: &Pending<N>) -> Decided {
        let (place, ordinal) = pending.place();
        let Script { crashes, torn, choices: recorded, calm, .. } = &self.script;
        let choices =
            if *calm { Choices::default() } else { Choices::drawn(self.seed, place, ordinal) };
        if crashes.is_empty() && torn.is_empty() && recorded.is_empty() {
            return Decided { crash: None, choices };
        }
        let id = pending.id();
        let recorded = recorded.get(&id).cloned().unwrap_or_default();
        let after = crashes.get(&id).copied().map(CrashPoint::After);
        let tearing = torn.get(&id).copied().map(CrashPoint::Tearing);
        Decided { crash: after.or(tearing), choices: choices.after(recorded) }
    }

    /// Adds a record to the trace, if there is one, and returns its index.
    #[doc(hidden)]
    pub fn record(
        &mut self,
        node: NodeId,
        cause: Option<u64>,
        what: impl FnOnce() -> What<N>,
    ) -> Option<u64> {
        let records = &mut self.trace.as_mut()?.records;
        let index = records.len() as u64;
        records.push(Record { at: self.now, node, cause, what: what() });
        Some(index)
    }

    /// Adds a record that is cheap to make. Unlike `record`, this is compiled only once for all callers.
    #[inline]
    pub(crate) fn add_record(
        &mut self,
        node: NodeId,
        cause: Option<u64>,
        what: What<N>,
    ) -> Option<u64> {
        self.record(node, cause, || what)
    }
}

/// Greatest number of events in a run. Longer runs are considered endless.
const MOST_EVENTS: u64 = 50_000_000;
