//! The code of my own pages.

pub mod versions;
