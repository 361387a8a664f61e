//! The programs of the exercises. Only the code for the requested exercise is compiled.

include!("exercises.rs");
