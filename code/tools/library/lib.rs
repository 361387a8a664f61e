//! Compiling this example compiles `distsys` exactly as an owner's examples and the tests need it, but not the zoo.
//!
//! `cargo build -p distsys` would make a second build. Crates get other features if other packages are selected, or if
//! no example or test is among the targets.
