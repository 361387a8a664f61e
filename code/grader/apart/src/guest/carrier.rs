//! The requests and indications of the services below a student's layer, which carry values of the student's types.

use super::kept::{Kept, Told};
use contract::layer::Value;
use contract::service::{Broadcast, Deliver, LogCall, LogEvent, SendTo};
use contract::stack::Either;
use serde::Serialize;
use serde::de::DeserializeOwned;

/// A request to the service below.
pub trait Outgoing {
    /// The same with [`Kept`] in the place of the student's types.
    type Form: Serialize;
    /// Returns the form in which it is sent to the judge.
    fn into_form(self) -> Self::Form;
}

/// An indication from the service below.
pub trait Incoming {
    /// The same with [`Kept`] in the place of the student's types.
    type Form: DeserializeOwned + Clone;
    /// Restores it from the form in which the judge has sent it.
    fn from_form(form: Self::Form) -> Self;
}

fn packet(value: impl Value) -> Kept {
    Kept::new(value, Told::Hash)
}

impl<M: Value> Outgoing for SendTo<M> {
    type Form = SendTo<Kept>;
    fn into_form(self) -> Self::Form {
        SendTo { to: self.to, msg: packet(self.msg) }
    }
}

impl<M: Value> Outgoing for Broadcast<M> {
    type Form = Broadcast<Kept>;
    fn into_form(self) -> Self::Form {
        Broadcast { msg: packet(self.msg) }
    }
}

impl<M: Value> Incoming for Deliver<M> {
    type Form = Deliver<Kept>;
    fn from_form(Deliver { from, msg }: Self::Form) -> Self {
        Deliver { from, msg: msg.take() }
    }
}

impl<A: Outgoing, B: Outgoing> Outgoing for Either<A, B> {
    type Form = Either<A::Form, B::Form>;
    fn into_form(self) -> Self::Form {
        match self {
            Either::First(request) => Either::First(request.into_form()),
            Either::Second(request) => Either::Second(request.into_form()),
        }
    }
}

impl<A: Incoming, B: Incoming> Incoming for Either<A, B> {
    type Form = Either<A::Form, B::Form>;
    fn from_form(form: Self::Form) -> Self {
        match form {
            Either::First(form) => Either::First(A::from_form(form)),
            Either::Second(form) => Either::Second(B::from_form(form)),
        }
    }
}

impl<M: Value, S: Value> Outgoing for LogCall<M, S> {
    type Form = LogCall<Kept, Kept>;
    fn into_form(self) -> Self::Form {
        match self {
            LogCall::Append(msg) => LogCall::Append(packet(msg)),
            LogCall::Read(op) => LogCall::Read(op),
            LogCall::Compact { length, state } => LogCall::Compact { length, state: packet(state) },
            LogCall::Change(change) => LogCall::Change(change),
        }
    }
}

impl<M: Value, S: Value> Incoming for LogEvent<M, S> {
    type Form = LogEvent<Kept, Kept>;
    fn from_form(form: Self::Form) -> Self {
        match form {
            LogEvent::Deliver { length, from, msg } => {
                Self::Deliver { length, from, msg: msg.take() }
            }
            LogEvent::Ready(op) => Self::Ready(op),
            LogEvent::Restore { length, state } => Self::Restore { length, state: state.take() },
            LogEvent::Members(members) => Self::Members(members),
        }
    }
}
