//! The program `book`, as people, browsers and mdBook use it.

mod chapters;
mod commands;
#[cfg(test)]
mod remembering;
mod serve;
#[cfg(test)]
#[cfg(unix)]
mod stale;
mod tool;
