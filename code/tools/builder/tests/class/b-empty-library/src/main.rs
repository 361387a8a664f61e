//! A program that succeeds without calling the grader.

fn main() {}
