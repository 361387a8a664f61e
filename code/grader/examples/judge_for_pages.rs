//! Compiling this example compiles the grader within the library's shared build, for `cargo book serve`.
//! `cargo build -p grader` would choose other features, and so compile the library a second time.
