//! The grader and its templates.

mod mutants;
mod others;
#[expect(dead_code, reason = "a project runs its `main`; here only the scenario is tried")]
mod own;
mod start;
// The worked solutions are written like a builder's code, which needs no documentation.
#[allow(missing_docs, unreachable_pub)]
#[path = "../../grader/templates/worked/mod.rs"]
mod worked;
