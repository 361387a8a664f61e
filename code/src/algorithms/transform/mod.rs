//! Operational transformation: an edit made elsewhere is rewritten until it fits the text here.
//!
//! A inserts at the beginning of the text, so B's concurrent insertion moves one place to the right:
//!
//! ```
//! use distsys::layer::names::{A, B};
//! use distsys::transform::{Operation::Insert, transform};
//!
//! let (at_a, at_b) = (Insert(0, 'a', A), Insert(2, 'd', B));
//! let mut text = vec!['b', 'c'];
//! at_a.apply(&mut text);
//! transform(at_b, at_a).apply(&mut text);
//! assert_eq!(text, ['a', 'b', 'c', 'd']);
//! ```

pub mod operation;
pub mod server_order;

pub use operation::{Operation, transform};
pub use server_order::ServerOrder;
