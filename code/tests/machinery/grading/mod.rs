//! The grader and its templates.

mod explains;
mod mutants;
mod others;
#[expect(dead_code, reason = "a project runs its `main`; here only the scenario is tried")]
mod own;
mod sources;
mod start;
mod store_on_raft;
