//! Scenarios of the remote calls of chapter 1.

use crate::links::{self, Word};
use crate::{Definition, Parameter, Parameters, Property, Run, Scenario, definitions};
use algorithms::rpc::{Connection, Dedup, Framed, Matching, Procedure, Rpc, Stub, Typed};
use contract::layer::{Layer, MILLIS, Service, Time, Value};
use contract::model::Nodes;
use contract::node::NodeId;
use contract::node::names::B;
use contract::service::*;
use figures::label::label_by;
use figures::{Style, label};
use properties::rpc;
use simulator::printed::{Form, Printed};
use simulator::{Delay, FaultMenu, Network, Node, Partitions, Script};

/// Returns the scenarios of the notebook's own algorithms.
pub fn scenarios() -> Vec<Scenario> {
    vec![
        plain("remote-call", requests),
        once("remote-call-once", Room::Enough, Dedup::new, requests),
        once("remote-call-once-little-room", Room::Little, Dedup::new, requests),
        connected(
            definitions::shared_connection_by_order().called("shared-connection-by-order"),
            |till| Connection::new(till, Matching::ByOrder),
        ),
        connected(
            definitions::shared_connection_by_number().called("shared-connection-by-number"),
            |till| Connection::new(till, Matching::ByNumber),
        ),
        framed("framed-link", |n| Framed::<Word, Typed>::new(n, 20)),
    ]
}

/// Till that rings up whatever it is given, and numbers the receipts.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Till {
    takes: Time,
    receipts: u64,
}

impl Till {
    /// Creates a till that takes this time for each letter of its input.
    pub const fn new(takes: Time) -> Self {
        Till { takes, receipts: 0 }
    }
}

impl Procedure for Till {
    type Args = Word;
    type Result = u64;
    /// Returns the time for all letters. The input "slow" counts as five hundred.
    fn takes(&self, args: &Word) -> Time {
        let letters = if args == "slow" { 500 } else { args.len() as u64 };
        letters * self.takes
    }
    fn execute(&mut self, _: &Word) -> u64 {
        self.receipts += 1;
        self.receipts
    }
}

/// Number of attempts of a client of [`plain`].
const TRIES: u32 = 4;

/// Builds the scenario of a till that is called over the network with plain retries.
pub fn plain<L>(name: &'static str, rpc: fn(Option<u32>, Time) -> L) -> Scenario
where
    L: Node + Layer<Implements = RequestResponse<Word, u64>>,
{
    let build = move |p: &Parameters| {
        let rpc = rpc(Some(TRIES), p.get("retry") * MILLIS);
        let stub: Stub<Till, Typed> = Stub::new(till(p));
        nodes(p, stub.over(rpc))
    };
    scenario(definitions::remote_call().called(name), build)
}

fn scenario<N: Node<Implements = RemoteCall<Word, u64>>>(
    definition: Definition<RemoteCall<Word, u64>>,
    build: impl Fn(&Parameters) -> Vec<N> + Send + Sync + 'static,
) -> Scenario {
    Scenario::of(definition, PARAMETERS, build, workload)
        .with_hunts(scenes, hunts)
        .with_style(style())
}

/// Size of a server's table of results.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Room {
    /// Room for all clients.
    Enough,
    /// Room for one client.
    Little,
}

/// Builds the scenario of a till that is called over the network and executes each call at most
/// once.
pub fn once<U, L>(
    name: &'static str,
    room: Room,
    dedup: fn(u32) -> U,
    rpc: fn(Option<u32>, Time) -> L,
) -> Scenario
where
    U: Layer<Implements = AtMostOnce<Word, u64>, Uses = RequestResponse<Word, u64>>,
    L: Node + Layer<Implements = RequestResponse<Word, u64>>,
{
    let build = move |p: &Parameters| {
        let rpc = rpc(None, p.get("retry") * MILLIS);
        let room = if room == Room::Enough { p.nodes() } else { 1 };
        let stub: Stub<Till, Typed> = Stub::new(till(p));
        nodes(p, stub.over(dedup(room).over(rpc)))
    };
    let definition = match room {
        Room::Enough => definitions::remote_call_once(),
        Room::Little => definitions::remote_call_once_little_room(),
    };
    scenario(definition.called(name), build)
}

/// Builds requests with this number of attempts, or without a limit, and this time between them.
pub fn requests<C: Value, T: Value>(tries: Option<u32>, apart: Time) -> Rpc<C, T> {
    Rpc::new().with_tries(tries).with_retry_after(apart)
}

/// Builds the scenario of a till that is called over a connection which all calls share.
pub fn connection<U, M>(name: &'static str, connection: fn(Till) -> U) -> Scenario
where
    U: Layer<Implements = RemoteCall<Word, u64>, Uses = FifoLink<M>>,
    M: Value,
{
    let title = "Calls on one connection";
    connected(Definition { name, title, ..definitions::shared_connection_by_order() }, connection)
}

fn connected<U, M>(
    definition: Definition<RemoteCall<Word, u64>>,
    connection: fn(Till) -> U,
) -> Scenario
where
    U: Layer<Implements = RemoteCall<Word, u64>, Uses = FifoLink<M>>,
    M: Value,
{
    let build = move |p: &Parameters| {
        let n = p.nodes();
        nodes(
            p,
            connection(till(p)).over(algorithms::link::Fifo::new(n).over(links::retransmit(n, 8))),
        )
    };
    scenario(definition, build)
}

/// Builds the scenario of messages over a stream of bytes.
pub fn framed<U>(name: &'static str, framed: fn(u32) -> U) -> Scenario
where
    U: Layer<Implements = FifoLink<Word>, Uses = FifoLink<Vec<u8>>>,
{
    let build = move |n: u32, _| {
        framed(n).over(algorithms::link::Fifo::new(n).over(links::retransmit(n, 8)))
    };
    links::scenario(definitions::framed_link().called(name), build)
        .with_style(Style { label: |text| label_by(text, &piece), ..Style::default() })
}

/// Returns the label of a piece of a stream, in which the bytes of letters are shown as letters: `0 0 0 4 a l`.
fn piece(bytes: &Printed) -> Option<String> {
    let byte = |it: &Printed| {
        let byte: u8 = it.number()?;
        Some(if byte.is_ascii_alphabetic() {
            char::from(byte).to_string()
        } else {
            byte.to_string()
        })
    };
    let shown: Option<Vec<_>> = bytes.parts().iter().map(byte).collect();
    shown.filter(|_| bytes.form() == Form::List).map(|it| it.join(" "))
}

fn till(parameters: &Parameters) -> Till {
    Till::new(parameters.get("takes") * MILLIS)
}

fn nodes<N: Clone>(parameters: &Parameters, node: N) -> Vec<N> {
    vec![node; parameters.nodes() as usize]
}

/// Service of remote calls.
trait Calls: Service<Request = Call<Word>, Indication = CallEvent<Word, u64>> {}
impl<S: Service<Request = Call<Word>, Indication = CallEvent<Word, u64>>> Calls for S {}

fn every_call<S: Calls>() -> Vec<Property<S>> {
    vec![
        property!(
            Safety,
            rpc::no_creation,
            "the result of a call comes from executing that very call"
        ),
        property!(Safety, rpc::one_answer, "no call ends twice"),
    ]
}

/// Returns the guarantees of calls that are retried a few times, without deduplication.
pub(crate) fn plain_guarantees() -> Vec<Property<RemoteCall<Word, u64>>> {
    let ends = property!(Liveness, rpc::termination, "a call ends, unless its client crashes");
    every_call().into_iter().chain([ends]).collect()
}

/// Returns the guarantees of deduplicated calls if the server has too little room for all results.
pub(crate) fn little_guarantees() -> Vec<Property<RemoteCall<Word, u64>>> {
    let at_most_once =
        property!(Safety, rpc::at_most_once, "no call is executed twice, even if nodes crash");
    let says = "a call ends, unless its client crashes or the server stays down";
    let ends = property!(Liveness, rpc::termination_if_server_up, says);
    every_call().into_iter().chain([at_most_once, ends]).collect()
}

/// Returns the guarantees of deduplicated calls.
pub(crate) fn once_guarantees() -> Vec<Property<RemoteCall<Word, u64>>> {
    let mut guarantees = little_guarantees();
    guarantees.insert(
        3,
        property!(Safety, rpc::result, "a call ends with its result, unless the server crashes"),
    );
    guarantees
}

/// Returns the guarantees of calls that share a connection.
pub(crate) fn connection_guarantees() -> Vec<Property<RemoteCall<Word, u64>>> {
    let at_most_once = property!(Safety, rpc::at_most_once, "no call is executed twice");
    let result = property!(Safety, rpc::result, "a call ends with its result");
    let says = "a call ends, if neither node crashes";
    let ends = property!(Liveness, rpc::termination_if_nobody_crashes, says);
    every_call().into_iter().chain([at_most_once, result, ends]).collect()
}

/// Returns the style in which runs of calls are drawn, with short labels.
fn style() -> Style {
    let label = |text: &str| {
        let words = [
            ("Call B ", "call "),
            ("Executed ", "execute "),
            ("Caller ", ""),
            ("err timed out", "timeout"),
            ("err Unknown", "result unknown"),
            ("ok ", "receipt "),
            ("–, ", ""),
            ("Re", "re"),
        ];
        let text = words.iter().fold(label(text), |text, (from, to)| text.replace(from, to));
        match text.split(' ').collect::<Vec<_>>()[..] {
            ["execute", client, call, result] => format!("execute {client}'s {call} → {result}"),
            _ => text,
        }
    };
    Style { label, ..Style::default() }
}

/// Parameters of a run of remote calls.
pub const PARAMETERS: &[Parameter] = &[
    parameter!(nodes = 2 in 2..=26, "how many nodes: B is the server, all others call"),
    parameter!(calls = 4 in 1..=10_000, "how many calls each client makes"),
    parameter!(words = 0 in 0..=26, "how many different calls a client makes; 0: all differ"),
    parameter!(gap = 60 in 0..=10_000, "milliseconds between two calls of a client"),
    parameter!(takes = 1 in 0..=10_000, "milliseconds of work for each letter of a call"),
    parameter!(retry = 50 in 30..=10_000, "after how many milliseconds a client tries again"),
    parameter!(servers = 1 in 1..=3, "how many nodes from B on take turns as the server of a client"),
];

/// Maximum number of requests in a run.
const MOST_REQUESTS: u64 = 100_000;

/// Lets each client make its calls, one after the other.
fn workload(parameters: &Parameters) -> Result<Vec<(Time, NodeId, Call<Word>)>, String> {
    let (n, calls) = (parameters.nodes(), parameters.get("calls"));
    let requests = calls * (u64::from(n) - 1);
    if requests > MOST_REQUESTS {
        return Err(format!(
            "that makes {requests} calls, but a run can have at most {MOST_REQUESTS}"
        ));
    }
    let mut workload = Vec::new();
    for number in 0..calls {
        for client in NodeId::all(n).filter(|&client| client != B) {
            let args = links::word(number, parameters.get("words"));
            let op = OpId { client: client.0, number };
            let at = (1 + parameters.get("gap") * number + u64::from(client.0)) * MILLIS;
            let to = NodeId((B.0 + (number % parameters.get("servers")) as u32) % n);
            workload.push((at, client, Call { op, to, args }));
        }
    }
    Ok(workload)
}

/// Returns short runs without faults, of which every small variation can be tried.
fn scenes(scenario: &Scenario) -> Vec<Run> {
    let run = Run::new(scenario, 0).with("calls", 1).with_script(Script::calm());
    vec![
        run.clone(),
        run.clone().with("calls", 2),
        run.clone().with("calls", 2).with("words", 1),
        run.clone().with("calls", 2).with("gap", 300),
        run.clone().with("calls", 7).with("gap", 0),
        run.with("nodes", 3),
    ]
}

/// Returns runs that reveal bugs, all of them within the model of the scenario.
fn hunts(scenario: &Scenario) -> Vec<Run> {
    let menu = FaultMenu::of_network(Network::fair_loss());
    let slow = Network { delay: Delay::HeavyTailed(30 * MILLIS), ..menu.network };
    let run = Run::new(scenario, 0).with_faults(menu.clone());
    let partition = FaultMenu { partitions: Partitions::symmetric(1), pauses: 1, ..menu.clone() };
    let mut hunts = vec![
        run.clone(),
        run.clone().with("words", 1),
        run.clone().with("calls", 8).with("gap", 0),
        run.clone().with("nodes", 4),
        run.clone().with_faults(FaultMenu::of_network(slow)),
        run.clone().with_faults(partition),
    ];
    if scenario.model.nodes == Nodes::CrashRecovery {
        let crashes = FaultMenu { crashes: 4, recovery: true, until: 400 * MILLIS, ..menu };
        let late = FaultMenu { network: slow, ..crashes.clone() };
        hunts.push(run.clone().with_faults(crashes.clone()));
        hunts.push(run.clone().with("nodes", 3).with_faults(crashes));
        hunts.push(run.with("calls", 8).with_faults(late));
    }
    hunts
}
