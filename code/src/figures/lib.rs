//! Figures of runs: space-time diagrams, transcripts in words, and logs for other tools.
//!
//! All functions read only a [`Trace`] of [`Text`] and compute with integers, so that the same trace gives the same
//! bytes on every machine.
//!
//! - [`svg()`] and [`figure()`] draw a run for a page, and [`terminal()`] draws it for a terminal.
//! - [`history`] draws the operations of clients and the points at which they take effect.
//! - [`cycle`] draws a cycle of dependencies.
//! - [`logs`] draws the logs of several nodes side by side, and [`board`] the states of other algorithms.
//! - [`tree`] draws a Merkle tree, and [`waiting`] the operations during a partition.
//! - [`plot`] draws values as lines over an axis.
//! - [`transcript()`] describes a run in words.
//! - [`shiviz()`] writes a log for ShiViz.
//!
//! The picture of a run in which node A crashes:
//!
//! ```
//! use distsys::layer::names::A;
//! use distsys::draw::{Style, Text, Trace, svg, transcript};
//! use distsys::sim::{Fault, World};
//!
//! let nodes = vec![distsys::link::Direct::<u8>::new(); 2];
//! let mut world = World::new(0, nodes);
//! world.fault_at(0, Fault::Crash(A));
//! world.run().unwrap();
//! let trace: Trace<Text> = world.trace().text();
//! assert!(svg(&trace, &Style::default()).contains("<svg"));
//! assert!(transcript(&trace, &Style::default()).iter().any(|it| it.text.contains("A crashes")));
//! ```

#![cfg_attr(no_sources, doc(html_no_source))]

#[cfg(feature = "runs")]
#[doc(hidden)]
pub mod annotations;
#[cfg(feature = "pages")]
pub mod board;
#[cfg(feature = "pages")]
#[doc(hidden)]
pub mod boxed;
#[cfg(feature = "runs")]
mod clock_label;
#[cfg(feature = "histories")]
pub mod cycle;
pub mod drawing;
#[cfg(feature = "runs")]
pub mod explanation;
#[cfg(feature = "pages")]
pub mod figure;
#[cfg(feature = "runs")]
pub mod held;
#[cfg(feature = "pages")]
pub mod hierarchy;
#[cfg(feature = "histories")]
pub mod history;
#[cfg(feature = "runs")]
pub mod label;
#[cfg(feature = "runs")]
mod layers;
#[cfg(any(feature = "runs", feature = "sketch"))]
pub mod layout;
#[cfg(feature = "pages")]
pub mod logs;
#[cfg(feature = "runs")]
mod never;
#[cfg(feature = "pages")]
pub mod pair;
#[cfg(any(feature = "runs", feature = "sketch"))]
mod pen;
#[cfg(feature = "pages")]
pub mod plot;
#[cfg(feature = "runs")]
mod repeats;
#[cfg(feature = "runs")]
mod shared_label;
#[cfg(feature = "pages")]
pub mod shiviz;
#[cfg(feature = "sketch")]
pub mod sketch;
#[cfg(feature = "runs")]
pub mod spelled;
#[cfg(feature = "runs")]
pub mod standing;
#[cfg(feature = "runs")]
pub mod story;
#[cfg(feature = "runs")]
mod style;
#[cfg(feature = "runs")]
pub mod svg;
#[cfg(feature = "runs")]
pub mod terminal;
#[cfg(feature = "runs")]
pub mod transcript;
#[cfg(feature = "pages")]
pub mod tree;
#[cfg(feature = "runs")]
#[doc(hidden)]
pub mod values;
#[cfg(feature = "pages")]
pub mod waiting;
#[cfg(any(feature = "runs", feature = "histories"))]
mod wording;

#[cfg(feature = "runs")]
pub use clock_label::clock_label;
#[cfg(feature = "pages")]
pub use figure::figure;
#[cfg(feature = "runs")]
pub use label::label;
#[cfg(feature = "runs")]
pub use layers::Layers;
#[cfg(feature = "pages")]
pub use plot::Plot;
#[cfg(feature = "runs")]
pub use shared_label::shared_label;
#[cfg(feature = "pages")]
pub use shiviz::shiviz;
#[cfg(feature = "runs")]
pub use simulator::trace::{Text, Trace};
#[cfg(feature = "runs")]
pub use standing::Doubt;
#[cfg(feature = "runs")]
pub use style::{Show, Style};
#[cfg(feature = "runs")]
pub use svg::svg;
#[cfg(feature = "runs")]
pub use terminal::{terminal, terminal_lines};
#[cfg(feature = "runs")]
pub use transcript::transcript;

/// Returns whether standard output is a terminal whose user has not turned colours off.
pub fn colour_wanted() -> bool {
    let asked_not_to = std::env::var_os("NO_COLOR").is_some_and(|value| !value.is_empty());
    std::io::IsTerminal::is_terminal(&std::io::stdout()) && !asked_not_to
}
