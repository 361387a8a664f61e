//! Values of the reader's own types: states, packets, timers and changes. They stay here, and the judge gets their addresses.

use super::forms::{Form, put_slice, put_text};
use super::host::{put, take};
use super::operation::{self, format};
use distsys::layer::Value;
use std::any::Any;
use std::fmt::Debug;
use std::hash::Hasher;

/// The form of a value whose type only the reader knows.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Opaque;

impl<T: Value> Form<T> for Opaque {
    fn put(value: T) {
        put(hold(value).into());
    }
    fn take() -> T {
        value::<T>(take() as u32).clone()
    }
}

trait Held: Any + Debug {
    fn copy(&self) -> u32;
    fn equals(&self, other: u32) -> bool;
    fn put_hash(&self);
}

impl<T: Value> Held for T {
    fn copy(&self) -> u32 {
        hold(self.clone())
    }
    fn equals(&self, other: u32) -> bool {
        match (held(other) as &dyn Any).downcast_ref::<T>() {
            Some(other) => self == other,
            None => false,
        }
    }
    fn put_hash(&self) {
        self.hash(&mut Calls);
    }
}

/// Keeps a value until the judge drops it, and returns its address.
pub fn hold<T: Value>(value: T) -> u32 {
    address_of(Box::new(value))
}

fn address_of(value: Box<dyn Held>) -> u32 {
    Box::into_raw(Box::new(value)) as usize as u32
}

fn held(address: u32) -> &'static mut dyn Held {
    // SAFETY: The judge names only values that it has not dropped, and changes only those that it does not share.
    unsafe { &mut **(address as usize as *mut Box<dyn Held>) }
}

/// Returns the value at an address.
pub fn value<T: Value>(address: u32) -> &'static mut T {
    match (held(address) as &mut dyn Any).downcast_mut() {
        Some(value) => value,
        None => panic!("the judge has named a value of another type"),
    }
}

/// Carries out an operation that is the same for all types.
pub(super) fn operate(operation: u32, a: u32, b: u32) -> u32 {
    match operation {
        operation::CLONE => return (*held(a)).copy(),
        operation::EQUAL => return (*held(a)).equals(b).into(),
        // SAFETY: The judge drops each value once.
        operation::DROP => drop(unsafe { Box::from_raw(a as usize as *mut Box<dyn Held>) }),
        operation::HASH => (*held(a)).put_hash(),
        _ if b == format::PLAIN => put_text(&format!("{:?}", held(a))),
        _ if b == format::PADDED => put_text(&format!("{:_<2?}", held(a))),
        _ => put_text(&format!("{:#?}", held(a))),
    }
    0
}

/// Writes each call as a variant of the judge's `HasherCall`. One hash would not do, because the guided search tells the
/// kinds of packets apart by these calls.
struct Calls;

fn put_call(variant: u64, number: u64) {
    put(variant);
    put(number);
}

impl Hasher for Calls {
    fn finish(&self) -> u64 {
        0
    }
    fn write(&mut self, bytes: &[u8]) {
        put(0);
        put_slice(bytes);
    }
    fn write_u8(&mut self, number: u8) {
        put_call(1, number.into());
    }
    fn write_u16(&mut self, number: u16) {
        put_call(2, number.into());
    }
    fn write_u32(&mut self, number: u32) {
        put_call(3, number.into());
    }
    fn write_u64(&mut self, number: u64) {
        put_call(4, number);
    }
    fn write_usize(&mut self, number: usize) {
        put_call(5, number as u64);
    }
    fn write_isize(&mut self, number: isize) {
        put_call(6, number as u64);
    }
}
