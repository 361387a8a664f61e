//! All rules by which a lieutenant can decide, once the commander has spoken and the lieutenants
//! have told each other the order that they heard.
//!
//! A lieutenant knows the order that it heard, and the order that each other lieutenant reports. So
//! a rule is a table with an entry for each combination of these. For three and for four generals
//! there are few enough tables to try each of them against every lie of one traitor.

use crate::generals::Plan;
use crate::generals::Plan::{Attack, Retreat};

/// The orders that a lieutenant hears: from the commander, and from each other lieutenant in order.
pub type Orders = Vec<Plan>;

/// A decision for each case: the bit with the number of [`case`] is set for Attack.
pub type Rule = u32;

/// How rules fare against one traitor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// How many choices of rules there were.
    pub tried: u64,
    /// Those that no traitor defeats.
    pub safe: Vec<Vec<Rule>>,
}

/// All choices of a rule for each of two lieutenants: three generals.
pub fn of_three() -> Outcome {
    let pairs = (0..1 << 4).flat_map(|first| (0..1 << 4).map(move |second| vec![first, second]));
    try_all(pairs, 256)
}

/// All rules that three lieutenants could follow, the same for each: four generals.
pub fn of_four() -> Outcome {
    try_all((0..1 << 8).map(|rule| vec![rule; 3]), 256)
}

fn try_all(choices: impl Iterator<Item = Vec<Rule>>, tried: u64) -> Outcome {
    Outcome { tried, safe: choices.filter(|rules| is_safe(rules)).collect() }
}

/// Whether no traitor defeats these rules, one for each lieutenant.
fn is_safe(rules: &[Rule]) -> bool {
    let lieutenants = rules.len();
    // If the commander is the traitor, it may tell each lieutenant anything, and they must agree.
    let commander = plans(lieutenants).all(|said| {
        let decisions: Vec<_> =
            (0..lieutenants).map(|me| decide(rules[me], &heard_by(&said, me))).collect();
        decisions.iter().all(|decision| *decision == decisions[0])
    });
    // If a lieutenant is, it may report anything to each, and the others must obey the commander.
    let lieutenant = |traitor: usize, order: Plan| {
        plans(lieutenants).all(|reports| {
            (0..lieutenants).filter(|&me| me != traitor).all(|me| {
                let mut said = vec![order; lieutenants];
                said[traitor] = reports[me];
                decide(rules[me], &heard_by(&said, me)) == order
            })
        })
    };
    commander
        && (0..lieutenants).all(|traitor| [Attack, Retreat].iter().all(|&o| lieutenant(traitor, o)))
}

/// Returns the orders that lieutenant `me` hears, if each lieutenant reports the order in `said`.
fn heard_by(said: &[Plan], me: usize) -> Orders {
    let others = said.iter().enumerate().filter(|(other, _)| *other != me);
    std::iter::once(said[me]).chain(others.map(|(_, &plan)| plan)).collect()
}

fn decide(rule: Rule, told: &Orders) -> Plan {
    if rule >> case(told) & 1 == 1 { Attack } else { Retreat }
}

/// The number of a case: one bit for each plan, the commander's word the lowest, set for Attack.
pub fn case(told: &Orders) -> u32 {
    (0..).zip(told).map(|(bit, &plan)| u32::from(plan == Attack) << bit).sum()
}

/// All ways to give `n` lieutenants an order each.
fn plans(n: usize) -> impl Iterator<Item = Vec<Plan>> {
    let plan = |attack: bool| if attack { Attack } else { Retreat };
    (0..1_u32 << n).map(move |bits| (0..n).map(|bit| plan(bits >> bit & 1 == 1)).collect())
}
