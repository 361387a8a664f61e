//! An algorithm of one's own, described once: its nodes, a workload and guarantees. The description gives a test, a
//! search, a picture and the quick runs of *Edit and run*. The front page of `distsys` has an example.

#![cfg_attr(no_sources, doc(html_no_source))]

mod algorithm;
mod below;
mod labelled;
#[cfg(feature = "thorough")]
mod labels;
#[cfg(feature = "thorough")]
mod names;
#[cfg(feature = "thorough")]
mod picture;
pub mod prelude;
mod quick;
// For the program that `notebook` makes of an algorithm.
#[cfg(feature = "thorough")]
#[doc(hidden)]
pub mod subject;
#[cfg(feature = "thorough")]
mod thorough;

pub use algorithm::Algorithm;
#[cfg(feature = "thorough")]
#[doc(hidden)]
pub use {
    labels::{label, mind},
    thorough::{hand_over, scenario_of},
};
