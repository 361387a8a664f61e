//! The runs of *Edit and run*. A page starts one, asks for its news until it has ended, and may stop it.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::thread;
use std::time::Duration;

use serde::Deserialize;
use serde_json::{Value, json};

use super::evaluate::{Evaluator, Reply};
use super::judge::Judge;
use super::remote::Remote;

/// The time before news are answered. A page asks again at once, because browsers slow down the timers of hidden tabs.
const PAUSE: Duration = Duration::from_millis(100);
/// The number of runs that are remembered. A page that has crashed never fetches its result.
const MOST: usize = 16;

/// A request of a page.
#[derive(Deserialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Order {
    /// Runs a joined program. With the name of its `main` file, it is judged thoroughly instead, and compared with the
    /// `original` program if there is one.
    Start {
        code: String,
        main: Option<String>,
        original: Option<String>,
    },
    News(u64),
    Stop(u64),
    /// Asks whether the library is still the one with which the course's verdicts were recorded.
    Library {},
}

#[derive(Default)]
struct Run {
    remote: Remote,
    reply: OnceLock<Reply>,
}

#[derive(Default)]
struct Started {
    count: u64,
    runs: BTreeMap<u64, Arc<Run>>,
}

pub(super) struct Runs {
    evaluator: Arc<Evaluator>,
    judge: Option<Judge>,
    started: Mutex<Started>,
}

impl Runs {
    pub(super) fn new(evaluator: Arc<Evaluator>, judge: Option<Judge>) -> Self {
        Runs { evaluator, judge, started: Mutex::default() }
    }

    /// Answers with the `id` and the `progress` of a run that goes on, or else with its `end` (`code/web/edit/local.js`).
    pub(super) fn answer(&self, order: Order) -> Value {
        match order {
            Order::Library {} => {
                json!({ "isAsRecorded": self.judge.as_ref().is_some_and(Judge::is_as_recorded) })
            }
            Order::Start { code, main: None, .. } => self.start(code, false),
            Order::Start { code, main: Some(main), original } => {
                match self
                    .judge
                    .as_ref()
                    .and_then(|judge| judge.program(&main, &code, original.as_deref()))
                {
                    Some(code) => self.start(code, true),
                    None => json!({ "end": "no-judge", "output": "" }),
                }
            }
            Order::News(id) => self.news(id),
            Order::Stop(id) => {
                if let Some(run) = self.started().runs.remove(&id) {
                    run.remote.stop();
                }
                stopped()
            }
        }
    }

    fn start(&self, code: String, is_judged: bool) -> Value {
        let run = Arc::new(Run::default());
        let mut started = self.started();
        started.count += 1;
        let id = started.count;
        started.runs.insert(id, Arc::clone(&run));
        if started.runs.len() > MOST
            && let Some((_, oldest)) = started.runs.pop_first()
        {
            oldest.remote.stop();
        }
        let evaluator = Arc::clone(&self.evaluator);
        thread::spawn(move || run.reply.set(evaluator.run_edit(code, is_judged, &run.remote)));
        json!({ "id": id })
    }

    fn news(&self, id: u64) -> Value {
        thread::sleep(PAUSE);
        let Some(run) = self.started().runs.get(&id).cloned() else { return stopped() };
        let Some(reply) = run.reply.get() else {
            return json!({ "id": id, "progress": run.remote.progress() });
        };
        self.started().runs.remove(&id);
        json!(reply)
    }

    fn started(&self) -> MutexGuard<'_, Started> {
        self.started.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn stopped() -> Value {
    json!(Reply::failure(&anyhow::anyhow!("Stopped.")))
}

#[cfg(test)]
mod tests {
    use notes::fixture::Fixture;
    use pages::index::originals;

    use super::*;

    #[test]
    fn an_edit_of_any_layer_ends_the_recorded_verdicts() {
        let layer = "code/src/algorithms/link/retransmit.rs";
        let fixture = Fixture::new(&[(layer, "fn f() {}"), (originals::FILE, "")]);
        let judge = Judge(fixture.project().clone());
        originals::bless(fixture.project()).unwrap();
        assert!(judge.is_as_recorded());
        std::fs::write(fixture.project().root().join(layer), "fn g() {}").unwrap();
        assert!(!judge.is_as_recorded());
    }
}
