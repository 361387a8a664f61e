//! Every model at every level against brute force. `--nocapture` prints the table of damages.

use super::damage::{ALL, Damage};
use super::made::{Dice, History, made};
use super::{brute, said};
use crate::effort;
use std::collections::BTreeMap;

const LEVELS: [&str; 5] =
    ["linearizable", "sequential", "causal", "read-your-writes", "monotonic-reads"];

/// Damages the history up to three times in the same way, and returns whether it has changed.
fn damaged(history: &mut History, damage: Damage, dice: &mut Dice) -> bool {
    let before = history.text(false);
    for _ in 0..=dice.below(3) {
        (0..4).find_map(|_| damage.strike(history, dice));
    }
    history.text(false) != before
}

/// Compares the command with brute force at each level, and returns the verdicts.
fn compare(history: &History, levels: &[&str], seed: u64) -> Vec<bool> {
    let text = history.text(seed.is_multiple_of(3));
    let verdicts: Vec<bool> = levels.iter().map(|level| brute::holds(history, level)).collect();
    for (level, holds) in levels.iter().zip(&verdicts) {
        let options = history.options(level);
        let (words, status) = said(&options, &text);
        assert_eq!(status, u8::from(!holds), "seed {seed}: --model {options}\n{text}{words}");
        let ruled_out = words.split_once("This rules out:").map_or("", |(_, rest)| rest);
        let is_wrong = |(level, holds): (&&str, &bool)| *holds && ruled_out.contains(level);
        assert!(!levels.iter().zip(&verdicts).any(is_wrong), "seed {seed}:\n{text}{words}");
    }
    verdicts
}

/// Checks a model, and that each kind of damage occurs and is caught at each level.
fn agrees(model: &'static str) {
    let damages: Vec<Damage> = ALL.into_iter().filter(|damage| damage.concerns(model)).collect();
    // For each level and damage, how many histories were rejected, and how many there were.
    let mut table: BTreeMap<(usize, Damage), (u64, u64)> = BTreeMap::new();
    for seed in 0..effort::seeds(800, 16_000) {
        let dice = &mut Dice(seed);
        let is_unique = dice.below(4) > 0;
        let levels = &LEVELS[..if model == "register" && is_unique { 5 } else { 2 }];
        let mut history = made(model, 4 + dice.below(7), is_unique, dice);
        if seed.is_multiple_of(8) {
            assert!(!compare(&history, levels, seed).contains(&false), "seed {seed}");
        }
        let damage = damages[seed as usize % damages.len()];
        if damaged(&mut history, damage, dice) {
            for (level, holds) in compare(&history, levels, seed).into_iter().enumerate() {
                let (caught, all) = table.entry((level, damage)).or_default();
                (*caught, *all) = (*caught + u64::from(!holds), *all + 1);
            }
        }
    }
    for (level, name) in LEVELS.iter().enumerate().take(if model == "register" { 5 } else { 2 }) {
        let cell = |damage: Damage| {
            if !damage.concerns(model) {
                return format!("{damage:?} –");
            }
            let (caught, all) = table.get(&(level, damage)).copied().unwrap_or_default();
            assert!(all > 0 && (caught > 0 || effort::quick()), "{model}, {name}: {damage:?}");
            format!("{damage:?} {caught}/{all}")
        };
        println!("| {model} | {name} | {} |", ALL.map(cell).join(" | "));
    }
}

#[test]
fn registers() {
    agrees("register");
}

#[test]
fn registers_with_cas() {
    agrees("cas-register");
}

#[test]
fn mutexes() {
    agrees("mutex");
}

#[test]
fn maps() {
    agrees("map");
}

#[test]
fn queues() {
    agrees("queue");
}

#[test]
fn counters() {
    agrees("counter");
}

/// Brute force cannot follow here. But the replay checks each pass, and the search each failure, and
/// either would end with status 4.
#[test]
fn longer_histories_get_the_same_verdict_from_both_methods() {
    for seed in 0..effort::seeds(160, 4_000) {
        let dice = &mut Dice(seed);
        let model = ["queue", "register"][dice.below(2)];
        let mut history = made(model, 12 + dice.below(16), true, dice);
        let damage = ALL[seed as usize % ALL.len()];
        let is_damaged = damage.concerns(model) && damaged(&mut history, damage, dice);
        let (words, status) = said(&history.options("linearizable"), &history.text(false));
        assert!(status <= u8::from(is_damaged), "seed {seed}:\n{}{words}", history.text(false));
    }
}

#[test]
fn unique_values_take_a_few_steps_for_each_operation_at_every_level() {
    for (model, levels) in [("queue", &LEVELS[..2]), ("register", &LEVELS[..])] {
        let dice = &mut Dice(1);
        let mut history = made(model, 2_000, true, dice);
        let judged = |history: &History, level| {
            said(&(history.options(level) + " --budget 2000"), &history.text(false))
        };
        for level in levels {
            let (words, status) = judged(&history, level);
            assert_eq!(status, 0, "{model}, {level}: {words}");
        }
        assert!(damaged(&mut history, Damage::Swapped, dice));
        let (words, status) = judged(&history, "linearizable");
        assert!(status == 1 && words.contains("\n  line "), "{model}: {words}");
    }
}
