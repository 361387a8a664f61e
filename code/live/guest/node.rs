//! Calls the reader's layer for the judge.

use super::forms::{Form, put_facts};
use super::held::{self, hold, value};
use super::host::{self, put, take};
use super::operation;
use distsys::layer::{
    Change, Choices, Context, Effect, Env, Indication, IndicationOf, Layer, NodeId, Reading,
    Request, RequestOf, Service, Stable,
};
use distsys::service::AtLeast;
use std::collections::VecDeque;
use std::marker::PhantomData;

/// Carries out the operations that depend on the layer's type.
pub type Placement = fn(u32, u32, u32) -> u32;

/// Carries out an operation in one of the program's placements.
pub fn call(placements: &[Placement], operation: u32, a: u32, b: u32) -> u32 {
    static mut CHOSEN: usize = 0;
    match operation {
        operation::BEGIN => {
            host::report_panics();
            // SAFETY: There is only one thread.
            unsafe { CHOSEN = a as usize };
            0
        }
        operation::CLONE..=operation::TEXT => held::operate(operation, a, b),
        // SAFETY: There is only one thread.
        _ => placements[unsafe { CHOSEN }](operation, a, b),
    }
}

/// The boundary of a layer that the judge knows to implement `S` and to use `U`. `Below` is `U` with the reader's types.
pub struct Boundary<S, U, Below>(PhantomData<(S, U, Below)>);

impl<S: Service, U: Service, Below: Service> Boundary<S, U, Below> {
    /// Carries out an operation. `new` reads its arguments and makes nodes, and `read` serves [`operation::READ`].
    pub fn operate<N: Layer>(
        (operation, a, b): (u32, u32, u32),
        new: fn() -> Vec<N>,
        read: fn(u32, u32),
    ) -> u32
    where
        Below: AtLeast<N::Uses>,
        Request<S>: Form<RequestOf<N>>,
        Indication<S>: Form<IndicationOf<N>>,
        Request<U>: Form<Request<Below>>,
        Indication<U>: Form<Indication<Below>>,
    {
        match operation {
            operation::NEW => <Vec<held::Opaque>>::put(new()),
            operation::FACTS if b == 0 => put_facts(&value::<N>(a).facts()),
            operation::FACTS => put_facts(&value::<N>(a).outline()),
            operation::FITS => return value::<N>(a).fits_among(b).into(),
            operation::NEW_STORAGE => return hold(N::Stable::default()),
            operation::APPLY => value::<N::Stable>(a).apply(value::<Change<N>>(b).clone()),
            operation::TEARS => put_tears::<N::Stable>(),
            operation::READ => read(a, b),
            _ => return Self::handle::<N>(operation, value(a), b),
        }
        0
    }

    fn handle<N: Layer>(operation: u32, node: &mut N, given: u32) -> u32
    where
        Below: AtLeast<N::Uses>,
        Request<S>: Form<RequestOf<N>>,
        Indication<S>: Form<IndicationOf<N>>,
        Request<U>: Form<Request<Below>>,
        Indication<U>: Form<Indication<Below>>,
    {
        let (mut env, mut effects) = (begin_event(), VecDeque::new());
        let mut ctx = Context::new(&mut env, &mut effects);
        match operation {
            operation::START => node.on_start(&mut ctx),
            operation::REQUEST => node.on_request(<Request<S>>::take(), &mut ctx),
            operation::RECEIVE => {
                node.on_receive(Below::indication(<Indication<U>>::take()), &mut ctx);
            }
            operation::TIMEOUT => node.on_timeout(value::<N::Timer>(given).clone(), &mut ctx),
            _ => *node = N::on_recovery(node.clone(), value::<N::Stable>(given).clone(), &mut ctx),
        }
        let late = ctx.into_late_stores();
        end_event(&env, &late, effects.len());
        // The variants are those of the judge's `RemoteEffect`.
        while let Some(effect) = effects.pop_front() {
            match effect {
                Effect::Request(request) => {
                    put(0);
                    <Request<U>>::put(Below::request(request));
                }
                Effect::Indicate(indication) => {
                    put(1);
                    <Indication<S>>::put(indication);
                }
                Effect::Store(change) => put_all(&[2, hold(change).into()]),
                Effect::SetTimer(timer, after) => {
                    put_all(&[3, hold(timer).into(), after.start, after.end]);
                }
                Effect::CancelTimer(timer) => put_all(&[4, hold(timer).into()]),
            }
        }
        0
    }
}

fn begin_event() -> Env {
    host::set_heard(take() != 0);
    Env::new(NodeId::take(), Reading::take(), Choices::default())
}

/// Writes the judge's `Reaction`, up to the number of its effects.
fn end_event(env: &Env, late: &[usize], effects: usize) {
    host::set_heard(false);
    put_all(&[env.endless.into(), late.len() as u64]);
    for &index in late {
        put(index as u64);
    }
    put(effects as u64);
}

fn put_all(numbers: &[u64]) {
    for &number in numbers {
        put(number);
    }
}

fn put_tears<S: Stable>() {
    let mut changes = Vec::new();
    for _ in 0..take() {
        changes.push(&*value::<S::Change>(take() as u32));
    }
    <Vec<u32>>::put(S::tears(&changes));
}
