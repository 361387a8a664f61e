//! Small systems that commit a transaction, explored exhaustively.

use crate::doubts::Doubts;
use distsys::beside::Beside;
use distsys::broadcast::{Direct, Fifo, Leader, NobodyCrashes, SeqNo};
use distsys::commit::{FaultTolerantCommit, TwoPhaseCommit};
use distsys::draw::Style;
use distsys::draw::annotations::{Annotations, Events};
use distsys::draw::story::{End, Flight};
use distsys::layer::{Layer, MILLIS, NodeId, Service, Value};
use distsys::lectures::arrivals;
use distsys::link;
use distsys::node::names::{A, B, C};
use distsys::scenarios::commit;
use distsys::service::*;
use distsys::sim::{Network, Text, Trace, What, World};
use distsys::spec::atomic_commit;
use distsys::stack::Stack;
use model_checker::{Explorable, Explored, GlobalState, Goals, Packets};
use model_checks::{ends_with, explore, search};
use std::collections::BTreeMap;
use tests::{effort, golden};

/// Returns a system in which A begins a transaction at all nodes except the first `without`, and
/// requests to commit it.
fn committing<N: Explorable + Layer<Implements = AtomicCommit>>(
    nodes: Vec<N>,
    without: usize,
) -> Explored<N> {
    let work = NodeId::all(nodes.len() as u32).skip(without);
    let work: BTreeMap<_, _> =
        work.map(|node| (node, vec![Write { key: 'x', value: 1 }])).collect();
    let mut system = Explored::new(nodes);
    system = system.asking(A, CommitRequest::Begin(Transaction(1), work));
    system
        .asking(A, CommitRequest::Commit(Transaction(1)))
        .always("agreement", |_, now| atomic_commit::agreement(&now.seen).is_ok())
        .always("validity", |_, now| atomic_commit::validity(&now.seen).is_ok())
        .always("once", |_, now| atomic_commit::once(&now.seen).is_ok())
        .always("durability", |_, now| atomic_commit::durability(&now.seen).is_ok())
        .sometimes("commit", |all, now| ends(all, now, Outcome::Commit))
        .sometimes("abort", |all, now| ends(all, now, Outcome::Abort))
}

/// Returns whether the transaction has ended with this outcome at the last node.
fn ends<N: Explorable + Layer<Implements = AtomicCommit>>(
    all: &Explored<N>,
    now: &GlobalState<N>,
    outcome: Outcome,
) -> bool {
    let last = NodeId(all.nodes.len() as u32 - 1);
    now.seen.records.iter().any(|record| {
        let event = CommitEvent::Ended(Transaction(1), outcome);
        record.node == last
            && matches!(&record.what, What::Deliver { indication } if *indication == event)
    })
}

fn two_phase(nodes: usize) -> Vec<TwoPhaseCommit> {
    vec![TwoPhaseCommit::new(B, 1); nodes]
}

#[test]
fn two_phase_commit_agrees_wherever_its_nodes_crash() {
    let system = |crashes: &[(NodeId, u32)]| {
        let mut system = committing(two_phase(4), 2);
        system.packets = Packets::FairLoss;
        for &(node, times) in crashes {
            system = system.crashing(node, times);
        }
        system.always("termination", |all, now| {
            ends_with(all, now, atomic_commit::termination_after_recovery)
        })
    };
    let sizes = [explore(system(&[])), explore(system(&[(B, 1)]))];
    golden::pin(sizes, [571, 9_789]);
    if effort::thorough() {
        golden::pin(explore(system(&[(B, 1), (C, 1)])), 315_184);
    }
}

/// Broadcast that is reliable because no node crashes.
type Unfailing<M> = Stack<NobodyCrashes<M>, Stack<Direct<M>, link::Direct<M>>>;
/// Total order broadcast of votes `V`.
type Ordered<V> = Stack<
    Leader<V>,
    Beside<
        Stack<link::Fifo<V>, link::Direct<(V, SeqNo)>>,
        Stack<Fifo<(V, NodeId)>, Unfailing<((V, NodeId), SeqNo)>>,
    >,
>;
/// The services below fault-tolerant commit.
type Lines<K, V> = Beside<link::Direct<K>, Beside<Ordered<V>, Doubts>>;

/// Returns nodes that do not crash and run fault-tolerant commit. `leader` orders the votes.
fn fault_tolerant<U, K, V, P>(
    n: u32,
    leader: NodeId,
    upper: fn() -> U,
    doubts: &Doubts,
) -> Vec<Stack<U, Lines<K, V>>>
where
    U: Layer<Implements = AtomicCommit, Uses = P>,
    K: Value,
    V: Value,
    P: Service,
    <Lines<K, V> as Layer>::Implements: AtLeast<P>,
{
    let told = || NobodyCrashes::new().over(Direct::new(n).over(link::Direct::new()));
    let ordered = || {
        let link = link::Fifo::new(n).over(link::Direct::new());
        Leader::new(leader).over(Beside::new(link, Fifo::new(n).over(told())))
    };
    let lines = || Beside::new(link::Direct::new(), Beside::new(ordered(), doubts.clone()));
    (0..n).map(|_| upper().over(lines())).collect()
}

/// Returns whether two participants have voted yes.
fn two_are_ready<N: Explorable + Layer<Implements = AtomicCommit>>(
    _: &Explored<N>,
    now: &GlobalState<N>,
) -> bool {
    let ready = now.seen.records.iter().filter(|record| {
        matches!(&record.what, What::Deliver { indication: CommitEvent::Ready(_) })
    });
    ready.count() == 2
}

mod ft {
    pub(super) use distsys::commit::fault_tolerant::{Packet, Vote};
}
mod literal {
    pub(super) use zoo::broken::ft_early_votes_dropped::{FaultTolerantCommit, Packet, Vote};
}

#[test]
fn fault_tolerant_commit_agrees_whoever_is_suspected_and_whatever_comes_first() {
    let system = |n, doubts: &Doubts| {
        let nodes =
            fault_tolerant::<_, ft::Packet, ft::Vote, _>(n, A, FaultTolerantCommit::new, doubts);
        let mut system = committing(nodes, 0);
        system.packets = Packets::Reliable;
        system.recovery = false;
        system.always("termination", |all, now| ends_with(all, now, atomic_commit::termination))
    };
    let nobody = Doubts { by: A, whom: None, after: 1 };
    let doubts = Doubts { by: A, whom: Some(B), after: 1 };
    golden::pin([explore(system(2, &nobody)), explore(system(2, &doubts))], [187, 729]);
    let doubts = Doubts { by: C, ..doubts };
    let late = system(3, &doubts).reach("two are ready", two_are_ready, Goals::First).unwrap();
    let report = search(late);
    assert!(report.broken.is_empty(), "{report}");
    golden::pin(report.situations, 5_728);
    // The page shows the number of states of the thorough test.
    golden::check("commit-situations.txt", "400,266");
    if effort::thorough() {
        golden::pin(explore(system(3, &doubts)), 400_266);
    }
}

/// The algorithm exactly as in the notes: a node can stay undecided without any fault, and one
/// false suspicion can make the outcomes differ.
#[test]
fn recorded_votes_that_are_dropped_before_the_prepare_are_found_missing() {
    let system = |n, doubts: &Doubts| {
        let new = literal::FaultTolerantCommit::new;
        let nodes = fault_tolerant::<_, literal::Packet, literal::Vote, _>(n, A, new, doubts);
        let mut system = committing(nodes, 0);
        system.packets = Packets::Reliable;
        system.recovery = false;
        system.always("termination", |all, now| ends_with(all, now, atomic_commit::termination))
    };
    let nobody = Doubts { by: A, whom: None, after: 1 };
    let undecided = system(2, &nobody).shortest("termination").expect("one node is left undecided");
    let all = || system(3, &Doubts { by: C, whom: Some(B), after: 1 });
    let late = all().reach("two are ready", two_are_ready, Goals::First).unwrap();
    let split = late.shortest("agreement").expect("one commits, one aborts");
    assert_eq!((undecided.len(), split.len()), (4, 16), "{undecided:#?}\n{split:#?}");
    if effort::thorough() {
        assert_eq!(all().shortest("agreement").unwrap().len(), 15);
    }
    let caption = "C ignores A's and B's votes because they arrive before the prepare request, so A commits T1 while \
                   C aborts it. (A also acts as the client, and as the leader that orders the votes.)";
    let trace = all().replay(&split).unwrap().trace();
    // Omits the packets that have not arrived by the end.
    let omit = |flight: &Flight| flight.end == End::Open;
    let style = Style { omit, ..commit::style(&[]) };
    let trace = trace.text();
    let run = Events::of(&trace);
    let early = run.at(C).receipts().containing("Vote");
    let annotations = Annotations::new()
        .omit(&run.requests())
        .omit(&run.containing("Work"))
        .omit(&run.on_link(A, A))
        .instant(&early.nth(0), "ignores A's yes")
        .instant(&early.nth(1), "ignores B's yes")
        .wrong(&run.deliveries().containing("Ended"));
    golden::check_figure("commit-early-votes", caption, &trace, &style, &annotations);
}

/// Plays a transaction at A and C in which C wrongly suspects A. B only orders the votes, and A's
/// own vote reaches it at this time in milliseconds.
fn race(arrival: u64) -> Trace<Text> {
    let doubts = Doubts { by: C, whom: Some(A), after: 35 * MILLIS };
    let nodes =
        fault_tolerant::<_, ft::Packet, ft::Vote, _>(3, B, FaultTolerantCommit::new, &doubts);
    let script = arrivals(&[(A, B, 1, Some(arrival))]);
    let mut world = World::new(0, nodes).with_network(Network::calm()).with_script(script);
    let work = [A, C].map(|node| (node, vec![Write { key: 'x', value: 1 }])).into();
    world.request_at(0, A, CommitRequest::Begin(Transaction(1), work));
    world.request_at(MILLIS, A, CommitRequest::Commit(Transaction(1)));
    world.run().unwrap();
    world.trace().text()
}

#[test]
fn recorded_the_first_of_two_votes_in_one_name_decides_at_both_participants() {
    let (yes_first, no_first) = (race(40), race(60));
    for (trace, outcome) in [(&yes_first, "Ended(T1, Commit)"), (&no_first, "Ended(T1, Abort)")] {
        assert_eq!(Events::of(trace).deliveries().containing(outcome).indexes().len(), 2);
    }
    let run = Events::of(&no_first);
    let (yes, no) = (run.containing("of: A, yes: true"), run.containing("of: A, yes: false"));
    let undisputed = run.containing("of: C");
    let annotations = Annotations::new()
        .omit(&run.requests())
        .omit(&run.containing("Work"))
        .omit(&run.containing("Prepare"))
        .omit(&run.deliveries().containing("Ready"))
        .omit(&run.timeouts())
        .fade(&undisputed)
        .label(&undisputed.at(C).sends(), "C: yes")
        .label(&yes.sends(), "A: yes")
        .label(&no.sends(), "A: no")
        .instant(&yes.at(A).sends(), "votes yes")
        .instant(&no.at(C).sends(), "suspects A")
        .instant(&yes.at(A).receipts(), "ignores it")
        .instant(&yes.at(C).receipts(), "ignores it");
    let caption = "A's yes is slow, so C votes no on A's behalf. The broadcast delivers the no first at both nodes, so both abort, and the yes no longer counts.";
    let style = commit::style(&["A", "broadcast", "C"]);
    golden::check_figure("commit-race", caption, &no_first, &style, &annotations);
}
