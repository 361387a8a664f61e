//! Selects the features that the library and its dependencies have when all default members are compiled together.
//!
//! In the folder `my_code`, Cargo selects only that crate, and would compile the library again with fewer features.
//! This is a *workspace hack*, as cargo-hakari calls it. If a feature is missing, a test in `tools/maintenance/src/layout.rs`
//! names it.
