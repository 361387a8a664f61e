//! The checkers agree with brute force on many small histories.

use crate::consistency::brute::{Accesses, Guarantee, is_causal, is_sequential, keeps};
use crate::consistency::{operations, registers};
use crate::effort;
use crate::golden;
use histories::consistency::{
    Access, Ambiguous, ConsistencyVerdict, Sequence, What, causal, monotonic_reads,
    read_your_writes, sequential,
};
use histories::history::linearizability::{Budget, linearizable};
use std::collections::BTreeMap;

/// Random numbers that are the same in every run.
pub(crate) struct Draws(pub(crate) u64);

impl Draws {
    pub(crate) fn below(&mut self, bound: u64) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut mixed = self.0;
        mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        (mixed ^ (mixed >> 31)) % bound
    }
}

/// Returns accesses of a few clients. Their reads return the value from some writes ago, or one
/// that is yet to be written.
fn sample(draws: &mut Draws) -> Vec<Access<u8, u32>> {
    let (clients, keys) = (1 + draws.below(3), 1 + draws.below(2));
    let staleness = 1 + draws.below(4);
    let number = 3 + draws.below(6);
    let mut values = [0_u32; 2];
    let mut gone = [false; 4];
    let mut accesses = Vec::new();
    for value in 1..=number as u32 {
        let (client, key) = (draws.below(clients) as usize, draws.below(keys) as usize);
        if gone[client] {
            continue;
        }
        let what = match draws.below(16) {
            0 => What::MaybeWrite(value),
            1..=5 => What::Write(value),
            _ => {
                let back = draws.below(staleness) as u32;
                What::Read(Some(values[key].saturating_sub(back)).filter(|value| *value > 0))
            }
        };
        // A client that does not know the outcome of its write stops.
        gone[client] = matches!(what, What::MaybeWrite(_));
        if let What::Write(value) | What::MaybeWrite(value) = what {
            values[key] = value;
        }
        accesses.push(Access { client: client as u32, key: key as u8, what });
    }
    repaired(accesses, draws)
}

/// Replaces most reads of values that were never written to that key by reads of one that was.
fn repaired(mut accesses: Vec<Access<u8, u32>>, draws: &mut Draws) -> Vec<Access<u8, u32>> {
    let mut written: BTreeMap<u8, Vec<u32>> = BTreeMap::new();
    for access in &accesses {
        if let What::Write(value) | What::MaybeWrite(value) = access.what {
            written.entry(access.key).or_default().push(value);
        }
    }
    for access in &mut accesses {
        let all = written.get(&access.key).map_or_default(Vec::as_slice);
        if let What::Read(Some(value)) = access.what
            && !all.contains(&value)
            && draws.below(64) > 0
        {
            let any = draws.below(all.len() as u64 + 1) as usize;
            access.what = What::Read(all.get(any).copied());
        }
    }
    accesses
}

/// Compares the verdicts of a checker with those of brute force.
fn agrees(name: &str, check: impl Fn(&Accesses) -> bool, brute: impl Fn(&Accesses) -> bool) {
    let samples = effort::seeds(20_000, 1_000_000);
    let mut draws = Draws(1);
    let mut kept = 0;
    for _ in 0..samples {
        let accesses = sample(&mut draws);
        let expected = brute(&accesses);
        assert_eq!(check(&accesses), expected, "{accesses:#?}");
        kept += u64::from(expected);
    }
    // Neither verdict is rare.
    assert!((samples / 10..samples * 19 / 20).contains(&kept), "{kept} of {samples} are kept");
    if effort::usual() {
        let text = format!("{name}: {samples} histories compared, the guarantee holds in {kept}\n");
        golden::check(&format!("agreement-{}.txt", name.replace(' ', "-")), &text);
    }
}

fn is_kept(verdict: Result<ConsistencyVerdict, Ambiguous<u8, u32>>) -> bool {
    match verdict.unwrap() {
        ConsistencyVerdict::Kept => true,
        ConsistencyVerdict::Broken(steps) => {
            assert!(!steps.is_empty());
            false
        }
        ConsistencyVerdict::NotDecided(_) => panic!("so few are decided"),
    }
}

#[test]
fn sequential_consistency() {
    let check = |accesses: &Accesses| {
        let operations = operations(accesses);
        match sequential(&registers(), &operations, Budget::default()) {
            Sequence::Sequential(order) => {
                follows(accesses, &order);
                true
            }
            Sequence::NotSequential(_) => false,
            Sequence::NotDecided(_) => panic!("so few are decided"),
        }
    };
    agrees("sequential consistency", check, is_sequential);
}

/// Checks that the order is valid: it keeps the order of each client, and every read sees the last
/// write.
fn follows(accesses: &Accesses, order: &[usize]) {
    let mut state: BTreeMap<u8, u32> = BTreeMap::new();
    let mut last: BTreeMap<u32, usize> = BTreeMap::new();
    for &index in order {
        let Access { client, key, what } = &accesses[index];
        assert!(last.insert(*client, index).is_none_or(|before| before < index));
        match what {
            What::Read(value) => assert_eq!(state.get(key).copied(), *value),
            What::Write(value) | What::MaybeWrite(value) => drop(state.insert(*key, *value)),
        }
    }
    let left = (0..accesses.len()).filter(|index| !order.contains(index));
    assert!(left.into_iter().all(|index| matches!(accesses[index].what, What::MaybeWrite(_))));
}

#[test]
fn causal_consistency() {
    agrees(
        "causal consistency",
        |accesses| is_kept(causal(accesses, Budget::default().steps)),
        is_causal,
    );
}

#[test]
fn reads_of_own_writes() {
    let brute = |accesses: &Accesses| keeps(accesses, Guarantee::Writes);
    agrees("read your writes", |accesses| is_kept(read_your_writes(accesses)), brute);
}

#[test]
fn reads_that_do_not_go_back() {
    let brute = |accesses: &Accesses| keeps(accesses, Guarantee::Reads);
    agrees("monotonic reads", |accesses| is_kept(monotonic_reads(accesses)), brute);
}

/// Linearizability implies sequential consistency, which implies causal consistency, which implies
/// both session guarantees.
#[test]
fn stronger_models_imply_weaker_ones() {
    let mut draws = Draws(7);
    // Number of histories that satisfy the weaker model but not the stronger one: no two models are
    // the same.
    let mut apart = [0; 4];
    for _ in 0..effort::share_of(20_000) {
        let accesses = sample(&mut draws);
        let (one_by_one, budget) = (operations(&accesses), Budget::default());
        let linear = linearizable(&registers(), &one_by_one, budget);
        let is_linear =
            matches!(linear, histories::history::linearizability::Linearizability::Linearizable(_));
        let order = sequential(&registers(), &one_by_one, budget);
        let is_sequential = matches!(order, Sequence::Sequential(_));
        let is_causal = is_kept(causal(&accesses, budget.steps));
        let is_monotonic = is_kept(monotonic_reads(&accesses));
        let reads_writes = is_kept(read_your_writes(&accesses));
        let implied = [
            (is_linear, is_sequential),
            (is_sequential, is_causal),
            (is_causal, is_monotonic),
            (is_causal, reads_writes),
        ];
        for ((stronger, weaker), apart) in implied.into_iter().zip(&mut apart) {
            assert!(weaker || !stronger, "{accesses:#?}");
            *apart += u64::from(weaker && !stronger);
        }
    }
    assert!(apart.iter().all(|&apart| apart > effort::share_of(20)), "{apart:?}");
}
