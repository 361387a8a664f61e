//! What the lessons of chapter 6 say about Raft: the pictures of the safety argument, the limits of
//! progress, and leader leases.

use distsys::draw::logs::{Log, Step, correct_steps};
use distsys::layer::*;
use distsys::lectures::raft::puzzle::logs;
use distsys::lectures::raft::{Run, Word, elect, world, world_of};
use distsys::node::names::{A, B, C, D, E};
use distsys::raft::Options;
use distsys::raft::course::{Packet, Raft, RaftState, Timer};
use distsys::service::{Broadcast, Deliver, FairLossLink, FifoTotalOrderBroadcast, SendTo};
use distsys::sim::{Fault, Network, Node, World};
use distsys::spec::raft::progress;
use tests::golden;

/// Delivers packets between two nodes until none is in flight, and loses all others.
pub(crate) fn talk<N: Node>(run: &mut Run<N>, one: NodeId, others: &[NodeId]) {
    for &other in others {
        while run.pass(one, other).unwrap() | run.pass(other, one).unwrap() {}
    }
    run.lose_all().unwrap();
}

pub(crate) fn heartbeat<N: Node>(run: &mut Run<N>, leader: NodeId, followers: &[NodeId]) {
    run.time_out(leader, "Heartbeat").unwrap();
    talk(run, leader, followers);
}

/// Lets the node win the next term. No node hears of the result yet.
pub(crate) fn win<N: Node>(run: &mut Run<N>, node: NodeId, voters: &[NodeId]) {
    elect(run, node, voters).unwrap();
    run.lose_all().unwrap();
    assert_eq!(role(run, node), "leader");
}

/// Restarts a deposed leader, which then loses the election of its successor's term.
pub(crate) fn catch_up<N: Node>(run: &mut Run<N>, node: NodeId) {
    restart(run, node);
    run.time_out(node, "Election").unwrap();
    run.lose_all().unwrap();
}

pub(crate) fn restart<N: Node>(run: &mut Run<N>, node: NodeId) {
    run.apply_fault(Fault::Crash(node)).unwrap();
    run.apply_fault(Fault::Recover(node)).unwrap();
}

/// Makes the request with this number at the leader, whose new entry reaches only `followers`.
pub(crate) fn append<N: Node>(
    run: &mut Run<N>,
    request: u32,
    leader: NodeId,
    followers: &[NodeId],
) {
    run.ask(request).unwrap();
    talk(run, leader, followers);
}

pub(crate) fn role<N: Node>(run: &Run<N>, node: NodeId) -> String {
    logs(run).swap_remove(node.0 as usize).role.unwrap()
}

/// Returns a step that shows the run now, and checks that the logs are `expected`, in which each
/// message is followed by its term, and a bar follows the committed entries.
#[track_caller]
fn step(run: &Run, expected: &[&str], says: &str) -> Step {
    let words = |log: &Log| {
        let mut words: Vec<_> =
            log.entries.iter().map(|(it, term)| format!("{it}{term}")).collect();
        words.insert(log.commit_length.unwrap() as usize, "|".to_string());
        words.join(" ")
    };
    assert_eq!(logs(run).iter().map(words).collect::<Vec<_>>(), expected);
    Step { says: says.to_string(), logs: logs(run), marked: Vec::new() }
}

fn draw(name: &str, caption: &str, all: &[Step]) {
    golden::check(&format!("{name}.html"), &correct_steps(name, caption, all));
}

/// Returns the run in which A has just won term 4 with the log a/1, c/3, and C has a/1, b/2.
fn conflicting_logs() -> Run {
    let mut run = Run::new(world(3, &[(A, "a"), (C, "b"), (A, "c")]));
    win(&mut run, A, &[B]);
    append(&mut run, 0, A, &[B, C]);
    heartbeat(&mut run, A, &[B, C]);
    win(&mut run, C, &[B]);
    append(&mut run, 1, C, &[]);
    catch_up(&mut run, A);
    win(&mut run, A, &[B]);
    append(&mut run, 2, A, &[]);
    restart(&mut run, A);
    win(&mut run, A, &[B]);
    run
}

/// Delivers the first packet on the link that contains `text`.
#[track_caller]
pub(crate) fn receive<N: Node>(run: &mut Run<N>, from: NodeId, to: NodeId, text: &str) {
    let packet = run.find(from, to, text).unwrap();
    run.receive(packet).unwrap();
}

#[test]
fn recorded_a_leader_repairs_a_log() {
    let mut run = conflicting_logs();
    run.time_out(A, "Heartbeat").unwrap();
    receive(&mut run, A, C, "term: 4, prefix_len: 2, prefix_term: 3, leader_commit: 1, suffix: []");
    let says = "A has won term 4, and assumes that C has its whole log. C's entry at index 1 is not from term 3, so C \
                rejects the request.";
    let rejected = step(&run, &["a1 | c3", "a1 |", "a1 | b2"], says);
    let rejected = Step { marked: vec![(0, Some(1)), (2, Some(1))], ..rejected };

    receive(&mut run, C, A, "term: 4, ack: 0, success: false");
    receive(&mut run, A, C, "term: 4, prefix_len: 1, prefix_term: 1, leader_commit: 1");
    receive(&mut run, C, A, "term: 4, ack: 2, success: true");
    let says = "A backs up by one entry and sends c. The terms at index 0 match, so C truncates its log and appends c \
                in place of b.";
    let repaired = step(&run, &["a1 | c3", "a1 |", "a1 | c3"], says);

    let caption = "A backs up until the two logs agree, and overwrites the rest. The uncommitted \
                   entry b is lost.";
    draw("raft-repair", caption, &[rejected, repaired]);

    // C resubmits b, which commits c.
    talk(&mut run, C, &[A]);
    heartbeat(&mut run, A, &[B, C]);
    step(&run, &["a1 c3 b4 |"; 3], "");
}

#[test]
fn recorded_a_later_last_term_beats_a_longer_log() {
    let mut run = Run::new(world(3, &[(A, "a1"), (C, "m1"), (C, "m3"), (C, "m4"), (A, "m2")]));
    elect(&mut run, C, &[A, B]).unwrap();
    talk(&mut run, C, &[A, B]);
    append(&mut run, 0, A, &[C]);
    (0..2).for_each(|_| heartbeat(&mut run, C, &[A, B]));
    (1..4).for_each(|request| append(&mut run, request, C, &[]));
    win(&mut run, A, &[B]);
    append(&mut run, 4, A, &[B]);
    run.apply_fault(Fault::Crash(A)).unwrap();
    catch_up(&mut run, C);
    elect(&mut run, C, &[B]).unwrap();
    run.lose_all().unwrap();
    assert_eq!(role(&run, C), "candidate");
    let expected = ["a11 m22 |", "a11 | m22", "a11 | m11 m31 m41"];
    let last_entries = vec![(1, Some(1)), (2, Some(3))];
    let says =
        "C's log is longer, but it ends in term 1 and B's in term 2. B refuses to vote for C.";
    let refused = Step { marked: last_entries.clone(), ..step(&run, &expected, says) };

    win(&mut run, B, &[C]);
    let says = "For the same reason, C does vote for B. The new leader has m2.";
    let elected = Step { marked: last_entries, ..step(&run, &expected, says) };
    let caption =
        "The terms of the two framed entries decide the election, so the committed m2 survives.";
    draw("raft-up-to-date", caption, &[refused, elected]);
}

#[test]
fn recorded_an_entry_spreads_only_together_with_its_prefix() {
    let mut run = Run::new(world(3, &[(A, "a"), (A, "b"), (B, "c"), (C, "d")]));
    win(&mut run, A, &[B]);
    append(&mut run, 0, A, &[B, C]);
    heartbeat(&mut run, A, &[B, C]);
    append(&mut run, 1, A, &[]);
    win(&mut run, B, &[C]);
    run.ask(2).unwrap();
    receive(&mut run, B, C, "LogRequest");
    run.lose_all().unwrap();
    win(&mut run, C, &[B]);
    run.ask(3).unwrap();
    let says = "C, the only leader of term 3, creates d. No other entry will ever have index 2 and term 3. A still believes that it leads term 1.";
    let created = step(&run, &["a1 | b1", "a1 | c2", "a1 | c2 d3"], says);

    receive(&mut run, C, A, "prefix_len: 2, prefix_term: 2");
    receive(&mut run, C, B, "prefix_len: 2, prefix_term: 2");
    let says = "C sends d to both followers. B passes the prefix check and appends d, but A has the wrong term at \
                index 1 and rejects it.";
    let checked = step(&run, &["a1 | b1", "a1 | c2 d3", "a1 | c2 d3"], says);
    let checked = Step { marked: vec![(0, Some(1))], ..checked };

    receive(&mut run, A, C, "success: false");
    receive(&mut run, C, A, "prefix_len: 1, prefix_term: 1");
    let says =
        "C backs up and sends c and d together. A gets d only after it has replaced b with c.";
    let copied = step(&run, &["a1 | c2 d3"; 3], says);
    let caption = "In every step, each log that contains d has the same two entries before it.";
    draw("raft-log-matching", caption, &[created, checked, copied]);
}

#[test]
fn recorded_every_later_leader_has_a_committed_entry() {
    let mut run = Run::new(world(5, &[(D, "x"), (D, "y"), (A, "e"), (C, "f")]));
    win(&mut run, D, &[A, B, C, E]);
    append(&mut run, 0, D, &[]);
    append(&mut run, 1, D, &[]);
    win(&mut run, A, &[B, C, E]);
    append(&mut run, 2, A, &[B, C]);
    let says = "A commits e in term 2, because A, B and C have it. D still believes that it leads term 1, and has two entries from that term.";
    let committed = step(&run, &["e2 |", "| e2", "| e2", "| x1 y1", "|"], says);

    run.apply_fault(Fault::Crash(A)).unwrap();
    catch_up(&mut run, D);
    elect(&mut run, D, &[B, C, E]).unwrap();
    run.lose_all().unwrap();
    assert_eq!(role(&run, D), "candidate");
    let says = "A crashes. D's log is the longest, but ends in an older term than e, so B and C refuse to vote for D.";
    let refused = step(&run, &["e2 |", "| e2", "| e2", "| x1 y1", "|"], says);
    let refused = Step { marked: vec![(3, Some(1))], ..refused };

    win(&mut run, C, &[B, E]);
    append(&mut run, 3, C, &[E]);
    let says = "C wins B's vote with the same last term and an equally long log, so it has e. It then \
                appends f, and copies both entries to E.";
    let same_term = step(&run, &["e2 |", "| e2", "| e2 f4", "| x1 y1", "| e2 f4"], says);

    run.apply_fault(Fault::Crash(C)).unwrap();
    win(&mut run, E, &[B, D]);
    let says = "Later, C crashes too, and E wins B's vote with a later last term. E got f from a leader that had e, \
                so E has e too.";
    let later_term = step(&run, &["e2 |", "| e2", "| e2 f4", "| x1 y1", "| e2 f4"], says);
    let caption = "Every quorum includes A, B or C. Here B is the voter V, and it votes only for candidates that have e.";
    draw("raft-leader-completeness", caption, &[committed, refused, same_term, later_term]);
}

#[test]
fn recorded_a_majority_protects_only_an_entry_of_the_current_term() {
    let mut run = Run::new(world(3, &[(A, "x"), (C, "y"), (A, "z")]));
    win(&mut run, A, &[B, C]);
    append(&mut run, 0, A, &[]);
    win(&mut run, C, &[B]);
    append(&mut run, 1, C, &[]);
    let says = "A appends x in term 1. C wins term 2 with B's vote, and appends y. Neither entry reaches another node.";
    let apart = step(&run, &["| x1", "|", "| y2"], says);

    catch_up(&mut run, A);
    win(&mut run, A, &[B]);
    heartbeat(&mut run, A, &[B]);
    let says = "A wins term 3 and copies x to B. A majority now has x, but A must not commit it.";
    let copied = step(&run, &["| x1", "| x1", "| y2"], says);

    let replace_a = |mut run: Run| {
        run.apply_fault(Fault::Crash(A)).unwrap();
        catch_up(&mut run, C);
        elect(&mut run, C, &[B]).unwrap();
        talk(&mut run, C, &[B]);
        run
    };
    let says = "If A crashes now, B votes for C, because term 2 is later than term 1. C then overwrites x.";
    let lost = step(&replace_a(run.clone()), &["| x1", "| y2", "| y2"], says);
    let lost = Step { marked: vec![(1, Some(0))], ..lost };

    append(&mut run, 2, A, &[B]);
    let run = replace_a(run);
    assert_eq!(role(&run, C), "candidate");
    let says = "Suppose instead that A replicates z, from term 3, and commits both entries before it crashes. B now \
                refuses to vote for C.";
    let kept = step(&run, &["x1 z3 |", "| x1 z3", "| y2"], says);
    let caption = "Steps 3 and 4 are two ways in which step 2 can continue. B's last log term decides whether x survives.";
    draw("raft-own-term", caption, &[apart, copied, lost, kept]);
}

/// A replicates B's message b, and crashes before it hears the acknowledgements. B then leads for
/// 30 undisturbed heartbeats. Request 1 is still to be made.
fn inherit<N>(node: N) -> Run<N>
where
    N: Node + Layer<Implements = FifoTotalOrderBroadcast<Word>>,
{
    let mut run = Run::new(world_of(node, 3, &[(B, "b"), (C, "b")]));
    elect(&mut run, A, &[B]).unwrap();
    talk(&mut run, A, &[B, C]);
    run.ask(0).unwrap();
    for (from, to) in [(B, A), (A, B), (A, C)] {
        assert!(run.pass(from, to).unwrap());
    }
    run.lose_all().unwrap();
    run.apply_fault(Fault::Crash(A)).unwrap();
    elect(&mut run, B, &[C]).unwrap();
    talk(&mut run, B, &[C]);
    (0..30).for_each(|_| heartbeat(&mut run, B, &[C]));
    run
}

#[test]
fn recorded_an_inherited_entry_waits_for_an_entry_of_the_new_term() {
    let mut run = inherit(Raft::new(3));
    assert_eq!(role(&run, B), "leader");
    step(&run, &["| b1"; 3], "");
    assert_eq!(progress(&run.trace()), Ok(()));

    // The client gives up on B and sends its request to C, which broadcasts it as a new message.
    run.ask(1).unwrap();
    talk(&mut run, C, &[B]);
    step(&run, &["| b1", "b1 b2 |", "| b1 b2"], "");
}

#[test]
fn recorded_a_no_op_commits_an_inherited_entry() {
    let options = Options { no_op: Some("no-op"), ..Options::default() };
    for log in &logs(&inherit(distsys::raft::Raft::new(3).with(options)))[1..] {
        assert_eq!((&*log.entries[1].0, log.commit_length), ("b", Some(3)));
    }
}

#[test]
fn recorded_equal_timeouts_can_prevent_every_election() {
    let mut world = world(3, &[]);
    world.run_until(10 * SECONDS).unwrap();
    for node in world.nodes() {
        let log = Log::of("", &Layer::facts(world.node(node).unwrap()));
        assert_eq!((log.role.as_deref(), log.term), (Some("candidate"), Some(19)));
    }
}

#[test]
fn recorded_a_retransmitted_request_is_rejected_twice() {
    let mut run = conflicting_logs();
    (0..2).for_each(|_| run.time_out(A, "Heartbeat").unwrap());
    (0..2).for_each(|_| receive(&mut run, A, C, "prefix_len: 2"));
    (0..2).for_each(|_| receive(&mut run, C, A, "success: false"));
    assert!(run.find(A, C, "prefix_len: 0").is_some(), "A backs up beyond the first conflict");
}

/// Shorter than every election timeout, so that a node never stands while it is bound by a promise.
const LEASE: Time = 450 * MILLIS;

/// One of three nodes of Raft with leader leases, on perfect clocks.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Leased {
    raft: Raft<Word>,
    /// Whether a node that recovers assumes that it has just made a promise.
    waits_after_restart: bool,
    promised_until: Time,
    /// The term and the expiry of this node's latest lease.
    lease: (u64, Time),
}

/// A packet of Raft. A `LogRequest` carries the time of sending, and a promise returns that time.
type Stamped = (Packet<Word>, Option<Time>);

impl Leased {
    /// Passes on the effects of the Raft inside. `promise` goes into its `LogResponse`.
    fn inside(
        &mut self,
        promise: Option<Time>,
        ctx: &mut Context<Self>,
        event: impl FnOnce(&mut Raft<Word>, &mut Context<Raft<Word>>),
    ) {
        let now = ctx.clock().monotonic;
        for effect in ctx.inside(|ctx| event(&mut self.raft, ctx)).1 {
            match effect {
                Effect::Request(SendTo { to, msg }) => {
                    let is_request = matches!(msg, Packet::LogRequest(_));
                    ctx.send(to, (msg, if is_request { Some(now) } else { promise }));
                }
                Effect::Store(write) => ctx.store(write),
                Effect::SetTimer(timer, after) => ctx.set_timer(timer, after),
                Effect::CancelTimer(timer) => ctx.cancel_timer(timer),
                Effect::Indicate(delivery) => ctx.indicate(delivery),
            }
        }
    }

    fn log(&self) -> Log {
        Log::of("", &Layer::facts(&self.raft))
    }
}

impl Layer for Leased {
    type Implements = FifoTotalOrderBroadcast<Word>;
    type Uses = FairLossLink<Stamped>;
    type Timer = Timer;
    type Stable = RaftState<Word>;
    const MODEL: Model = <Raft<Word> as Layer>::MODEL;

    fn on_start(&mut self, ctx: &mut Context<Self>) {
        self.inside(None, ctx, Layer::on_start);
    }

    fn on_request(&mut self, request: Broadcast<Word>, ctx: &mut Context<Self>) {
        self.inside(None, ctx, |raft, ctx| raft.on_request(request, ctx));
    }

    fn on_timeout(&mut self, timer: Timer, ctx: &mut Context<Self>) {
        self.inside(None, ctx, |raft, ctx| raft.on_timeout(timer, ctx));
    }

    fn on_receive(&mut self, packet: Deliver<Stamped>, ctx: &mut Context<Self>) {
        let Deliver { from, msg: (msg, stamp) } = packet;
        let (now, mut promise) = (ctx.clock().monotonic, None);
        match (&msg, stamp) {
            (Packet::VoteRequest(_), _) if now < self.promised_until => return,
            (Packet::LogRequest(request), _) if Some(request.term) >= self.log().term => {
                (self.promised_until, promise) = (now + LEASE, stamp);
            }
            // One follower and the leader are a quorum.
            (Packet::LogResponse(response), Some(sent)) => {
                self.lease = self.lease.max((response.term, sent + LEASE));
            }
            _ => {}
        }
        self.inside(promise, ctx, |raft, ctx| raft.on_receive(Deliver { from, msg }, ctx));
    }

    fn on_recovery(mut node: Self, kept: RaftState<Word>, ctx: &mut Context<Self>) -> Self {
        if node.waits_after_restart {
            node.promised_until = ctx.clock().monotonic + LEASE;
        }
        node.inside(None, ctx, |raft, ctx| *raft = Layer::on_recovery(raft.clone(), kept, ctx));
        node
    }
}

/// Faults and requests, given the leader and the two followers after 3 s.
type Trouble = fn(&mut World<Leased>, [NodeId; 3]);

/// The leader commits a write, and crashes before its next heartbeat.
fn crash_after_commit(world: &mut World<Leased>, [leader, follower, _]: [NodeId; 3]) {
    world.request_at(3_010 * MILLIS, leader, Broadcast { msg: "x = 1" });
    world.fault_at(3_060 * MILLIS, Fault::Crash(leader));
    world.request_at(4_500 * MILLIS, follower, Broadcast { msg: "x = 2" });
}

/// A follower is cut off from the leader, and keeps asking for votes. Then the other follower
/// restarts, and is cut off from the leader too.
fn restart_of_a_voter(world: &mut World<Leased>, [leader, rival, voter]: [NodeId; 3]) {
    for (at, node) in [(3_010 * MILLIS, rival), (4_000 * MILLIS, voter)] {
        world.fault_at(at, Fault::Cut(vec![leader], vec![node]));
        world.fault_at(at, Fault::Cut(vec![node], vec![leader]));
    }
    world.request_at(3_100 * MILLIS, rival, Broadcast { msg: "x = 1" });
    world.fault_at(4_000 * MILLIS, Fault::Crash(voter));
    world.fault_at(4_020 * MILLIS, Fault::Recover(voter));
}

/// The two rules that a leader lease needs besides the promise.
#[derive(Clone, Copy)]
struct Rules {
    commits_first: bool,
    waits_after_restart: bool,
}

/// Reads at each leader that may, every 10 ms. Returns for each read whether it was stale, because
/// some node had delivered more.
fn local_reads(seed: u64, trouble: Trouble, rules: Rules) -> Vec<bool> {
    let Rules { commits_first, waits_after_restart } = rules;
    let node = Leased { raft: Raft::new(3), waits_after_restart, promised_until: 0, lease: (0, 0) };
    let mut world = World::new(seed, vec![node; 3]).with_network(Network::calm()).untraced();
    world.request_at(2 * SECONDS, A, Broadcast { msg: "x = 0" });
    world.run_until(3 * SECONDS).unwrap();
    let mut nodes = [A, B, C];
    nodes.sort_by_key(|&it| world.node(it).unwrap().log().role.unwrap() != "leader");
    trouble(&mut world, nodes);

    let (mut delivered, mut reads) = (0, Vec::new());
    for now in (300..550).map(|it| it * 10 * MILLIS) {
        world.run_until(now).unwrap();
        let up = nodes.iter().filter_map(|&it| world.node(it));
        let up: Vec<_> = up.map(|it| (it.lease, it.log())).collect();
        delivered = up.iter().filter_map(|it| it.1.commit_length).fold(delivered, u64::max);
        for ((term, expiry), log) in up {
            let own = log.commit_length.unwrap();
            let leads = log.role.as_deref() == Some("leader") && log.term == Some(term);
            let has_committed = log.entries[..own as usize].last().is_some_and(|it| it.1 == term);
            if leads && now < expiry && (has_committed || !commits_first) {
                reads.push(own < delivered);
            }
        }
    }
    reads
}

const BOTH: Rules = Rules { commits_first: true, waits_after_restart: true };

fn has_stale_read(trouble: Trouble, rules: Rules) -> bool {
    (0..10).any(|seed| local_reads(seed, trouble, rules).contains(&true))
}

#[test]
fn recorded_a_new_leader_with_a_lease_reads_stale_data_until_it_has_committed() {
    assert!(has_stale_read(crash_after_commit, Rules { commits_first: false, ..BOTH }));
    assert!(!has_stale_read(crash_after_commit, BOTH));
    assert!(local_reads(0, crash_after_commit, BOTH).len() > 50, "the new leader serves reads");
}

#[test]
fn recorded_a_promise_that_a_restart_erases_allows_stale_reads() {
    assert!(has_stale_read(restart_of_a_voter, Rules { waits_after_restart: false, ..BOTH }));
    assert!(!has_stale_read(restart_of_a_voter, BOTH));
}
