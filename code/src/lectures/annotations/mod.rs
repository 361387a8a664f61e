//! What the figures add to the runs of the lectures, so that each shows the point of its paragraph.

mod case_studies;
mod consensus;
mod models;
mod replicas;
mod time;

use figures::annotations::{Annotations, Events};
use simulator::{Text, Trace};

/// Returns the annotations of the run with this name, if it has any.
pub(crate) fn of(id: &str, trace: &Trace<Text>) -> Option<Annotations> {
    let run = Events::of(trace);
    let chapters = [models::of, time::of, replicas::of, consensus::of, case_studies::of];
    chapters.iter().find_map(|chapter| chapter(id, &run))
}
