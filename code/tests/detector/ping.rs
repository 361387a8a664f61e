//! The failure detector of the lecture: one node pings another, and waits for the reply.

/*
ANCHOR: pseudocode
initially
    suspected ← false                 -- the label of the watched node

every period
    send Ping to the watched node
    start timer Deadline              -- the timeout, shorter than period

on timeout of Deadline
    suspected ← true

on receiving Ping from sender
    send Reply to sender

on receiving Reply
    cancel timer Deadline
    suspected ← false
ANCHOR_END: pseudocode
*/

use distsys::draw::Style;
use distsys::draw::annotations::{Annotations, Events};
use distsys::layer::names::{A, B};
use distsys::layer::*;
use distsys::service::{Deliver, FailureDetector, FairLossLink, Suspicion};
use distsys::sim::{Fate, Fault, PacketId, Script, Trace, World};
use distsys::spec::failure_detector::{strong_accuracy, strong_completeness};
use serde::{Deserialize, Serialize};
use tests::golden;

const PERIOD: Time = 70 * MILLIS;
const TIMEOUT: Time = 30 * MILLIS;
const WATCHED: NodeId = B;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Pinger {
    suspected: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Message {
    Ping,
    Reply,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
enum Timer {
    NextPing,
    Deadline,
}

impl Pinger {
    /// Labels the watched node, and tells the application if the label has changed.
    fn set_suspected(&mut self, suspected: bool, ctx: &mut Context<Self>) {
        if std::mem::replace(&mut self.suspected, suspected) != suspected {
            let change = if suspected { Suspicion::Suspect } else { Suspicion::Restore };
            ctx.indicate(change(WATCHED));
        }
    }
}

impl Layer for Pinger {
    type Implements = FailureDetector;
    type Uses = FairLossLink<Message>;
    type Timer = Timer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::PartiallySynchronous);

    fn on_start(&mut self, ctx: &mut Context<Self>) {
        if ctx.me != WATCHED {
            self.on_timeout(Timer::NextPing, ctx);
        }
    }

    fn on_request(&mut self, request: Never, _: &mut Context<Self>) {
        match request {}
    }

    // ANCHOR: handlers
    /// It is time for the next ping, or the reply is overdue.
    fn on_timeout(&mut self, timer: Timer, ctx: &mut Context<Self>) {
        match timer {
            // ANCHOR: beside every
            Timer::NextPing => {
                ctx.send(WATCHED, Message::Ping);
                ctx.set_timer(Timer::Deadline, TIMEOUT..TIMEOUT + 1);
                ctx.set_timer(Timer::NextPing, PERIOD..PERIOD + 1);
            }
            // ANCHOR: beside on timeout of Deadline
            Timer::Deadline => self.set_suspected(true, ctx),
        }
    }

    /// A ping or a reply arrives.
    fn on_receive(&mut self, packet: Deliver<Message>, ctx: &mut Context<Self>) {
        match packet.msg {
            // ANCHOR: beside on receiving Ping
            Message::Ping => ctx.send(packet.from, Message::Reply),
            // ANCHOR: beside on receiving Reply
            Message::Reply => {
                ctx.cancel_timer(Timer::Deadline);
                self.set_suspected(false, ctx);
            }
        }
    }
    // ANCHOR_END: handlers

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

/// Plays the first two pings.
fn two_pings(script: Script) -> Trace<Pinger> {
    let mut world = World::new(0, vec![Pinger::default(); 2]).with_script(script);
    world.run_until(2 * PERIOD - MILLIS).unwrap();
    world.trace()
}

fn with_faults(faults: &[(u64, Fault)]) -> Trace<Pinger> {
    let faults = faults.iter().map(|(ms, fault)| (ms * MILLIS, fault.clone())).collect();
    two_pings(Script { faults: Some(faults), ..Script::calm() })
}

fn with_second_reply(fate: Fate) -> Trace<Pinger> {
    let reply = PacketId { from: B, to: A, ordinal: 2, copy: 0 };
    two_pings(Script { fates: [(reply, fate)].into(), ..Script::calm() })
}

/// Spans A's wait for the second reply.
fn annotations(run: &Events) -> Annotations {
    let deadline = run.timeouts().containing("Deadline");
    Annotations::new()
        .omit(&run.timeouts().containing("NextPing"))
        .label(&run.sends().containing("Ping"), "ping")
        .label(&run.sends().containing("Reply"), "reply")
        .wait(&run.at(A).sends().last(), &deadline, "no reply")
        .label(&deadline, "timeout")
}

#[test]
fn a_ping_detects_a_crash() {
    let trace = with_faults(&[(40, Fault::Crash(B))]);
    assert_eq!((strong_accuracy(&trace), strong_completeness(&trace)), (Ok(()), Ok(())));
    let trace = trace.text();
    let caption = "B has crashed, so the second ping gets no reply. When the timeout expires, A \
                   suspects B.";
    let marks = annotations(&Events::of(&trace));
    golden::check_figure("detector-ping-crash", caption, &trace, &Style::default(), &marks);
}

#[test]
fn a_late_reply_causes_a_temporary_mistake() {
    let trace = with_second_reply(Fate::After(vec![40 * MILLIS]));
    assert!(strong_accuracy(&trace).is_err());
    let trace = trace.text();
    let run = Events::of(&trace);
    let marks = annotations(&run)
        .wrong(&run.deliveries().containing("Suspect"))
        .label(&run.deliveries().containing("Restore"), "label B correct");
    let caption = "B is running, but its reply is delayed. Up to the timeout, A sees exactly what \
                   it saw when B crashed, so it gives B the wrong label.";
    golden::check_figure("detector-ping-late", caption, &trace, &Style::default(), &marks);
}

#[test]
fn a_crash_a_pause_a_loss_and_a_delay_look_alike_until_the_timeout() {
    let runs = [
        with_faults(&[(40, Fault::Crash(B))]),
        with_faults(&[(40, Fault::Pause(B)), (120, Fault::Resume(B))]),
        with_second_reply(Fate::Lost),
        with_second_reply(Fate::After(vec![40 * MILLIS])),
    ];
    let views = runs.map(|mut trace| {
        trace.records.retain(|record| record.at <= PERIOD + TIMEOUT);
        distsys::spec::view::view(&trace, A)
    });
    assert!(views.iter().all(|view| *view == views[0]));
}

#[test]
fn a_crash_and_recovery_between_two_pings_goes_unnoticed() {
    let trace = with_faults(&[(40, Fault::Crash(B)), (50, Fault::Recover(B))]).text();
    assert!(Events::of(&trace).deliveries().indexes().is_empty());
}

#[test]
fn false_suspicions_stop_only_after_the_last_asynchronous_period() {
    // In each period, one reply is late. Returns how often A suspects B in the second half of 40 pings.
    let late_suspicions = |periods: u64| {
        let reply = |ordinal| PacketId { from: B, to: A, ordinal, copy: 0 };
        let late = (1..=periods).map(|period| (reply(4 * period), Fate::After(vec![TIMEOUT])));
        let script = Script { fates: late.collect(), ..Script::calm() };
        let mut world = World::new(0, vec![Pinger::default(); 2]).with_script(script);
        world.run_until(40 * PERIOD).unwrap();
        let trace = world.trace().text();
        let suspicions = Events::of(&trace).deliveries().containing("Suspect");
        suspicions.during(20 * PERIOD / MILLIS..).indexes().len()
    };
    assert_eq!(late_suspicions(5), 0);
    assert_eq!(late_suspicions(10), 5);
}
