//! The form in which results are stored: each text follows its length. The first page waits until the tools are
//! compiled, so they are neither optimised nor have `serde_derive`, and JSON would take longer to read than most results
//! take to make. Only the program that wrote a result reads it, so the form has no version.

use std::collections::{BTreeMap, BTreeSet};

/// A value that the cache can keep.
pub trait Kept: Sized {
    /// Appends the value to a text.
    fn write(&self, text: &mut String);

    /// Takes a value from the start of a text. Returns `None` if the text is damaged.
    fn read(text: &mut &str) -> Option<Self>;
}

/// Implements [`Kept`] for a struct with these fields.
#[macro_export]
macro_rules! kept {
    ($name:ident { $($field:ident),* }) => {
        impl $crate::Kept for $name {
            fn write(&self, text: &mut String) {
                $($crate::Kept::write(&self.$field, text);)*
            }

            fn read(text: &mut &str) -> Option<Self> {
                Some(Self { $($field: $crate::Kept::read(text)?),* })
            }
        }
    };
}

impl Kept for usize {
    fn write(&self, text: &mut String) {
        text.extend([&self.to_string(), " "]);
    }

    fn read(text: &mut &str) -> Option<Self> {
        let number;
        (number, *text) = text.split_once(' ')?;
        number.parse().ok()
    }
}

impl Kept for u32 {
    fn write(&self, text: &mut String) {
        (*self as usize).write(text);
    }

    fn read(text: &mut &str) -> Option<Self> {
        usize::read(text)?.try_into().ok()
    }
}

impl Kept for bool {
    fn write(&self, text: &mut String) {
        usize::from(*self).write(text);
    }

    fn read(text: &mut &str) -> Option<Self> {
        Some(usize::read(text)? == 1)
    }
}

impl Kept for String {
    fn write(&self, text: &mut String) {
        self.len().write(text);
        text.push_str(self);
    }

    fn read(text: &mut &str) -> Option<Self> {
        let (length, own);
        length = usize::read(text)?;
        (own, *text) = text.split_at_checked(length)?;
        Some(own.to_owned())
    }
}

impl<T: Kept> Kept for Option<T> {
    fn write(&self, text: &mut String) {
        self.is_some().write(text);
        self.iter().for_each(|value| value.write(text));
    }

    fn read(text: &mut &str) -> Option<Self> {
        if bool::read(text)? { T::read(text).map(Some) } else { Some(None) }
    }
}

impl<A: Kept, B: Kept> Kept for (A, B) {
    fn write(&self, text: &mut String) {
        self.0.write(text);
        self.1.write(text);
    }

    fn read(text: &mut &str) -> Option<Self> {
        Some((A::read(text)?, B::read(text)?))
    }
}

impl<T: Kept> Kept for Vec<T> {
    fn write(&self, text: &mut String) {
        self.len().write(text);
        for value in self {
            value.write(text);
        }
    }

    fn read(text: &mut &str) -> Option<Self> {
        let mut values = Vec::new();
        for _ in 0..usize::read(text)? {
            values.push(T::read(text)?);
        }
        Some(values)
    }
}

impl<T: Kept + Ord> Kept for BTreeSet<T> {
    fn write(&self, text: &mut String) {
        self.len().write(text);
        for value in self {
            value.write(text);
        }
    }

    fn read(text: &mut &str) -> Option<Self> {
        Vec::read(text).map(Self::from_iter)
    }
}

impl<K: Kept + Ord, V: Kept> Kept for BTreeMap<K, V> {
    fn write(&self, text: &mut String) {
        self.len().write(text);
        for (key, value) in self {
            key.write(text);
            value.write(text);
        }
    }

    fn read(text: &mut &str) -> Option<Self> {
        Vec::<(K, V)>::read(text).map(Self::from_iter)
    }
}
