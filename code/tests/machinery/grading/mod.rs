//! The grader and its templates.

mod mutants;
mod others;
#[expect(dead_code, reason = "a project runs its `main`; here only the scenario is tried")]
mod own;
mod start;
