//! What a search makes of runs that are undecided or excused.

use algorithms::link::Retransmit;
use contract::layer::names::{A, B};
use contract::layer::{MILLIS, Service};
use contract::service::{ReliableLink, SendTo};
use properties::{Kind, Verdict, Violation};
use scenarios::{Definition, Guarantee, Outcome, Parameter, Premise, Run, Scenario};
use search::{Budget, Guided, Search};
use simulator::{TraceOf, What};
use std::sync::Arc;
use tests::strict::Strict;

const NODES: &[Parameter] =
    &[Parameter { name: "nodes", about: "", default: 3, least: 3, most: 3 }];
const BUDGET: Budget = Budget::USUAL.with_events(4_000);

type Link = ReliableLink<u8>;

fn scenario(check: fn(&TraceOf<Link>) -> Outcome, premise: Option<Premise>) -> Scenario {
    let mut definition = Definition::new("link", "A link");
    let guarantee = Guarantee { name: "checked", says: "", kind: Kind::Safety };
    definition.oblige(guarantee, Arc::new(check)).premise = premise;
    let workload = |_: &_| Ok(vec![(MILLIS, A, SendTo { to: B, msg: 7 })]);
    Scenario::of(definition, NODES, |_| vec![Retransmit::new(3); 3], workload)
}

fn nobody_crashes<S: Service>(trace: &TraceOf<S>) -> Verdict {
    match trace.records.iter().position(|it| matches!(it.what, What::Crash { .. })) {
        Some(at) => Err(Violation { explanation: "a crash".into(), records: vec![at as u64] }),
        None => Ok(()),
    }
}

#[test]
fn a_check_that_gives_up_is_neither_broken_nor_a_pass() {
    let scenario = scenario(|_| Outcome::Undecided("it is too hard".into()), None);
    let run = Run::new(&scenario, 1);
    assert!(run.verdict(&scenario).unwrap().outcomes()[0].1.is_undecided());
    assert_eq!(run.strictly_broken(&scenario), Ok(Vec::new()));
    let mut search = Search::new(&scenario).unwrap();
    assert_eq!(search.run(BUDGET), Ok(None));
    assert!(search.is_undecided());
}

#[test]
fn a_premise_excuses_the_run_that_breaks_the_guarantee_without_it() {
    let strict = scenario(|trace| nobody_crashes::<Link>(trace).into(), None);
    let run = Search::new(&strict).unwrap().repeat(1..=50).unwrap().expect("a node crashes");
    assert!(run.verdict(&strict).unwrap().outcomes()[0].1.is_broken());

    let lenient = scenario(|trace| nobody_crashes::<Link>(trace).into(), Some(Premise::NoCrash));
    assert_eq!(run.verdict(&lenient).unwrap().outcomes()[0].1, Outcome::Excused("a node crashes"));
    let mut search = Search::new(&lenient).unwrap();
    assert_eq!(search.run(BUDGET), Ok(None));
    assert!(!search.is_undecided());
}

#[test]
fn an_excused_find_does_not_end_an_aimed_search() {
    let runs_of_the_aimed_search = |scenario: &Scenario| {
        let run = Run::new(scenario, 1).with_faults("crashes=1".parse().unwrap());
        let mut search = Guided::new(scenario, [run], 1);
        (search.search(4_000).unwrap().is_some(), search.tried.runs)
    };
    let (is_found, until_found) =
        runs_of_the_aimed_search(&scenario(|trace| nobody_crashes::<Link>(trace).into(), None));
    assert!(is_found);
    let lenient = scenario(|trace| nobody_crashes::<Link>(trace).into(), Some(Premise::NoCrash));
    let (is_found, runs) = runs_of_the_aimed_search(&lenient);
    assert!(
        !is_found && runs > 3 * until_found,
        "{runs} runs, and {until_found} until the first crash"
    );
}
