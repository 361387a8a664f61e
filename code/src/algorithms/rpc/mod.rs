//! Remote procedure calls: from bytes on a connection to calls that the server deduplicates.
//!
//! The server is slow, so the client repeats its request, but the card is charged only once:
//!
//! ```
//! use distsys::layer::{Layer, SECONDS, names::{A, B}};
//! use distsys::rpc::{Dedup, Payments, Rpc, Stub, Typed, payments::PaymentRequest};
//! use distsys::service::{Call, OpId};
//! use distsys::sim::World;
//!
//! let node = Stub::<_, Typed>::new(Payments::new(SECONDS)).over(Dedup::new(1).over(Rpc::new()));
//! let mut world = World::new(1, vec![node; 2]);
//! let op = OpId { client: 0, number: 0 };
//! world.request(A, Call { op, to: B, args: PaymentRequest::example() });
//! world.run().unwrap();
//! assert_eq!(world.node(B).unwrap().upper.procedure().charged().len(), 1);
//! ```

pub mod call;
pub mod connection;
pub mod dedup;
pub mod framing;
pub mod payments;
pub mod stub;

pub use call::Rpc;
pub use connection::{Connection, Matching};
pub use dedup::Dedup;
pub use framing::{Decoder, Framed, frame};
pub use payments::Payments;
pub use stub::{Format, Procedure, Stub, Typed};
