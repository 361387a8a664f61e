//! The student's side: answers the judge's questions. No mark depends on this code being left intact.

mod carrier;
mod kept;
mod node;

pub use carrier::{Incoming, Outgoing};
pub use kept::Kept;

use crate::judge::Crossing;
use crate::protocol::{
    self, Circumstances, Effects, Message, Note, Question, Reaction, Reply, Upkeep, receive,
};
use contract::layer::{Change, Choices, Effect, Indication, IndicationOf, Layer, Request};
use contract::layer::{RequestOf, Service, Stable};
use contract::lines::Noted;
use contract::service::AtLeast;
use grader::foreign::with_origins;
use kept::Told;
use node::{Event, Input, Node};
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::any::type_name;
use std::cell::Cell;
use std::collections::BTreeMap;
use std::fs::File;
use std::io;
use std::panic::{self, AssertUnwindSafe};

/// A service below a student's layer.
pub trait Below: Service<Request: Outgoing, Indication: Incoming> {}
impl<S: Service<Request: Outgoing, Indication: Incoming>> Below for S {}

type Sent<B> = <Request<B> as Outgoing>::Form;
type Received<B> = <Indication<B> as Incoming>::Form;

thread_local! {
    /// The message and the place of the last panic.
    static PANIC: Cell<String> = const { Cell::new(String::new()) };
}

/// Answers questions about the layer that `new` makes, until the input ends. `B` is the service that the judge puts below
/// it, and `data` reads what the guarantees of two-phase commit need.
pub fn serve<S, B, N, A>(new: fn(A) -> N, data: fn(&N) -> BTreeMap<char, u64>) -> io::Result<()>
where
    S: Crossing,
    B: Below + AtLeast<N::Uses>,
    N: Layer<Implements = S>,
    A: DeserializeOwned,
{
    note_panics();
    let (mut input, mut output, mut message) = (io::stdin().lock(), raw_output()?, Vec::new());
    while receive(&mut input, &mut message).is_ok() {
        let (question, (unused, seconds)): (_, Upkeep) =
            postcard::from_bytes(&message).map_err(|error| io::Error::other(error.to_string()))?;
        unused.into_iter().for_each(kept::release);
        seconds.into_iter().for_each(limits::allow);
        let reply = caught(|| answer::<B, N, A>(question, new, data));
        reply.unwrap_or_else(|panic| Message::of(&Reply::<()>::Err(panic))).send(&mut output)?;
    }
    Ok(())
}

/// Does the same as [`serve`] for a layer that gets whichever service it uses.
pub fn serve_as_used<S, N, A>(
    new: fn(A) -> N,
    data: fn(&N) -> BTreeMap<char, u64>,
) -> io::Result<()>
where
    S: Crossing,
    N: Layer<Implements = S, Uses: Below + AtLeast<N::Uses>>,
    A: DeserializeOwned,
{
    serve::<S, N::Uses, N, A>(new, data)
}

fn answer<B: Below + AtLeast<N::Uses>, N: Layer<Implements: Crossing>, A>(
    question: Question<Kept, A, RequestOf<N>, Received<B>>,
    new: fn(A) -> N,
    data: fn(&N) -> BTreeMap<char, u64>,
) -> Message {
    match question {
        Question::Uses => reply(type_name::<N::Uses>()),
        Question::New(arguments) => reply(Kept::new(Node::new(new(arguments)), Told::Nothing)),
        Question::Handle(node, event, circumstances) => {
            reply(react::<B, N>(node, input_of::<B, N>(event), &circumstances))
        }
        Question::Facts(node) => reply(node.get::<Node<N>>().layer.facts()),
        Question::Outline(node) => reply(node.get::<Node<N>>().layer.outline()),
        Question::Fits(node, nodes) => reply(node.get::<Node<N>>().layer.fits_among(nodes)),
        Question::Data(node) => reply(data(&node.get::<Node<N>>().layer)),
        Question::NewStorage => reply(Kept::new(N::Stable::default(), Told::Nothing)),
        Question::Apply(storage, change) => {
            let mut storage: N::Stable = storage.take();
            storage.apply(change.take());
            reply(Kept::new(storage, Told::Nothing))
        }
        Question::Tears(changes) => {
            reply(N::Stable::tears(&Vec::from_iter(changes.iter().map(Kept::get::<Change<N>>))))
        }
        Question::Equal(one, another) => reply(one.equals(&another)),
        Question::Hash(value) => reply(value.calls()),
        Question::Text(value, is_pretty) => reply(value.text(is_pretty)),
    }
}

fn reply(answer: impl Serialize) -> Message {
    Message::of(&Reply::Ok(answer))
}

fn input_of<B: Below + AtLeast<N::Uses>, N: Layer>(
    event: protocol::Event<Kept, RequestOf<N>, Received<B>>,
) -> Input<N> {
    match event {
        protocol::Event::Start => Input::Start,
        protocol::Event::Request(request) => Input::Request(request),
        protocol::Event::Receive(form) => Input::Receive(B::indication(Incoming::from_form(form))),
        protocol::Event::Timeout(timer) => Input::Timeout(timer.take()),
        protocol::Event::Recover(storage) => Input::Recover(storage.take()),
    }
}

fn react<B: Below + AtLeast<N::Uses>, N: Layer>(
    kept: Kept,
    input: Input<N>,
    given: &Circumstances,
) -> Reaction<Kept, Sent<B>, IndicationOf<N>> {
    let before = (given.wanted.comparison && kept.is_shared()).then(|| kept.clone());
    let mut node: Node<N> = kept.take();
    // The guesses are random, because a handler may choose until it gets a new answer.
    let choices = Choices::drawn(0, 0, 0).after(given.choices.clone());
    let event = Event { input, me: given.me, clock: given.clock, choices };
    let mut env = event.env();
    let (ended, notes) =
        noting(given.wants_notes, || caught(|| event.happen(&mut node.layer, &mut env)));
    let bounds = env.choices.answers().iter().map(|choice| choice.bound).collect();
    if !given.choices.starts_with(env.choices.answers()) {
        let node = Kept::new(node.take_back(), Told::Nothing);
        return Reaction {
            node,
            bounds,
            effects: None,
            notes: Vec::new(),
            facts: None,
            has_changed: None,
        };
    }
    let effects = ended.map(|(effects, late)| {
        let all = effects.into_iter().map(form_of::<B, N>).collect();
        Effects { all, late, is_endless: env.endless }
    });
    let has_changed = before.map(|before| *before.get::<Node<N>>() != node);
    // A panic in `facts` counts only if the judge goes on to ask for them.
    let wants_facts = given.wanted.facts && has_changed != Some(false);
    let facts = wants_facts.then(|| caught(|| node.layer.facts()).ok()).flatten();
    let told = if given.wanted.hash { Told::Hash } else { Told::Nothing };
    let node = Kept::new(node.confirm(event), told);
    Reaction { node, bounds, effects: Some(effects), notes, facts, has_changed }
}

fn form_of<B: Below + AtLeast<N::Uses>, N: Layer>(
    effect: Effect<N>,
) -> protocol::Effect<Kept, Sent<B>, IndicationOf<N>> {
    match effect {
        Effect::Request(request) => protocol::Effect::Request(B::request(request).into_form()),
        Effect::Indicate(indication) => protocol::Effect::Indicate(indication),
        Effect::Store(change) => protocol::Effect::Store(Kept::new(change, Told::Hash)),
        Effect::SetTimer(timer, after) => {
            protocol::Effect::SetTimer(Kept::new(timer, Told::HashAndText), after.start, after.end)
        }
        Effect::CancelTimer(timer) => {
            protocol::Effect::CancelTimer(Kept::new(timer, Told::HashAndText))
        }
    }
}

/// Runs a handler, and also returns the lines of its effects if they are wanted.
fn noting<T>(is_wanted: bool, handler: impl FnOnce() -> T) -> (T, Vec<Note>) {
    if !is_wanted {
        return (handler(), Vec::new());
    }
    let mut result = None;
    let noted = with_origins(None, || result = Some(handler()));
    let notes = noted.into_iter().map(|(Noted { layer, effect, line }, origin)| Note {
        layer: layer.to_owned(),
        effect,
        file: line.file.to_owned(),
        line: line.number,
        origin,
    });
    (result.expect("the handler has run"), notes.collect())
}

fn note_panics() {
    panic::set_hook(Box::new(|panic| {
        let message = panic.payload_as_str().unwrap_or("it says no more");
        let place = panic.location().map_or_default(|at| format!(" ({}:{})", at.file(), at.line()));
        PANIC.set(format!("{message}{place}"));
    }));
}

fn caught<T>(act: impl FnOnce() -> T) -> Reply<T> {
    panic::catch_unwind(AssertUnwindSafe(act)).map_err(|_| PANIC.take())
}

/// Returns standard output without its buffer, which would split a message at each line break.
fn raw_output() -> io::Result<File> {
    #[cfg(unix)]
    let output = std::os::fd::AsFd::as_fd(&io::stdout()).try_clone_to_owned();
    #[cfg(windows)]
    let output = std::os::windows::io::AsHandle::as_handle(&io::stdout()).try_clone_to_owned();
    output.map(File::from)
}
