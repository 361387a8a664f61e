//! Puts a verdict into words: the smallest run that fails and its cause, hints, or what a pass has covered.

pub(crate) mod budget;
pub(crate) mod cause;
pub(crate) mod explain;
pub(crate) mod focus;
pub(crate) mod hint;
pub(crate) mod needed;
mod plain;
pub(crate) mod shown;
pub(crate) mod single_run;
pub(crate) mod smallest;
pub(crate) mod steps;
pub(crate) mod steps_in_run;
pub(crate) mod storm;
pub(crate) mod text;
