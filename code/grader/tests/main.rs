//! Tests of the grader's verdicts and explanations. They are one program, because each program contains all scenarios.

mod explains;
mod mistakes;
mod store_on_raft;
