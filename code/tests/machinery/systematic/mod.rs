//! Systematic search for runs that break a guarantee: every small change of a run, and the
//! reduction of a long run to a small one.

mod changes;
mod smallest;
