//! The work that the benchmarks share with those of the peers. Each part has a feature, so a program compiles only
//! what it measures.

#[cfg(feature = "bursts")]
pub mod bursts;
#[cfg(feature = "bursts")]
pub mod heap;
#[cfg(feature = "bursts")]
pub mod ours;
#[cfg(feature = "typing")]
pub mod typing;
