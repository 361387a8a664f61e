//! Challenges: something to bring about, and the event that does.

use super::played::Played;
use super::state::State;
use serde::Serialize;

/// Something to bring about.
#[derive(Clone, Copy, Serialize)]
pub struct Goal {
    /// Its name, under which the browser remembers that it was reached.
    pub name: &'static str,
    /// The task.
    pub says: &'static str,
    /// How one could begin.
    pub hint: &'static str,
    /// The lesson, shown when the challenge is met.
    pub learnt: &'static str,
    /// Whether a choice of settings is enough. Otherwise the reader must act on nodes, links or packets.
    #[serde(skip)]
    pub by_settings: bool,
    /// Says how far a run has come.
    #[serde(skip)]
    pub progress: fn(&State, &Played) -> Progress,
}

/// How far a run has come towards a goal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// The event with this record meets it.
    Met(usize),
    /// It is missed, for this reason.
    Near(&'static str),
    /// The run has nothing to do with it. The course's own challenges always give a reason instead.
    Far,
}

impl Progress {
    /// Returns the record that meets the goal, or else the first reason that applies. The reason `otherwise` must be
    /// true of all remaining runs, finished or not.
    pub(crate) fn of(
        record: Option<usize>,
        reasons: &[(bool, &'static str)],
        otherwise: &'static str,
    ) -> Self {
        let why = reasons.iter().find(|(applies, _)| *applies).map_or(otherwise, |(_, why)| why);
        record.map_or(Progress::Near(why), Progress::Met)
    }
}
