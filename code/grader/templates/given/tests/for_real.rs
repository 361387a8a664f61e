//! Checks that the templates can run on a real network unchanged: all their types are serialisable. The compiler does
//! the checking.

#![allow(missing_docs, clippy::all, clippy::pedantic, reason = "the text is made")]

use net::cluster::project::*;

include!(concat!(env!("OUT_DIR"), "/for_real.rs"));

#[test]
fn each_has_a_name() {
    assert!(all().iter().all(|algorithm| !algorithm.name.is_empty()));
}

#[test]
fn the_program_of_a_project_says_how_it_is_started() {
    for algorithm in all() {
        let help = net::cluster::options::help(&[algorithm]);
        assert!(help.contains("Usage: cargo run --features real --bin cluster -- ["), "{help}");
        assert!(!help.contains("cargo book cluster"), "{help}");
    }
}
