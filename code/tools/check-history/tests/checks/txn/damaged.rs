//! Every model at every level agrees with brute force, on random histories that are then damaged.

use crate::txn::brute::holds;
use crate::txn::damage::Damage;
use crate::txn::{files, names};
use crate::{effort, golden};
use benches::database::{self, Draws, Engine, History, Shape};
use histories::txn::{
    Action, Guarantee, Level, Report, STEPS, Serializability, Store, check, judge,
};

const ENGINES: [Engine; 5] =
    [Engine::Serial, Engine::Lagging, Engine::Snapshots, Engine::Latest, Engine::InPlace];

/// Returns a history of three to five transactions. For `long-fork`, each key is written only once.
fn sample(model: &str, store: Store, draws: &mut Draws) -> History {
    let (keys, writes) = if model == "long-fork" { (2, 1) } else { (1 + draws.below(3), 50) };
    let engine = ENGINES[draws.below(ENGINES.len())];
    let (transactions, clients) = (3 + draws.below(3), 1 + draws.below(4));
    let shape = Shape { store, engine, transactions, clients, keys, writes, trouble: 8 };
    database::history(shape, draws.below(usize::MAX) as u64)
}

/// Compares all verdicts and findings with brute force. Returns the number of levels that hold.
fn compare(store: Store, history: &History) -> usize {
    let levels = Guarantee::ALL;
    let kept = levels.iter().take_while(|level| holds(store, **level, history)).count();
    let reports: Vec<_> =
        levels.iter().map(|it| judge(store, *it, history, STEPS).unwrap()).collect();
    for (at, report) in reports.iter().enumerate() {
        let fits = match report {
            Report::Holds(proof) => at < kept && proof.guarantee >= levels[at],
            Report::Broken { findings, holds } => {
                at >= kept
                    && *report == reports[kept]
                    && findings[0].rules_out == levels[kept]
                    && *holds == levels[..kept].last().copied()
            }
            _ => false,
        };
        assert!(fits, "{kept} levels hold, but {:?} gives {report:?} for {history:?}", levels[at]);
    }
    assert!(
        levels[kept..].iter().skip(1).all(|level| !holds(store, *level, history)),
        "{history:?}"
    );
    if let Some(Report::Broken { findings, .. }) = reports.last() {
        names::verify(store, history, findings);
    }
    for (level, at) in [(Level::Serializable, 3), (Level::StrictSerializable, 4)] {
        let verdict = check(store, level, history, STEPS).unwrap();
        assert_eq!(matches!(verdict, Serializability::Serializable(_)), at < kept, "{history:?}");
    }
    kept
}

/// Compares the exit status of the command at each of these levels with the number of levels that hold.
fn compare_command(model: &str, store: Store, history: &History, kept: usize) {
    let text = files::edn(store, history);
    let has_reads =
        history.iter().flat_map(|it| &it.actions).any(|it| matches!(it, Action::Read(..)));
    for (at, level) in files::LEVELS.iter().enumerate() {
        if model != "long-fork" || *level == "snapshot-isolation" {
            let (said, status) = files::said(&format!("{model} --consistency {level}"), &text);
            let expected = if has_reads { u8::from(at >= kept) } else { 2 };
            assert_eq!(status, expected, "{level}: {said}\n{text}");
        }
    }
}

/// Returns a table with a row for each damage: the number of damaged histories, and for each level the number of those
/// that satisfied it before the damage and are refuted after it.
fn table(model: &str, store: Store) -> String {
    let mut draws = Draws(33);
    let mut rows = [(0, [0; 5]); Damage::ALL.len()];
    for round in 0..effort::seeds(600, 9_000) {
        let history = sample(model, store, &mut draws);
        let before = compare(store, &history);
        for (damage, (all, caught)) in Damage::ALL.iter().zip(&mut rows) {
            // Some damage needs rare histories, so the common kinds take turns.
            let is_common = *damage <= Damage::OwnFuture && *damage != Damage::Future;
            let damaged = damage.done_to(store, &history, &mut draws);
            let Some(damaged) = damaged.filter(|_| !is_common || round % 3 == 0) else { continue };
            let after = compare(store, &damaged);
            *all += 1;
            (after..before).for_each(|level| caught[level] += 1);
            if *all % 8 == 0 {
                compare_command(model, store, &damaged, after);
            }
        }
    }
    let row = |(damage, (all, caught)): (&Damage, (u32, [u32; 5]))| {
        let Some(weakest) = weakest_to_catch(model, *damage) else { return String::new() };
        assert!(
            caught[weakest..].iter().all(|it| *it > 0),
            "{model}, {damage:?}: {caught:?} of {all}"
        );
        let name = format!("{damage:?}").to_lowercase().replace("own", "own ");
        format!("| {model} | {name} | {all} | {} |\n", caught.map(|it| it.to_string()).join(" | "))
    };
    Damage::ALL.iter().zip(rows).map(row).collect()
}

/// Returns the index of the weakest level at which the damage must be caught often; `None` if it cannot occur.
fn weakest_to_catch(model: &str, damage: Damage) -> Option<usize> {
    match (damage, model) {
        (Damage::Doubled, "rw-register" | "long-fork") | (Damage::Intermediate, "long-fork") => {
            None
        }
        (Damage::Invented | Damage::OwnFuture | Damage::Doubled, _)
        | (Damage::Dropped | Damage::Swapped, "list-append") => Some(0),
        (Damage::Failed | Damage::Intermediate, _) => Some(1),
        (Damage::Future | Damage::Stale, "long-fork") => Some(4),
        _ => Some(2),
    }
}

fn agrees(model: &str, store: Store) {
    let table = table(model, store);
    print!("{table}");
    if effort::usual() {
        golden::check(&format!("txn-damage-{model}.md"), table.trim_end());
    }
}

#[test]
fn list_append() {
    agrees("list-append", Store::Lists);
}

#[test]
fn rw_register() {
    agrees("rw-register", Store::Registers);
}

#[test]
fn long_fork() {
    agrees("long-fork", Store::Registers);
}

/// Long histories are beyond brute force, but each engine is known to keep one level, and is seen to break the next.
#[test]
fn long_histories_have_the_level_of_their_database() {
    for store in [Store::Lists, Store::Registers] {
        for (engine, level) in ENGINES.into_iter().zip(Guarantee::ALL.iter().rev()).take(4) {
            let (transactions, clients, keys, writes, trouble) = (1_000, 10, 10, 40, 20);
            let shape = Shape { store, engine, transactions, clients, keys, writes, trouble };
            let history = database::history(shape, 1);
            for asked in Guarantee::ALL {
                // A small budget shows that the search does not wander.
                match judge(store, *asked, &history, STEPS / 10).unwrap() {
                    Report::Holds(_) if asked <= level => {}
                    Report::Broken { holds, .. } if asked > level && holds == Some(*level) => {}
                    report => panic!("{store:?}, {engine:?}, {asked:?}: {report:?}"),
                }
            }
        }
    }
}
