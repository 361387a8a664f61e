//! Generates the templates that builders fill in from the worked algorithms.

use std::env;
use std::path::Path;

fn main() {
    let folder = |name: &str| env::var(name).expect("cargo says where things are");
    let (here, out) = (folder("CARGO_MANIFEST_DIR"), folder("OUT_DIR"));
    println!("cargo::rerun-if-changed=../../../src/algorithms");
    if let Err(error) = templates::write_given(&Path::new(&here).join("../../.."), Path::new(&out))
    {
        println!("cargo::error={error}");
    }
}
