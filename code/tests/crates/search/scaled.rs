//! The rules that take their scale from the program, each with a program whose sizes no fixed run would meet.

use contract::layer::names::{A, B, C};
use contract::layer::{MILLIS, NodeId, SECONDS, Time};
use description::prelude::{
    Algorithm, Context, Deliver, Events, FairLossLink, Interface, Layer, Model, Nodes, Timing,
    network,
};
use scenarios::{Run, Scenario, scenarios};
use search::{LARGE, Rule};
use simulator::{Record, Text, What};
use std::collections::BTreeSet;
use tests::strict::Strict;

/// Asks B until it answers, at this interval.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Asker(Time);

impl Layer for Asker {
    type Implements = Interface<(), ()>;
    type Uses = FairLossLink<()>;
    type Timer = ();
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, (): (), ctx: &mut Context<Self>) {
        self.on_timeout((), ctx);
    }

    fn on_timeout(&mut self, (): (), ctx: &mut Context<Self>) {
        ctx.send(B, ());
        ctx.set_timer((), self.0..self.0 + 1);
    }

    fn on_receive(&mut self, Deliver { from, .. }: Deliver<()>, ctx: &mut Context<Self>) {
        if ctx.me == B {
            ctx.send(from, ());
        } else {
            ctx.cancel_timer(());
            ctx.indicate(());
        }
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

fn asking(interval: Time) -> Scenario {
    let workload = |_| vec![(MILLIS, A, ()), (50 * MILLIS, C, ())];
    let is_answered =
        |events: &Events<(), ()>| events.indications().next().map(drop).ok_or("no answer".into());
    let algorithm = Algorithm::new("Asking", move |n| Asker(interval).over(network(n)), workload);
    algorithm.liveness("somebody gets an answer", is_answered).own_scenario().unwrap()
}

fn of_the_course(name: &str) -> Scenario {
    scenarios().into_iter().find(|scenario| scenario.name == name).unwrap()
}

fn runs(scenario: &Scenario, rule: Rule) -> Vec<Run> {
    let (base, allow) = (Run::new(scenario, 0), |run: &Run| scenario.allowed_in(run));
    let make =
        |number| rule.run((scenario, std::slice::from_ref(&base)), number, &allow, &mut |_| ());
    (0..rule.runs(scenario, allow(&base))).map(|number| make(number).unwrap()).collect()
}

fn records(scenario: &Scenario, run: &Run) -> Vec<Record<Text>> {
    let mut world = scenario.open(run).unwrap();
    run.finish(&mut *world).unwrap();
    world.trace().records
}

#[test]
fn a_packet_arrives_just_as_a_timer_is_due_however_long_that_is() {
    for interval in [70 * MILLIS, 7 * SECONDS, 420 * SECONDS] {
        let scenario = asking(interval);
        let is_just_then = |record: &Record<Text>| {
            let distance = |asked: Time| record.at.abs_diff(asked + interval);
            matches!(record.what, What::Receive { .. })
                && distance(MILLIS).min(distance(50 * MILLIS)) <= 1
        };
        let mut all = runs(&scenario, Rule::Deadlines).into_iter();
        assert!(all.any(|run| records(&scenario, &run).iter().any(is_just_then)), "{interval}");
    }
}

#[test]
fn an_absence_outlasts_a_timer_of_more_than_an_hour() {
    let interval = 5_000 * SECONDS;
    let scenario = asking(interval);
    let heals_late =
        |record: &Record<Text>| matches!(record.what, What::Heal { .. }) && record.at > interval;
    let mut all = runs(&scenario, Rule::Absence).into_iter();
    assert!(all.any(|run| records(&scenario, &run).iter().any(heals_late)));
}

#[test]
fn a_verdict_waits_for_a_slow_timer_up_to_its_limit() {
    let is_answered = |interval| {
        let scenario = asking(interval);
        let script =
            r#"{"faults": [[0, {"Cut": [[0, 2], [1]]}], [100000000, {"Heal": [[0, 2], [1]]}]]}"#;
        let run = Run::new(&scenario, 1).with_script(serde_json::from_str(script).unwrap());
        run.permanently_broken(&scenario).unwrap().is_empty()
    };
    assert_eq!(
        [10, 3_000, 4_000].map(|seconds| is_answered(seconds * SECONDS)),
        [true, true, false]
    );
}

#[test]
fn every_set_of_nodes_stays_down_in_some_run() {
    let scenario = asking(100 * MILLIS);
    let crashed = |run: Run| -> BTreeSet<NodeId> {
        let all = records(&scenario, &run).into_iter();
        all.filter(|record| matches!(record.what, What::Crash { .. }))
            .map(|record| record.node)
            .collect()
    };
    let sets: BTreeSet<_> = runs(&scenario, Rule::Losses).into_iter().map(crashed).collect();
    assert_eq!(sets.len(), 6, "{sets:?}");
}

#[test]
fn a_node_misses_more_than_1024_messages_at_once() {
    let scenario = of_the_course("fifo-link");
    let records = records(&scenario, &runs(&scenario, Rule::Backlog(LARGE))[0]);
    let before_any_delivery =
        records.iter().take_while(|record| !matches!(record.what, What::Deliver { .. }));
    assert!(
        before_any_delivery.filter(|record| matches!(record.what, What::Request { .. })).count()
            > 1_024
    );
}
