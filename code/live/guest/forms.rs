//! Requests, indications and facts in the format of the crate `postcard`, which the judge reads and writes with serde.
//!
//! The Playground has no serde for WebAssembly. So the bundler writes a [`Form`] for each type of the library that crosses
//! (`tools/snippets/src/bundle/forms.rs`), and this file has those that every layer needs.

use super::host::{put, put_bytes, take, take_bytes};
use distsys::facts::{Fact, FactValue};
use distsys::node::{NodeId, Reading};
use std::collections::{BTreeMap, BTreeSet};

/// The way in which a `T` crosses. `Self` is `T`, except that it may have `Opaque` in the place of the reader's types.
pub trait Form<T> {
    /// Writes a value.
    fn put(value: T);
    /// Reads a value.
    fn take() -> T;
}

/// Writes bytes after their number.
pub fn put_slice(bytes: &[u8]) {
    put(bytes.len() as u64);
    let (mut index, mut word, mut count) = (0, 0, 0);
    while index < bytes.len() {
        word |= (bytes[index] as u64) << (8 * count);
        (index, count) = (index + 1, count + 1);
        if count == 8 || index == bytes.len() {
            put_bytes(word, count);
            (word, count) = (0, 0);
        }
    }
}

/// Writes a text.
pub fn put_text(text: &str) {
    put_slice(text.as_bytes());
}

impl Form<String> for String {
    fn put(text: String) {
        put_text(&text);
    }
    fn take() -> String {
        let length = take() as usize;
        let mut bytes = Vec::with_capacity(length);
        while bytes.len() < length {
            let count = if length - bytes.len() < 8 { length - bytes.len() } else { 8 };
            bytes.extend_from_slice(take_bytes(count as u32).to_le_bytes().split_at(count).0);
        }
        // SAFETY: The judge has written a `str`.
        unsafe { String::from_utf8_unchecked(bytes) }
    }
}

/// Implements the form of each type by an expression that writes its `value`, and one that reads it.
macro_rules! forms {
    ($value:ident: $($type:ty { $put:expr, $take:expr })*) => {$(
        impl Form<$type> for $type {
            fn put($value: $type) {
                $put
            }
            fn take() -> $type {
                $take
            }
        }
    )*};
}

forms! { value:
    bool { put(value as u64), take() != 0 }
    u8 { put_bytes(value as u64, 1), take_bytes(1) as u8 }
    u32 { put(value as u64), take() as u32 }
    u64 { put(value), take() }
    i64 { put((value << 1 ^ value >> 63) as u64), from_zigzag(take()) }
    char { put_text(value.encode_utf8(&mut [0; 4])), first_of(&<String as Form<_>>::take()) }
    NodeId { put(value.0 as u64), NodeId(take() as u32) }
    Reading {
        <(u64, u64, u64)>::put((value.monotonic, value.earliest, value.latest)),
        Reading { monotonic: take(), earliest: take(), latest: take() }
    }
}

/// Writes facts, which the judge never sends back.
pub(super) fn put_facts(facts: &[Fact]) {
    put(facts.len() as u64);
    for Fact { name, value } in facts {
        put_text(name);
        match value {
            FactValue::Number(number) => {
                put(0);
                put(*number);
            }
            FactValue::Text(text) => {
                put(1);
                put_text(text);
            }
            FactValue::List(texts) => {
                put(2);
                put(texts.len() as u64);
                for text in texts {
                    put_text(text);
                }
            }
        }
    }
}

fn from_zigzag(number: u64) -> i64 {
    (number >> 1) as i64 ^ -((number & 1) as i64)
}

fn first_of(text: &str) -> char {
    text.chars().next().unwrap_or('?')
}

macro_rules! tuples {
    ($(($($form:ident $type:ident $index:tt),*))*) => {$(
        #[allow(unused_variables, clippy::unused_unit, reason = "one tuple is empty")]
        impl<$($type, $form: Form<$type>),*> Form<($($type,)*)> for ($($form,)*) {
            fn put(value: ($($type,)*)) {
                $($form::put(value.$index);)*
            }
            fn take() -> ($($type,)*) {
                ($($form::take(),)*)
            }
        }
    )*};
}

tuples! { () (F T 0) (F T 0, G U 1) (F T 0, G U 1, H V 2) }

impl<T, F: Form<T>> Form<[T; 1]> for [F; 1] {
    fn put([value]: [T; 1]) {
        F::put(value);
    }
    fn take() -> [T; 1] {
        [F::take()]
    }
}

impl<T, F: Form<T>> Form<Option<T>> for Option<F> {
    fn put(value: Option<T>) {
        put(value.is_some() as u64);
        if let Some(value) = value {
            F::put(value);
        }
    }
    fn take() -> Option<T> {
        if take() == 0 { None } else { Some(F::take()) }
    }
}

impl<T, E, F: Form<T>, G: Form<E>> Form<Result<T, E>> for Result<F, G> {
    fn put(value: Result<T, E>) {
        put(value.is_err() as u64);
        match value {
            Ok(value) => F::put(value),
            Err(error) => G::put(error),
        }
    }
    fn take() -> Result<T, E> {
        if take() == 0 { Ok(F::take()) } else { Err(G::take()) }
    }
}

impl<T, F: Form<T>> Form<Vec<T>> for Vec<F> {
    fn put(values: Vec<T>) {
        put(values.len() as u64);
        for value in values {
            F::put(value);
        }
    }
    fn take() -> Vec<T> {
        let (mut values, length) = (Vec::new(), take() as usize);
        while values.len() < length {
            values.push(F::take());
        }
        values
    }
}

impl<T: Ord, F: Form<T>> Form<BTreeSet<T>> for BTreeSet<F> {
    fn put(values: BTreeSet<T>) {
        put(values.len() as u64);
        for value in values {
            F::put(value);
        }
    }
    fn take() -> BTreeSet<T> {
        let mut values = BTreeSet::new();
        for _ in 0..take() {
            values.insert(F::take());
        }
        values
    }
}

impl<K: Form<K> + Ord, T, F: Form<T>> Form<BTreeMap<K, T>> for BTreeMap<K, F> {
    fn put(entries: BTreeMap<K, T>) {
        put(entries.len() as u64);
        for (key, value) in entries {
            K::put(key);
            F::put(value);
        }
    }
    fn take() -> BTreeMap<K, T> {
        let mut entries = BTreeMap::new();
        for _ in 0..take() {
            entries.insert(K::take(), F::take());
        }
        entries
    }
}
