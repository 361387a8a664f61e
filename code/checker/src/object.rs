//! Objects whose kind is known only at run time, so that the checkers are compiled once and not for
//! each kind.

use histories::formats::Datum;
use histories::formats::words::{Contents, Said, Words, split};
use histories::history::Sequential;
use histories::history::objects::{CasRegister, Counter, Mutex, Register};
use histories::history::sequential::Effect;
use std::fmt;

use crate::queue::Queue;

/// An object, or an object of this kind under each key.
pub(crate) struct Object {
    pub(crate) kind: Kind,
    pub(crate) has_keys: bool,
    /// Initial state, unless it is the default.
    pub(crate) first: Option<State>,
}

/// The part of an object that an operation concerns: the object under this key, or the whole
/// object.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Part(pub(crate) Option<Datum>);

impl fmt::Debug for Part {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        match &self.0 {
            Some(key) => write!(f, "{key}"),
            None => f.write_str("()"),
        }
    }
}

/// Returns the result of an operation of this kind.
macro_rules! of {
    ($name:ident, $result:ident) => {
        $result.and_then(|result| match result {
            Return::$name(result) => Some(result),
            _ => None,
        })
    };
}

macro_rules! kinds {
    ($($name:ident: $object:ty),* $(,)?) => {
        /// Kind of object.
        pub(crate) enum Kind { $($name($object)),* }

        /// Call to an object.
        #[derive(Clone, Debug, PartialEq, Eq, Hash)]
        pub(crate) enum Call { $($name(<$object as Sequential>::Call)),* }

        /// Result of a call.
        #[derive(Clone, Debug, PartialEq, Eq, Hash)]
        pub(crate) enum Return { $($name(<$object as Sequential>::Return)),* }

        /// State of an object.
        #[derive(Clone, PartialEq, Eq, Hash)]
        pub(crate) enum State { $($name(<$object as Sequential>::State)),* }

        impl fmt::Debug for State {
            fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
                if let State::Mutex(is_held) = self {
                    return f.write_str(if *is_held { "held" } else { "free" });
                }
                match self { $(State::$name(state) => state.fmt(f)),* }
            }
        }

        impl Kind {
            fn initial(&self) -> Option<State> {
                match self {
                    $(Kind::$name(object) => object.initial().into_iter().next().map(State::$name)),*
                }
            }

            fn apply(&self, state: &State, call: &Call, result: Option<&Return>) -> Option<State> {
                match (self, state, call) {
                    $((Kind::$name(object), State::$name(state), Call::$name(call)) => {
                        let next = object.apply(state, call, of!($name, result));
                        next.into_iter().next().map(State::$name)
                    })*
                    _ => None,
                }
            }

            fn effect(&self, call: &Call, result: Option<&Return>) -> Effect {
                match (self, call) {
                    $((Kind::$name(object), Call::$name(call)) => {
                        object.effect(call, of!($name, result))
                    })*
                    _ => Effect::Any,
                }
            }

            fn is_within_reach(&self, state: &State, call: &Call, result: Option<&Return>) -> bool {
                match (self, state, call) {
                    $((Kind::$name(object), State::$name(state), Call::$name(call)) => {
                        object.is_within_reach(state, call, of!($name, result))
                    })*
                    _ => true,
                }
            }

            fn size(&self, state: &State) -> usize {
                match (self, state) {
                    $((Kind::$name(object), State::$name(state)) => object.size(state),)*
                    _ => size_of_val(state),
                }
            }

            fn words(&self, call: &Call, result: Option<&Return>) -> String {
                match (self, call) {
                    $((Kind::$name(object), Call::$name(call)) => {
                        object.words(call, of!($name, result))
                    })*
                    _ => String::new(),
                }
            }

            fn call(&self, said: Said) -> Result<Call, String> {
                match self { $(Kind::$name(object) => object.call(said).map(Call::$name)),* }
            }

            fn result(&self, call: &Call, said: Said) -> Result<Return, String> {
                match (self, call) {
                    $((Kind::$name(object), Call::$name(call)) => {
                        object.result(call, said).map(Return::$name)
                    })*
                    _ => Err("this is of another object".to_string()),
                }
            }
        }
    };
}

kinds! {
    Register: Register<Datum>,
    CasRegister: CasRegister<Datum>,
    Mutex: Mutex,
    Map: Contents,
    Queue: Queue,
    Counter: Counter,
}

impl Sequential for Object {
    type Call = (Part, Call);
    type Return = Return;
    type State = State;
    type Key = Part;

    fn initial(&self) -> impl IntoIterator<Item = State> {
        self.first.clone().or_else(|| self.kind.initial())
    }

    fn apply(
        &self,
        state: &State,
        (_, call): &(Part, Call),
        result: Option<&Return>,
    ) -> impl IntoIterator<Item = State> {
        self.kind.apply(state, call, result)
    }

    fn key(&self, (part, _): &(Part, Call)) -> Part {
        part.clone()
    }

    fn effect(&self, (_, call): &(Part, Call), result: Option<&Return>) -> Effect {
        self.kind.effect(call, result)
    }

    fn is_within_reach(
        &self,
        state: &State,
        (_, call): &(Part, Call),
        result: Option<&Return>,
    ) -> bool {
        self.kind.is_within_reach(state, call, result)
    }

    fn size(&self, state: &State) -> usize {
        self.kind.size(state)
    }

    fn words(&self, (part, call): &(Part, Call), result: Option<&Return>) -> String {
        let words = self.kind.words(call, result);
        match (&part.0, &self.kind) {
            // The text of an operation on a map already contains the key.
            (None, _) | (_, Kind::Map(_)) => words,
            (Some(key), _) => format!("{key}: {words}"),
        }
    }
}

impl Words for Object {
    fn call(&self, said: Said) -> Result<(Part, Call), String> {
        let f = said.f.to_ascii_lowercase();
        let said = Said { f: &f, ..said };
        match (&self.kind, self.has_keys) {
            (Kind::Map(map), _) => {
                let call = map.call(said)?;
                Ok((Part(Some(map.key(&call))), Call::Map(call)))
            }
            (kind, true) => {
                let (key, said) = split(said)?;
                Ok((Part(Some(key.clone())), kind.call(said)?))
            }
            (kind, false) => Ok((Part(None), kind.call(said)?)),
        }
    }

    fn result(&self, (part, call): &(Part, Call), said: Said) -> Result<Return, String> {
        let f = said.f.to_ascii_lowercase();
        let said = Said { f: &f, ..said };
        match (&part.0, &self.kind) {
            (None, _) | (_, Kind::Map(_)) => self.kind.result(call, said),
            (Some(key), kind) => {
                let (same, said) = split(said)?;
                if key != same {
                    return Err(format!(
                        "this is of the key {}, not {}",
                        same.shown(),
                        key.shown()
                    ));
                }
                kind.result(call, said)
            }
        }
    }
}
