//! Values that stay in the guest.

use super::link::{ask, release};
use crate::hashing::HasherCalls;
use crate::protocol::{Introduction, Question};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::cell::OnceCell;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// A value of one of the student's types, which never changes. The default stands for none.
#[derive(Clone, Default)]
pub struct Handle(Option<Rc<Known>>);

struct Known {
    number: u32,
    calls: OnceCell<HasherCalls>,
    text: OnceCell<String>,
}

impl Drop for Known {
    fn drop(&mut self) {
        release(self.number);
    }
}

impl PartialEq for Handle {
    fn eq(&self, other: &Self) -> bool {
        let (Some(one), Some(another)) = (&self.0, &other.0) else {
            return self.0.is_none() == other.0.is_none();
        };
        // Timers are compared at most events, so what is known of them must save the question.
        let same_calls = one.calls.get().zip(another.calls.get()).map(|(a, b)| a == b);
        let same_text = one.text.get().is_some() && one.text == another.text;
        match same_calls {
            _ if Rc::ptr_eq(one, another) => true,
            Some(false) => false,
            Some(true) if same_text => true,
            _ => ask(<Question<_>>::Equal(self, other)).unwrap_or_default(),
        }
    }
}

impl Eq for Handle {}

impl Hash for Handle {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let Some(known) = &self.0 else { return };
        known
            .calls
            .get_or_init(|| ask(<Question<_>>::Hash(self)).unwrap_or_default())
            .repeat(hasher);
    }
}

impl fmt::Debug for Handle {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        let Some(known) = &self.0 else { return Ok(()) };
        let text =
            |is_pretty| ask::<String>(<Question<_>>::Text(self, is_pretty)).unwrap_or_default();
        if f.alternate() {
            return f.write_str(&text(true));
        }
        f.write_str(known.text.get_or_init(|| text(false)))
    }
}

impl Serialize for Handle {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_u32(self.0.as_ref().map_or(u32::MAX, |known| known.number))
    }
}

impl<'de> Deserialize<'de> for Handle {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let Introduction { number, calls, text } = Introduction::deserialize(deserializer)?;
        let (calls, text) = (calls.map_or_default(Into::into), text.map_or_default(Into::into));
        Ok(Handle(Some(Rc::new(Known { number, calls, text }))))
    }
}
