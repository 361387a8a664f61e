//! The pure core of every runtime: one event at one node, and the effects that the node asks for.

use crate::layer::*;
use std::collections::VecDeque;

/// An event at a node.
#[derive(Clone, Debug)]
pub enum Event<N: Layer> {
    /// The node starts.
    Start,
    /// A request from the application.
    Request(Request<N::Implements>),
    /// An indication from the service below.
    Receive(Indication<N::Uses>),
    /// The end of a timer.
    Timeout(N::Timer),
    /// The node recovers from a crash, with the content of its stable storage.
    Recover(N::Stable),
}

/// Runs the handler for `event` at `node` and adds the effects that it asks for to `effects`, in
/// order.
///
/// The result depends only on the arguments. For [`Event::Recover`], `node` is the node as it was
/// first built.
///
/// All stores of the event form one atomic step of stable storage, at the position of the first store: a crash happens
/// before all of them or after all of them. The exception is a store that a handler asks for after it has sent a
/// request or an indication. It begins a new step, which also contains all later stores. [`Env::steps`] contains the
/// number of stores in each step except the last.
pub fn step<N: Layer>(
    node: &mut N,
    event: Event<N>,
    env: &mut Env,
    effects: &mut VecDeque<Effect<N>>,
) {
    let mut ctx = Context::new(env, effects);
    match event {
        Event::Start => node.on_start(&mut ctx),
        Event::Request(request) => node.on_request(request, &mut ctx),
        Event::Receive(indication) => node.on_receive(indication, &mut ctx),
        Event::Timeout(timer) => node.on_timeout(timer, &mut ctx),
        Event::Recover(stable) => *node = N::on_recovery(node.clone(), stable, &mut ctx),
    }
    let Context { has_stored, late, .. } = ctx;
    env.steps.clear();
    if has_stored {
        env.steps = gather_stores(effects, late);
    }
}

/// Combines all stores of an event into one step of stable storage, at the position of the first
/// store. A real process that writes everything before it sends anything behaves like this, and so
/// did the simulator in runs of version 1.
pub fn store_at_once<N: Layer>(env: &mut Env, effects: &mut VecDeque<Effect<N>>) {
    if !env.steps.is_empty() {
        env.steps = gather_stores(effects, Vec::new());
    }
}

/// Moves the stores of each step up to the first of them and keeps the order of all other effects.
/// The stores at the positions `late` begin new steps. Returns the number of stores in each step
/// except the last.
fn gather_stores<N: Layer>(effects: &mut VecDeque<Effect<N>>, late: Vec<usize>) -> VecDeque<usize> {
    for (place, effect) in effects.iter().enumerate() {
        if let Effect::Store(_) = effect {
            return gather_from(place, effects.make_contiguous(), late);
        }
    }
    VecDeque::new()
}

/// Does this for the effects from the first store on.
fn gather_from<N: Layer>(
    first: usize,
    effects: &mut [Effect<N>],
    late: Vec<usize>,
) -> VecDeque<usize> {
    let (mut start, mut steps) = (first, VecDeque::new());
    for next in late.into_iter().filter(|&next| next > first) {
        steps.push_back(gather_step(&mut effects[start..next]));
        start = next;
    }
    gather_step(&mut effects[start..]);
    steps
}

/// Moves all stores to the beginning of `effects`, which starts with a store. Returns their number.
fn gather_step<N: Layer>(effects: &mut [Effect<N>]) -> usize {
    let mut stores = 1;
    for i in 1..effects.len() {
        if is_store(&effects[i]) {
            effects[stores..=i].rotate_right(1);
            stores += 1;
        }
    }
    stores
}

fn is_store<N: Layer>(effect: &Effect<N>) -> bool {
    matches!(effect, Effect::Store(_))
}
