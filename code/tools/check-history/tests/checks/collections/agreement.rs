//! The command agrees with brute force on correct and on damaged histories. With `--nocapture`, the test prints how
//! many damaged histories of each kind were rejected.

use super::damage::{DAMAGES, Damage};
use super::runs::{self, Dice, Keys, System};
use super::{brute, said};
use crate::effort;

/// Each model and level, with the damage that its definition permits.
const CHECKS: [(&str, System, &[Damage]); 11] = [
    ("set", System::Set, &[]),
    ("set-full", System::Set, &[]),
    ("set-full --consistency linearizable", System::Set, &[]),
    ("broadcast", System::Broadcast, &[Damage::Doubled]),
    ("broadcast --consistency linearizable", System::Broadcast, &[Damage::Doubled]),
    ("total-queue", System::Queue, &[Damage::Doubled]),
    ("bank", System::Bank, &[Damage::FailedSeen]),
    ("bank --initial 10 --negative", System::Bank, &[Damage::FailedSeen]),
    ("g-counter", System::GCounter, &[]),
    ("pn-counter", System::PnCounter, &[]),
    ("unique-ids", System::Ids, &[Damage::Swapped]),
];

/// Compares the two verdicts for one history, and returns the exit status; `None` if the damage changed nothing.
fn compare(options: &str, system: System, damage: Option<Damage>, seed: u64) -> Option<u8> {
    let mut dice = Dice(seed << 8 | damage.map_or(255, |damage| damage as u64));
    let keys = [Keys::None, Keys::None, Keys::InValues, Keys::InFields][dice.below(4)];
    let mut ops = runs::correct(system, if keys == Keys::None { 1 } else { 2 }, &mut dice);
    if let Some(damage) = damage {
        let correct = ops.clone();
        damage.apply(system, &mut ops, &mut dice).filter(|()| ops != correct)?;
    }
    let text = runs::text(system, &ops, keys, &mut dice);
    let (words, status) = said(options, &text);
    let right = brute::status(system, options, &ops);
    assert_eq!(status, right, "--model {options}, {damage:?}, seed {seed}:\n{text}{words}");
    Some(status)
}

#[test]
fn every_model_agrees_with_brute_force_and_catches_each_kind_of_damage() {
    // With fewer seeds, the rarest kinds of damage would not occur.
    let seeds = if effort::thorough() { 20_000 } else { 100 };
    let names = DAMAGES.map(|damage| format!("{damage:?}")).join(" | ");
    let mut table = format!("| rejected / damaged | none | {names} |\n");
    for (options, system, permitted) in CHECKS {
        let statuses = |damage| -> Vec<u8> {
            (0..seeds).filter_map(|seed| compare(options, system, damage, seed)).collect()
        };
        let correct = statuses(None);
        assert!(!correct.contains(&1), "{options} rejects a correct history");
        assert!(correct.contains(&0) && correct.contains(&2), "{options}: {correct:?}");
        table += &format!("| {options} | 0 / {seeds} |");
        for damage in DAMAGES {
            if !damage.applies_to(system) {
                table += " |";
                continue;
            }
            let damaged = statuses(Some(damage));
            let rejected = damaged.iter().filter(|status| **status == 1).count();
            assert!(!damaged.is_empty(), "{options}: {damage:?} never occurs");
            assert_eq!(rejected == 0, permitted.contains(&damage), "{options}: {damage:?}");
            table += &format!(" {rejected} / {} |", damaged.len());
        }
        table.push('\n');
    }
    println!("{table}");
}
