//! A search on all cores finds what a search on one core finds.

use scenarios::links::scenarios;
use scenarios::{Run, Scenario, search};
use search::search_in_parallel;
use simulator::{FaultMenu, Network, Rate, What};
use std::sync::atomic::{AtomicU32, Ordering};

fn fifo() -> Scenario {
    scenarios().into_iter().find(|scenario| scenario.name == "fifo-link").unwrap()
}

fn lossy(percent: u32) -> FaultMenu {
    FaultMenu::of_network(Network { loss: Rate::percent(percent), ..Network::reliable() })
}

#[test]
fn seeds_searched_in_parallel_give_the_same_answer_as_one_after_another() {
    let fifo = fifo();
    let run = Run::new(&fifo, 0).with("messages", 4).with_faults(lossy(30));
    // The more losses are required, the later the first seed that has them. No seed has 1,000.
    let mut seeds = Vec::new();
    for losses in [0, 12, 16, 18, 20, 22, 24, 1_000] {
        let wanted = |report: &scenarios::Report| {
            let lost = |record: &&simulator::Record<_>| matches!(record.what, What::Lose { .. });
            report.trace.records.iter().filter(lost).count() >= losses
        };
        let one_by_one = search(&fifo, &run, 0..600, wanted).unwrap();
        let together = search_in_parallel(&fifo, &run, 0..600, wanted).unwrap();
        let runs = [&one_by_one, &together].map(|found| found.as_ref().map(|(run, _)| run.clone()));
        assert_eq!(runs[0], runs[1], "{losses} losses");
        let traces = [one_by_one, together].map(|found| found.map(|(_, report)| report.trace));
        assert_eq!(traces[0], traces[1], "{losses} losses");
        seeds.push(runs[0].as_ref().map(|run| run.seed));
    }
    assert!(seeds.is_sorted_by_key(|seed| seed.unwrap_or(u64::MAX)), "{seeds:?}");
    let late = seeds.iter().flatten().any(|&seed| seed > 256);
    assert!(seeds[0] == Some(0) && late && seeds[7].is_none(), "{seeds:?}");
}

#[test]
fn a_run_that_does_not_fit_is_refused_in_parallel_too() {
    let fifo = fifo();
    let run = Run::new(&fifo, 0).with("messages", 1_000_000);
    let errors = [
        search(&fifo, &run, 0..9, |_| true).map(|_| ()),
        search_in_parallel(&fifo, &run, 0..9, |_| true).map(|_| ()),
    ];
    assert!(errors[0].is_err() && errors[0] == errors[1], "{errors:?}");
}

#[test]
fn the_first_seed_is_found_though_a_later_one_is_found_sooner() {
    let fifo = fifo();
    let run = Run::new(&fifo, 0).with("messages", 4).with_faults(lossy(30));
    let slow: Vec<_> = run.endings(fifo.parameters(&run.parameters).unwrap().nodes());
    let slow: Vec<_> = slow.iter().map(|run| run.played_trace(&fifo).unwrap()).collect();
    let found = AtomicU32::new(0);
    let wanted = |report: &scenarios::Report| {
        if slow.contains(&report.trace) {
            // Waits until another thread has found a later seed, but not forever, because there may
            // be no other thread.
            let alone = || found.load(Ordering::SeqCst) == 0;
            (0..1_000_000).take_while(|_| alone()).for_each(|_| std::thread::yield_now());
            return false;
        }
        found.fetch_add(1, Ordering::SeqCst);
        true
    };
    let (first, _) = search_in_parallel(&fifo, &run, 0..200, wanted).unwrap().unwrap();
    assert_eq!(first.seed, 1);
}
