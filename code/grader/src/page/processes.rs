//! The judge under `cargo book serve`. The server appends a `main` that calls [`judge`] to the reader's code, and that
//! program starts itself again as workers and as a witness.

use super::output::{self, Outcome};
use super::witness::{self, Death, Ending, Question};
use super::{Original, Runner, combined, verdict};
use crate::solution::{limits, watchdog};
use crate::trials::watched::watched;
use crate::verdict::task::{Answer, Player, Task};
use crate::workers::pool::{self, Pool};
use distsys::scenarios::Scenario;
use std::io::{self, Write as _, stdin};
use std::process::{Command, ExitCode, Output, Stdio};

/// Judges the reader's code in each scenario whose name is `chosen`, up to the first in which it fails.
pub fn judge(scenarios: &[fn() -> Scenario], chosen: &[&str]) -> ExitCode {
    judge_beside(scenarios, chosen, None)
}

/// Does the same as [`judge`], and compares the reader's code with its original.
#[doc(hidden)]
pub fn judge_beside(
    scenarios: &[fn() -> Scenario],
    chosen: &[&str],
    original: Option<Original>,
) -> ExitCode {
    // A worker and a witness get the index of their scenario after the argument that names their role.
    let index = std::env::args().nth(2).and_then(|index| index.parse::<usize>().ok());
    if let Some(make) = index.and_then(|index| scenarios.get(index)) {
        return play_a_role(&watched(make()), original.unwrap_or(|_| None));
    }
    let all = scenarios.iter().map(|make| make()).enumerate();
    let verdict = combined(all.filter(|(_, it)| chosen.contains(&it.name)).map(|(index, it)| {
        let pool = Pool::with_argument(&index.to_string());
        let (scenario, compares) = (&watched(it), original.is_some());
        verdict(scenario, &mut Processes { index, scenario, pool, compares })
    }));
    output::say("verdict", &verdict);
    if verdict.outcome == Outcome::Holds { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

fn play_a_role(scenario: &Scenario, original: Original) -> ExitCode {
    if pool::is_worker() {
        watchdog::start(None);
        return pool::work(scenario);
    }
    limits::limit_memory();
    let Ok(question) = serde_json::from_reader(stdin()) else { return ExitCode::FAILURE };
    witness::answer(scenario, original, question, |on_event| watchdog::start(Some(on_event)));
    ExitCode::SUCCESS
}

struct Processes<'a> {
    index: usize,
    scenario: &'a Scenario,
    pool: Pool,
    compares: bool,
}

impl Player for Processes<'_> {
    fn play(&mut self, tasks: Vec<Task>, enough: &(dyn Fn(&Answer) -> bool + Sync)) -> Vec<Answer> {
        self.pool.grade(self.scenario, &tasks, enough)
    }
}

impl Runner for Processes<'_> {
    fn index(&self) -> usize {
        self.index
    }

    fn compares(&self) -> bool {
        self.compares
    }

    fn witness(&mut self, question: &Question) -> Result<Ending, String> {
        let output = output_of_witness(self.index, question)
            .map_err(|error| format!("cannot start this program again: {error}"))?;
        Ok(Ending::read(&String::from_utf8_lossy(&output.stdout), death(&output)))
    }
}

fn output_of_witness(index: usize, question: &Question) -> io::Result<Output> {
    let mut command = Command::new(std::env::current_exe()?);
    command.args(["--witness", &index.to_string()]);
    let mut child =
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()?;
    if let Some(mut input) = child.stdin.take() {
        input.write_all(&serde_json::to_vec(question)?)?;
    }
    child.wait_with_output()
}

fn death(Output { status, stderr, .. }: &Output) -> Option<Death> {
    // Rust's runtime aborts when the stack or the memory runs out, and only its message tells the two apart.
    let errors = String::from_utf8_lossy(stderr);
    Some(match status.code() {
        Some(0) => return None,
        Some(watchdog::STUCK) => Death::Stuck,
        Some(watchdog::FLOODED) => Death::Flood,
        _ if limits::computed_too_long(*status) => Death::Flood,
        _ if errors.contains("has overflowed its stack") => Death::Stack,
        _ if errors.contains("memory allocation of") => Death::Memory,
        _ => Death::Other(status.to_string()),
    })
}
