//! A setting that three sites read and change, by two-phase commit. Each site coordinates its own changes, a site that
//! does not vote in time counts as a no, and a change that is not recorded as committed is presumed to have aborted.

/*
ANCHOR: pseudocode
-- two-phase commit
initially, on stable storage
    value ← 0; lock ← none
    seen ← {}; committed ← {}
initially
    votes ← {}

on request (id, read)
    wait until lock = none; return value

on request (id, call)      -- write or cas
    votes[id] ← {}; start timer Abort(id)
    repeatedly while id ∈ votes
        send Prepare(id, call) to all

on receiving Prepare(id, call) from site
    if lock = none and id ∉ seen
        store lock ← (id, call, site),
            and add id to seen
        vote()

function vote()        -- also on recovery
    repeatedly while lock ≠ none
        send Yes(lock.id) to lock.site

on receiving Yes(id) from site
    if id ∉ votes
        ok ← (id ∈ committed)
        send Decision(id, ok) to site
    else
        add site to votes[id]
        if votes[id] has all sites
            store: add id to committed
            decide(id, true)

on timeout of Abort(id), if id ∈ votes
    decide(id, false); return aborted

function decide(id, ok)
    remove id from votes
    send Decision(id, ok) to all

on receiving Decision(id, ok)
    if lock = (id, call, site)
        if ok
            result ← execute(call)
        store value, and lock ← none
        if ok and site = me
            return result
ANCHOR_END: pseudocode
*/

use distsys::history::linearizability::{Budget, Linearizability, summarise};
use distsys::history::objects::{CasCall, CasRegister, CasReturn};
use distsys::history::{Moment, Operation, linearizable};
use distsys::service::OpId;
use notebook::prelude::*;

/// The name of an operation, which its client chooses and never uses again.
type Id = u32;
type Call = (Id, CasCall<u32>);
/// The result is `None` if the change was aborted.
type Answer = (Id, Option<CasReturn<u32>>);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Message {
    Prepare(Id, CasCall<u32>),
    Yes(Id),
    Decision(Id, bool),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Timer {
    Prepare(Id, CasCall<u32>),
    Vote,
    Abort(Id),
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Disk {
    value: u32,
    /// The change about which this site is in doubt, and its coordinator.
    lock: Option<(Id, CasCall<u32>, NodeId)>,
    /// The changes for which this site has voted, so that it ignores a duplicate `Prepare`.
    seen: BTreeSet<Id>,
    committed: BTreeSet<Id>,
}

impl Stable for Disk {
    type Change = Disk;
    fn apply(&mut self, disk: Disk) {
        *self = disk;
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Site {
    n: u32,
    disk: Disk,
    votes: BTreeMap<Id, BTreeSet<NodeId>>,
    /// The reads that wait for the lock to be released.
    reads: Vec<Id>,
}

const RESEND: std::ops::Range<Time> = 25 * MILLIS..30 * MILLIS;

// ANCHOR: layer
impl Site {
    fn prepare(&self, id: Id, call: CasCall<u32>, ctx: &mut Context<Self>) {
        if self.votes.contains_key(&id) {
            for site in NodeId::all(self.n) {
                ctx.send(site, Message::Prepare(id, call.clone()));
            }
            ctx.set_timer(Timer::Prepare(id, call), RESEND);
        }
    }

    // ANCHOR: beside function vote
    fn vote(&self, ctx: &mut Context<Self>) {
        if let Some((id, _, site)) = self.disk.lock {
            ctx.send(site, Message::Yes(id));
            ctx.set_timer(Timer::Vote, RESEND);
        }
    }

    // ANCHOR: beside function decide
    fn decide(&mut self, id: Id, ok: bool, ctx: &mut Context<Self>) {
        self.votes.remove(&id);
        for site in NodeId::all(self.n) {
            ctx.send(site, Message::Decision(id, ok));
        }
    }
}

impl Layer for Site {
    type Implements = Interface<Call, Answer>;
    type Uses = FairLossLink<Message>;
    type Timer = Timer;
    type Stable = Disk;
    const MODEL: Model =
        Model { links: Links::FairLoss, nodes: Nodes::CrashRecovery, timing: Timing::Asynchronous };

    // ANCHOR: beside on request (id, call)
    fn on_request(&mut self, (id, call): Call, ctx: &mut Context<Self>) {
        if call != CasCall::Read {
            self.votes.insert(id, BTreeSet::new());
            ctx.set_timer(Timer::Abort(id), 400 * MILLIS..500 * MILLIS);
            self.prepare(id, call, ctx);
        } else if self.disk.lock.is_some() {
            // ANCHOR: beside on request (id, read)
            self.reads.push(id);
        } else {
            ctx.indicate((id, Some(CasReturn::Read(self.disk.value))));
        }
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Message>, ctx: &mut Context<Self>) {
        match msg {
            // ANCHOR: beside on receiving Prepare
            Message::Prepare(id, call) => {
                if self.disk.lock.is_none() && self.disk.seen.insert(id) {
                    self.disk.lock = Some((id, call, from));
                    ctx.store(self.disk.clone());
                    self.vote(ctx);
                }
            }
            // ANCHOR: beside on receiving Yes
            Message::Yes(id) => {
                let Some(votes) = self.votes.get_mut(&id) else {
                    return ctx
                        .send(from, Message::Decision(id, self.disk.committed.contains(&id)));
                };
                votes.insert(from);
                if votes.len() as u32 == self.n {
                    self.disk.committed.insert(id);
                    ctx.store(self.disk.clone());
                    self.decide(id, true, ctx);
                }
            }
            // ANCHOR: beside on receiving Decision
            Message::Decision(id, ok) => {
                let Some((_, call, site)) = self.disk.lock.take_if(|it| it.0 == id) else { return };
                let result = ok.then(|| execute(&mut self.disk.value, &call));
                ctx.store(self.disk.clone());
                if ok && site == ctx.me {
                    ctx.indicate((id, result));
                }
                for read in self.reads.drain(..) {
                    ctx.indicate((read, Some(CasReturn::Read(self.disk.value))));
                }
            }
        }
    }

    fn on_timeout(&mut self, timer: Timer, ctx: &mut Context<Self>) {
        match timer {
            Timer::Prepare(id, call) => self.prepare(id, call, ctx),
            Timer::Vote => self.vote(ctx),
            // ANCHOR: beside on timeout of Abort
            Timer::Abort(id) if self.votes.contains_key(&id) => {
                self.decide(id, false, ctx);
                ctx.indicate((id, None));
            }
            Timer::Abort(_) => {}
        }
    }

    fn on_recovery(fresh: Self, disk: Disk, ctx: &mut Context<Self>) -> Self {
        let site = Site { disk, ..fresh };
        site.vote(ctx);
        site
    }
}
// ANCHOR_END: layer

fn execute(value: &mut u32, call: &CasCall<u32>) -> CasReturn<u32> {
    match *call {
        CasCall::Read => CasReturn::Read(*value),
        CasCall::Write(new) => {
            *value = new;
            CasReturn::Written
        }
        CasCall::Cas { from, to } => {
            let matches = *value == from;
            if matches {
                *value = to;
            }
            CasReturn::Swapped(matches)
        }
    }
}

fn is_linearizable(events: &Events<Call, Answer>) -> Result<(), String> {
    let mut history = BTreeMap::new();
    for (position, (at, node, event)) in (0..).zip(events.all()) {
        let now = Moment { position, at };
        match event.clone() {
            Event::Request((id, call)) => {
                let (op, node) = (OpId { client: id, number: 0 }, Some(node));
                let open = Operation { op, node, call, result: None, invoked: now, returned: None };
                history.insert(id, open);
            }
            Event::Indication((id, None)) => history.retain(|other, _| *other != id),
            Event::Indication((id, result)) => {
                let operation = history.get_mut(&id).ok_or("an answer has no call")?;
                (operation.result, operation.returned) = (result, Some(now));
            }
            Event::Crash | Event::Recovery => {}
        }
    }
    let (setting, history) = (CasRegister::holding(0), Vec::from_iter(history.into_values()));
    match linearizable(&setting, &history, Budget::default()) {
        Linearizability::Linearizable(_) => Ok(()),
        verdict => Err(summarise(&setting, &history, &verdict)),
    }
}

fn every_call_returns(events: &Events<Call, Answer>) -> Result<(), String> {
    let mut open = BTreeMap::new();
    for (_, node, event) in events.all() {
        match event {
            Event::Request((id, _)) => open.extend([(*id, node)]),
            Event::Indication((id, _)) => open.retain(|other, _| other != id),
            Event::Crash | Event::Recovery => open.retain(|_, site| *site != node),
        }
    }
    match open.first_key_value() {
        Some((id, site)) => Err(format!("operation {id} at {site} never returns")),
        None => Ok(()),
    }
}

/// A write that comes alone, long after the last crash and the last partition.
const LAST: Id = 101;

fn a_lone_change_commits(events: &Events<Call, Answer>) -> Result<(), String> {
    if events.indications().any(|(_, answer)| *answer == (LAST, None)) {
        return Err("the last write aborts, although it conflicts with no other".to_owned());
    }
    Ok(())
}

/// The sites take turns to write, read, compare-and-swap and read again.
fn workload(nodes: u32) -> Workload<Call> {
    let call = |id: Id| match id % 4 {
        1 => CasCall::Write(id),
        3 => CasCall::Cas { from: id - 2, to: id },
        _ => CasCall::Read,
    };
    let request = |id| (Time::from(50 * id) * MILLIS, NodeId(id % nodes), (id, call(id)));
    (1..=16).chain([LAST]).map(request).collect()
}

fn algorithm() -> Algorithm<Call, Answer> {
    let site = |n| Site { n, ..Site::default() };
    Algorithm::new("A setting by two-phase commit", move |n| site(n).over(network(n)), workload)
        .faults("loss=20% duplicate=10% partitions=1 pauses=1 crashes=2 recovery")
        .safety("the operations are linearizable", is_linearizable)
        .liveness("every operation returns, unless its site crashes", every_call_returns)
        .liveness("a change commits if all sites are idle and vote in time", a_lone_change_commits)
}

fn main() -> ExitCode {
    algorithm().main()
}

#[test]
fn keeps_its_guarantees() {
    algorithm().assert_correct();
}

#[test]
fn makes_progress_only_once_the_network_is_fast_enough() {
    algorithm().faults("delay=400ms..500ms").assert_breaks("a_lone_change_commits");
    algorithm().faults("timing=partial:20ms@2s delay=400ms..500ms").assert_correct();
}

#[test]
fn blocks_if_a_coordinator_never_recovers() {
    algorithm().faults("crashes=1").assert_breaks("every_call_returns");
}
