//! The conditions that section 6.2.1 attaches to the pseudocode. Each run fails without its
//! condition, and passes with it.

use crate::claims::{append, catch_up, heartbeat, receive, restart, role, talk, win};
use distsys::layer::*;
use distsys::lectures::raft::{Run, Word, elect, world_of};
use distsys::node::names::{A, B, C};
use distsys::raft::course::{ELECTION, Packet, Raft, RaftState, RaftWrite, Timer};
use distsys::service::{Broadcast, Deliver, FairLossLink, FifoTotalOrderBroadcast, SendTo};
use distsys::sim::Fault;
use distsys::spec::raft::committed_is_kept;

/// A way in which a node is less careful than ours.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Flaw {
    GrantsItsOwnRequest,
    ForwardsOnce,
    TruncatesToThePrefix,
    DeliversFirst,
}

/// Raft, with its effects changed to those of a node with the flaw.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Flawed(Raft<Word>, Option<Flaw>);

impl Flawed {
    /// Passes on the effects of an event, which is the receipt of `packet` if there is one.
    fn inside(
        &mut self,
        packet: Option<&Packet<Word>>,
        ctx: &mut Context<Self>,
        event: impl FnOnce(&mut Raft<Word>, &mut Context<Raft<Word>>),
    ) {
        let mut effects = Vec::from_iter(ctx.inside(|ctx| event(&mut self.0, ctx)).1);
        if self.1 == Some(Flaw::DeliversFirst) {
            effects.sort_by_key(|it| matches!(it, Effect::Store(RaftWrite::Commit { .. })));
        }
        // Only the guard of part 2 leaves a request without a response.
        if self.1 == Some(Flaw::GrantsItsOwnRequest)
            && matches!(packet, Some(Packet::VoteRequest(_)))
            && effects.is_empty()
        {
            ctx.set_timer(Timer::Election, ELECTION);
        }
        for effect in effects {
            match (effect, packet) {
                (Effect::Store(RaftWrite::Truncate(length)), Some(Packet::LogRequest(request)))
                    if self.1 == Some(Flaw::TruncatesToThePrefix) =>
                {
                    ctx.store(RaftWrite::Truncate(request.prefix_len));
                    for entry in &request.suffix[..(length - request.prefix_len) as usize] {
                        ctx.store(RaftWrite::Append(entry.clone()));
                    }
                }
                (Effect::Request(SendTo { msg: Packet::Forward(_), .. }), _)
                    if self.1 == Some(Flaw::ForwardsOnce) => {}
                (Effect::Request(request), _) => ctx.request(request),
                (Effect::Store(write), _) => ctx.store(write),
                (Effect::SetTimer(timer, after), _) => ctx.set_timer(timer, after),
                (Effect::CancelTimer(timer), _) => ctx.cancel_timer(timer),
                (Effect::Indicate(delivery), _) => ctx.indicate(delivery),
            }
        }
    }
}

impl Layer for Flawed {
    type Implements = FifoTotalOrderBroadcast<Word>;
    type Uses = FairLossLink<Packet<Word>>;
    type Timer = Timer;
    type Stable = RaftState<Word>;
    const MODEL: Model = <Raft<Word> as Layer>::MODEL;

    fn on_start(&mut self, ctx: &mut Context<Self>) {
        self.inside(None, ctx, Layer::on_start);
    }

    fn on_request(&mut self, request: Broadcast<Word>, ctx: &mut Context<Self>) {
        // The first `Forward` is sent in any case.
        let flaw = self.1.take();
        self.inside(None, ctx, |raft, ctx| raft.on_request(request, ctx));
        self.1 = flaw;
    }

    fn on_timeout(&mut self, timer: Timer, ctx: &mut Context<Self>) {
        self.inside(None, ctx, |raft, ctx| raft.on_timeout(timer, ctx));
    }

    fn on_receive(&mut self, packet: Deliver<Packet<Word>>, ctx: &mut Context<Self>) {
        self.inside(Some(&packet.msg.clone()), ctx, |raft, ctx| raft.on_receive(packet, ctx));
    }

    fn on_recovery(mut node: Self, kept: RaftState<Word>, ctx: &mut Context<Self>) -> Self {
        node.inside(None, ctx, |raft, ctx| *raft = Layer::on_recovery(raft.clone(), kept, ctx));
        node
    }

    fn facts(&self) -> Vec<Fact> {
        Layer::facts(&self.0)
    }
}

fn start(flaw: Option<Flaw>, requests: &[(NodeId, Word)]) -> Run<Flawed> {
    Run::new(world_of(Flawed(Raft::new(3), flaw), 3, requests))
}

#[test]
fn recorded_a_leader_that_grants_its_own_late_request_deposes_itself() {
    let role_in_the_end = |flaw| {
        let mut run = start(flaw, &[]);
        run.time_out(A, "Election").unwrap();
        run.exchange(A, B).unwrap();
        assert_eq!(role(&run, A), "leader");
        receive(&mut run, A, A, "VoteRequest");
        // This fails unless the timer is running.
        let _ = run.time_out(A, "Election");
        role(&run, A)
    };
    assert_eq!(role_in_the_end(Some(Flaw::GrantsItsOwnRequest)), "candidate");
    assert_eq!(role_in_the_end(None), "leader");
}

#[test]
fn recorded_a_message_is_lost_with_its_leader_or_without_one_unless_it_is_resubmitted() {
    let deliveries = |flaw, has_leader| {
        let mut run = start(flaw, &[(B, "b")]);
        if has_leader {
            elect(&mut run, A, &[B, C]).unwrap();
            talk(&mut run, A, &[B, C]);
        }
        run.ask(0).unwrap();
        assert_eq!(run.pass(B, A).unwrap(), has_leader);
        run.apply_fault(Fault::Crash(A)).unwrap();
        run.lose_all().unwrap();
        win(&mut run, C, &[B]);
        (0..3).for_each(|_| heartbeat(&mut run, C, &[B]));
        run.trace().delivered(B).len()
    };
    for has_leader in [false, true] {
        assert_eq!(deliveries(Some(Flaw::ForwardsOnce), has_leader), 0);
        assert_eq!(deliveries(None, has_leader), 1);
    }
}

#[test]
fn recorded_a_crash_after_truncating_to_the_prefix_loses_a_committed_entry() {
    let is_kept = |flaw, tear| {
        // Only A and C have the committed entry a. It is followed by c at A, and by b at C.
        let mut run = start(flaw, &[(A, "a"), (C, "b"), (A, "c")]);
        win(&mut run, A, &[B]);
        append(&mut run, 0, A, &[C]);
        win(&mut run, C, &[B]);
        append(&mut run, 1, C, &[]);
        catch_up(&mut run, A);
        win(&mut run, A, &[B]);
        append(&mut run, 2, A, &[]);
        restart(&mut run, A);
        win(&mut run, A, &[B]);

        // Two rejections make A back up beyond the conflict.
        (0..2).for_each(|_| run.time_out(A, "Heartbeat").unwrap());
        (0..2).for_each(|_| receive(&mut run, A, C, "prefix_len: 2"));
        (0..2).for_each(|_| receive(&mut run, C, A, "success: false"));
        run.apply_fault(Fault::CrashTearing(C, tear)).unwrap();
        receive(&mut run, A, C, "prefix_len: 0");
        run.apply_fault(Fault::Recover(C)).unwrap();
        committed_is_kept(&run.trace()).is_ok()
    };
    assert!((0..4).any(|tear| !is_kept(Some(Flaw::TruncatesToThePrefix), tear)));
    assert!((0..4).all(|tear| is_kept(None, tear)));
}

#[test]
fn recorded_a_crash_between_storing_and_delivering_repeats_or_skips_the_delivery() {
    let deliveries = |flaw| {
        let mut run = start(flaw, &[(A, "a")]);
        win(&mut run, A, &[B]);
        append(&mut run, 0, A, &[B]);
        run.time_out(A, "Heartbeat").unwrap();
        // B restarts its timer, takes the first of the two steps, and crashes.
        run.apply_fault(Fault::CrashWithin(B, 2)).unwrap();
        receive(&mut run, A, B, "leader_commit: 1");
        run.apply_fault(Fault::Recover(B)).unwrap();
        heartbeat(&mut run, A, &[B]);
        run.trace().delivered(B).len()
    };
    assert_eq!(deliveries(Some(Flaw::DeliversFirst)), 2);
    assert_eq!(deliveries(None), 0);
}
