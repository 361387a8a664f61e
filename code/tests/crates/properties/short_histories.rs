//! The exhaustive check of short histories, compared with the general checker.

use contract::layer::names::A;
use contract::random::{Draws, below};
use contract::service::{Invoke, OpId, Return, SwapOp, SwapRegisters, SwapResult};
use properties::{registers, short_histories};
use simulator::erased::ServiceTerms;
use simulator::{Record, Trace, What};

/// Returns a random call with a random result of the right kind.
fn operation(draws: &mut Draws) -> (SwapOp<u64>, SwapResult<u64>) {
    let key = if below(draws, 5) == 0 { 'y' } else { 'x' };
    let (old, new) = (below(draws, 3).checked_sub(1), below(draws, 2));
    match below(draws, 4) {
        0 => (SwapOp::Get(key), SwapResult::Got(old)),
        1 => (SwapOp::Cas { key, old, new }, SwapResult::Swapped(below(draws, 2) == 0)),
        _ => (SwapOp::Set(key, new), SwapResult::Done),
    }
}

/// Returns a trace of overlapping operations, some of which never return.
fn trace(seed: u64) -> Trace<ServiceTerms<SwapRegisters<u64>>> {
    let (mut draws, mut trace, mut open) = (Draws::new(seed), Trace::new(1), Vec::new());
    for ordinal in 0..16 {
        let what = if open.is_empty() || below(&mut draws, 2) == 0 {
            let (op, (call, result)) = (OpId { client: ordinal, number: 0 }, operation(&mut draws));
            open.push(Return { op, result });
            What::Request { ordinal, request: Invoke { op, call } }
        } else {
            let index = below(&mut draws, open.len() as u64) as usize;
            What::Deliver { indication: open.swap_remove(index) }
        };
        trace.records.push(Record { at: ordinal.into(), node: A, cause: None, what });
    }
    trace
}

#[test]
fn both_checkers_give_the_same_verdicts() {
    let mut accepted = 0;
    for seed in 0..3_000 {
        let trace = trace(seed);
        let holds = registers::linearizable(&trace).is_ok();
        assert_eq!(short_histories::linearizable(&trace).is_ok(), holds, "seed {seed}");
        accepted += u32::from(holds);
    }
    assert!((500..2_500).contains(&accepted), "too few of one verdict: {accepted} are accepted");
}
