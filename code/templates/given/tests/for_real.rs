//! What builders fill in can be run for real as it is: all its types can be written down. The compiler sees to that, so
//! there is nothing to run here.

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
