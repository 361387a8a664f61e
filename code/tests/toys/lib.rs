//! Toy layers: the smallest ones that show the behaviour of the contract and the simulator.

pub mod chatter;
pub mod endless;
pub mod order;
pub mod pass;
pub mod puppet;
pub mod reactor;

pub use chatter::Chatter;
pub use pass::Pass;
pub use puppet::{Do, Puppet, PuppetEvent};
pub use reactor::Reactor;
