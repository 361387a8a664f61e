//! A submission that passes, for `cargo book test --commands`.

pub use distsys::link::fifo::Fifo;
