//! The tests that come with a new project, run as a builder runs them, here for FIFO links.

include!("../../grader/templates/frame/own.rs");
