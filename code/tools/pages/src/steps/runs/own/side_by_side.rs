//! Runs the programs of many pages on all cores, before the pages ask for their outputs.
//!
//! Only a program that does nothing but compute and print runs beside others. Any other might use
//! the same port as one of them, or a file that an earlier page's program writes.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::num::NonZero;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;

use anyhow::Result;

use super::{OwnRun, may_be_kept};
use crate::cache::Cache;
use crate::index::exercises::{Run, Sources, Task};

/// The HTML of the runs that have been done ahead of their pages, by their descriptions.
#[derive(Default)]
pub(crate) struct Ahead(RefCell<BTreeMap<String, Result<String>>>);

impl Ahead {
    /// Does those of the `runs` that cannot disturb each other. Each comes with its page's name.
    pub(crate) fn run(&self, cache: &Cache<'_>, runs: &[(String, Run)]) {
        let sources = Sources::new(cache);
        let mut due = Vec::new();
        for (page, run) in runs.iter().filter(|(_, run)| run.task == Task::Run) {
            let Some(own) = OwnRun::of(page, run) else { continue };
            let needs = sources.of_run(run);
            due.extend((!needs.reaches_out && run.input.is_none()).then_some((own, needs)));
        }
        let (project, may_be_kept) = (cache.project(), may_be_kept(cache));
        let next = AtomicUsize::new(0);
        let work = || {
            let mut done = Vec::new();
            while let Some((own, needs)) = due.get(next.fetch_add(1, Ordering::Relaxed)) {
                done.push((format!("{own:?}"), own.html_in(project, may_be_kept, needs)));
            }
            done
        };
        let cores = thread::available_parallelism().map_or(1, NonZero::get);
        thread::scope(|scope| {
            let workers: Vec<_> = (0..cores.min(due.len())).map(|_| scope.spawn(work)).collect();
            // After a worker's panic, the pages run its programs themselves.
            let done = workers.into_iter().flat_map(|worker| worker.join().unwrap_or_default());
            self.0.borrow_mut().extend(done);
        });
    }

    /// Takes the HTML of a run, if that has been done.
    pub(in crate::steps::runs) fn take(&self, run: &OwnRun<'_>) -> Option<Result<String>> {
        self.0.borrow_mut().remove(&format!("{run:?}"))
    }
}
