//! The program behind `cargo book cluster`.

use net::cluster::algorithms::algorithms;
use std::process::ExitCode;

fn main() -> ExitCode {
    net::cluster::project::run(&algorithms())
}
