//! Records how a value is hashed, so that another program can repeat that. One hash would not do, because the guided search
//! tells the kinds of packets apart by the calls to its hasher.

use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::hash::Hasher;

/// A list of calls in the format of `postcard`. A state makes thousands, so they are copied as one string of bytes.
#[derive(Default, PartialEq)]
pub(crate) struct HasherCalls(Vec<u8>);

#[derive(Serialize, Deserialize)]
enum Call<'a> {
    Bytes(&'a [u8]),
    U8(u8),
    U16(u16),
    U32(u32),
    U64(u64),
    Usize(usize),
    Isize(isize),
}

impl HasherCalls {
    pub(crate) fn repeat(&self, hasher: &mut dyn Hasher) {
        let mut rest = &self.0[..];
        while let Ok((call, after)) = postcard::take_from_bytes(rest) {
            rest = after;
            match call {
                Call::Bytes(bytes) => hasher.write(bytes),
                Call::U8(number) => hasher.write_u8(number),
                Call::U16(number) => hasher.write_u16(number),
                Call::U32(number) => hasher.write_u32(number),
                Call::U64(number) => hasher.write_u64(number),
                Call::Usize(number) => hasher.write_usize(number),
                Call::Isize(number) => hasher.write_isize(number),
            }
        }
    }

    fn add(&mut self, call: &Call) {
        postcard::to_extend(call, &mut self.0).expect("a call is plain data");
    }
}

impl Hasher for HasherCalls {
    fn finish(&self) -> u64 {
        0
    }
    fn write(&mut self, bytes: &[u8]) {
        self.add(&Call::Bytes(bytes));
    }
    fn write_u8(&mut self, number: u8) {
        self.add(&Call::U8(number));
    }
    fn write_u16(&mut self, number: u16) {
        self.add(&Call::U16(number));
    }
    fn write_u32(&mut self, number: u32) {
        self.add(&Call::U32(number));
    }
    fn write_u64(&mut self, number: u64) {
        self.add(&Call::U64(number));
    }
    fn write_usize(&mut self, number: usize) {
        self.add(&Call::Usize(number));
    }
    fn write_isize(&mut self, number: isize) {
        self.add(&Call::Isize(number));
    }
}

impl Serialize for HasherCalls {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_bytes(&self.0)
    }
}

impl<'de> Deserialize<'de> for HasherCalls {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        <&[u8]>::deserialize(deserializer).map(|bytes| HasherCalls(bytes.to_vec()))
    }
}
