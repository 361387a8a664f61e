//! The page for a builder's own nodes.

mod beside;
mod page;
mod runs;
