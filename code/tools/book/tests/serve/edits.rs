//! Edits of the course's algorithms, sent to the server as a page sends them.

use std::collections::BTreeSet;
use std::sync::{Arc, LazyLock};
use std::time::Duration;

use book::serve::{Judge, Limits};
use front::project::Project;
use pages::index::placements::{placements, unreached};
use serde_json::{Value, json};
use snippets::editable::Program;

use super::{Site, patient};

static SITE: LazyLock<Site> = LazyLock::new(|| {
    let limits = Limits { answer: Duration::from_secs(3_000), waiting: 100, ..patient() };
    Site::start_judging(limits, Arc::new(|| Ok(Vec::new())), Some(Judge(Project::find().unwrap())))
});

/// The part of its work that a judge has done after its first step, at the latest.
const FIRST_STEP: f64 = 0.25;

const BUFFERS: &str = "self.buffer.insert(";

/// A program as the page has joined it.
struct Edit {
    main: String,
    code: String,
}

impl Edit {
    fn of(harness: &str, changes: &[(&str, &str)]) -> Self {
        Self::of_starter(harness, None, changes)
    }

    fn of_starter(harness: &str, starter: Option<&str>, changes: &[(&str, &str)]) -> Self {
        Self::of_file(format!("code/harnesses/examples/{harness}.rs"), starter, changes)
    }

    /// Edits an `Algorithm`, which gets the library's prelude as it does in a page.
    fn of_example(example: &str, changes: &[(&str, &str)]) -> Self {
        let Edit { main, code } =
            Self::of_file(format!("code/examples/{example}.rs"), None, changes);
        Edit { main, code: code.replace("notebook::prelude", "distsys::prelude") }
    }

    fn of_file(main: String, starter: Option<&str>, changes: &[(&str, &str)]) -> Self {
        let program = Program::read(&Project::find().unwrap(), &main, starter, &|_| ()).unwrap();
        let mut code = format!("#![allow(warnings)]\n{}", program.joined());
        for (old, new) in changes {
            assert!(code.contains(old), "{main} has no {old}");
            code = code.replace(old, new);
        }
        Edit { main, code }
    }

    fn start(&self) -> Value {
        order(&json!({ "start": { "code": self.code, "main": self.main } }))
    }

    fn verdict(&self) -> Value {
        let mut news = self.start();
        while news["end"].is_null() {
            news = order(&json!({ "news": news["id"] }));
        }
        let mut lines = news["output"].as_str().unwrap_or_default().lines();
        let verdict = lines.find_map(|line| line.strip_prefix("@verdict "));
        serde_json::from_str(verdict.unwrap_or_else(|| panic!("{}: {news}", self.main))).unwrap()
    }

    #[track_caller]
    fn expect(&self, outcome: &str, words: &str) -> Value {
        let verdict = self.verdict();
        let headline = verdict["headline"].as_str().unwrap();
        assert!(
            verdict["outcome"] == outcome && headline.contains(words),
            "{}: {headline}",
            self.main
        );
        assert!(verdict["run"].is_object(), "{}: {}", self.main, verdict["remarks"]);
        verdict
    }

    /// Stops the judge after its first step or search. `topic-tests` and the grader's tests play the others on the same code.
    fn expect_first_runs_to_pass(&self) {
        let mut news = self.start();
        while news["end"].is_null() {
            if news["progress"]["part"].as_f64().is_some_and(|part| part >= FIRST_STEP) {
                order(&json!({ "stop": news["id"] }));
                return;
            }
            news = order(&json!({ "news": news["id"] }));
        }
        let output = news["output"].as_str().unwrap_or_default();
        assert!(output.contains(r#""outcome":"holds""#), "{}: {news}", self.main);
    }

    fn line(&self, place: &Value) -> &str {
        self.code.lines().nth(place["line"].as_u64().unwrap() as usize - 1).unwrap()
    }
}

fn order(order: &Value) -> Value {
    let answer = SITE.post_to("/edit.json", &SITE.own_headers(), &order.to_string());
    serde_json::from_str(&answer.body).unwrap()
}

fn list(value: &Value) -> &[Value] {
    value.as_array().unwrap()
}

/// Opens the lab of a verdict's run, and returns its view.
fn taken_over(Edit { main, code }: &Edit, verdict: &Value) -> Value {
    let lab = format!("edit-{}", stamp::sha256(code, 8));
    let run = json!({ "main": main, "code": code, "replay": verdict["replay"] }).to_string();
    let body =
        json!({ "run": run, "question": { "Open": { "lab": lab, "address": "", "prefix": "p" } } });
    let answer = SITE.post_to(&format!("/ask/{lab}"), &SITE.own_headers(), &body.to_string());
    let mut answer: Value = serde_json::from_str(&answer.body).unwrap();
    assert_eq!([&answer["error"], &answer["ok"]["trouble"]], [&Value::Null; 2], "{main}");
    answer["ok"]["view"].take()
}

#[test]
fn a_mistake_in_paxos_has_the_lesson_s_names_and_lines_and_can_be_taken_over() {
    let edit = Edit::of_example("ch06_paxos", &[("b >= self.promised;", "true;")]);
    let verdict = edit.expect("broken", "oak");
    assert_eq!(verdict["run"]["names"], json!(["P", "A", "B", "C", "Q"]));
    let effects = list(&verdict["run"]["effects"]);
    assert!(effects.iter().any(|it| edit.line(&it[2]).contains("ctx.indicate(Decide")));
    assert!(taken_over(&edit, &verdict).is_object());
}

#[test]
#[ignore = "slow"]
fn paxos_and_the_leases_get_requests_that_their_workloads_lack() {
    let stores_ballot = "self.saved.ballot = b;\n        ctx.store(self.saved);";
    let keeps_promise = "(self.promised, self.accepted) = (b, Some((b, value)));";
    for (example, change) in [
        ("ch06_paxos", (stores_ballot, "self.saved.ballot = b;")),
        ("ch06_paxos", (keeps_promise, "self.accepted = Some((b, value));")),
        ("ch06_paxos", ("self.highest.max(report)", "report.or(self.highest)")),
        ("lease_fenced", ("now + LEASE + MARGIN;", "now + LEASE;")),
        ("lease_fenced", ("ctx.clock().monotonic", "ctx.clock().latest")),
    ] {
        Edit::of_example(example, &[change]).expect("broken", "");
    }
    for example in ["ch06_paxos", "lease_fenced"] {
        Edit::of_example(example, &[]).expect("holds", "");
    }
    let long = [
        ("45 * MILLIS", "10 * SECONDS"),
        ("MARGIN: Time = 10 * MILLIS", "MARGIN: Time = 3 * SECONDS"),
    ];
    Edit::of_example("lease_fenced", &long).expect("holds", "");
}

#[test]
fn a_failure_comes_with_its_smallest_run_which_can_be_taken_over() {
    let prints = format!("print!(\"got \"); println!(\"{{number}}\"); {BUFFERS}");
    let edit = Edit::of("fifo_link", &[("while let", "if let"), (BUFFERS, &prints)]);
    let verdict = edit.expect("broken", "bravo");
    let run = &verdict["run"];
    assert_eq!(
        list(&run["printed"]).iter().map(|it| &it[1]).collect::<Vec<_>>(),
        ["got 2", "got 1"]
    );
    let state_of_b = list(&run["states"]).iter().rfind(|it| it[1] == 1).unwrap();
    assert!(
        state_of_b[2].as_str().unwrap().contains(r#"buffer: {(A, 2): "bravo"}"#),
        "{state_of_b}"
    );
    assert!(edit.line(&list(&run["effects"]).last().unwrap()[2]).contains("ctx.deliver"));
    let view = taken_over(&edit, &verdict);
    assert!(
        list(&view["verdicts"]).iter().any(|it| it["verdict"] == "broken"),
        "{}",
        view["verdicts"]
    );
}

/// Rounding moves the crash later, and another pass of the shrinker moves it back.
#[test]
fn shrinking_finishes_even_if_its_passes_undo_each_other() {
    let aborts = "Some(_) => node.decide(tx, Outcome::Abort, ctx)";
    let edit = Edit::of("two_phase_commit", &[("Some(_) => node.tell(tx, ctx)", aborts)]);
    let verdict = edit.expect("broken", "already decided");
    assert_eq!(verdict["isSmallest"], true, "{}", verdict["remarks"]);
    let records = list(&verdict["run"]["trace"]["records"]);
    let count = |kind: &str| {
        // A node that takes no part crashes at time 0.
        let later = records.iter().filter(|record| record["at"] != 0);
        later.filter(|record| record["what"].get(kind).is_some()).count()
    };
    assert_eq!(["Request", "Crash", "Duplicate", "Cut"].map(count), [2, 1, 0, 0]);
    let steps = Vec::from_iter(list(&verdict["steps"]).iter().map(|step| &step["is"]));
    assert_eq!(steps, ["passed", "passed", "passed", "failed", "not graded"]);
}

#[test]
fn an_algorithm_without_a_project_is_searched() {
    let verdict = Edit::of("lamport_clock", &[]).expect("holds", "runs");
    assert!(list(&verdict["tried"]).len() > 2 && list(&verdict["steps"]).is_empty());
    Edit::of("lamport_clock", &[(".max(", ".min(")]).expect("broken", "");
}

#[test]
fn an_endless_loop_names_its_event_and_keeps_what_was_printed() {
    let waits = format!(
        "print!(\"got {{number}}\"); while number > self.next_received[from] {{}} {BUFFERS}"
    );
    let verdict = Edit::of("fifo_link", &[(BUFFERS, &waits)])
        .expect("accident", "`on_receive` never returns");
    let last = list(&verdict["run"]["trace"]["records"]).len() - 1;
    assert_eq!(list(&verdict["run"]["printed"]).last().unwrap()[0], last);
}

#[test]
fn an_endless_loop_is_found_in_a_handler_that_the_layer_below_calls() {
    let edit = Edit::of(
        "fifo_broadcast",
        &[("self.next(from) {", "self.buffer.get(&(from, seq)).cloned() {")],
    );
    let verdict = edit.expect("accident", "`on_receive`");
    let last = list(&verdict["run"]["trace"]["records"]).last().unwrap();
    assert!(last["what"]["Request"].is_object(), "{last}");
}

#[test]
fn a_flood_names_its_event() {
    let echoes = format!("for _ in 0..2 {{ ctx.send(from, (msg.clone(), 0)); }} {BUFFERS}");
    Edit::of("fifo_link", &[(BUFFERS, &echoes)]).expect("accident", "flood");
}

#[test]
fn a_flood_that_breaks_safety_is_shown_up_to_the_first_violation() {
    let verdict = Edit::of("eager_broadcast", &[("return;", "")]).expect("broken", "only once");
    assert!(list(&verdict["run"]["trace"]["records"]).len() < 200, "{}", verdict["headline"]);
}

#[test]
fn a_panic_names_its_line() {
    let edit = Edit::of("fifo_link", &[("ctx.deliver(from, msg);", "todo!();")]);
    let verdict = edit.expect("accident", "not yet implemented");
    assert!(edit.line(&verdict["places"][0]).contains("todo!"));
}

#[test]
fn only_the_notebook_s_pages_may_start_a_run() {
    let mut headers = SITE.own_headers();
    headers.retain(|(name, _)| *name != "X-Notebook-Token");
    assert_eq!(SITE.post_to("/edit.json", &headers, r#"{"start":{"code":""}}"#).status, 403);
}

#[cfg(target_os = "linux")]
#[test]
fn progress_comes_while_a_program_runs_and_stop_ends_its_processes() {
    let seconds = format!("7{}", std::process::id());
    let waits = r#"println!("@progress {{\"says\":\"half\"}}"); loop { std::thread::park() }"#;
    // Without a time limit, only Stop can end the program.
    let site = Site::start(Limits {
        answer: Duration::from_secs(9_000),
        run: Duration::from_secs(9_000),
        ..patient()
    });
    let order = |order: Value| -> Value {
        serde_json::from_str(
            &site.post_to("/edit.json", &site.own_headers(), &order.to_string()).body,
        )
        .unwrap()
    };
    let mut news =
        order(json!({ "start": { "code": super::program_with_children(&seconds, waits) } }));
    let sleepers = || super::processes_with(&format!("sleep {seconds}"));
    while news["progress"]["says"] != "half" || sleepers().is_empty() {
        assert!(news["end"].is_null(), "{news}");
        news = order(json!({ "news": news["id"] }));
    }
    assert_eq!(order(json!({ "stop": news["id"] }))["end"], "unjudged");
    let mut looks = (0..6_000).inspect(|_| std::thread::sleep(Duration::from_millis(20)));
    assert!(looks.any(|_| sleepers().is_empty()), "{:?}", sleepers());
}

/// Returns the names of the harnesses that have a thorough judge, and of the others.
fn harnesses() -> (BTreeSet<String>, BTreeSet<String>) {
    let project = Project::find().unwrap();
    let entries = std::fs::read_dir(project.code().join("harnesses/examples")).unwrap();
    let files = entries.map(|entry| entry.unwrap().file_name().into_string().unwrap());
    files.filter_map(|file| Some(file.strip_suffix(".rs")?.to_owned())).partition(|name| {
        let Edit { main, code } = Edit::of(name, &[]);
        Judge(project.clone()).program(&main, &code, None).is_some()
    })
}

#[test]
fn the_page_learns_which_files_the_grader_never_runs() {
    let programs = programs_with_a_judge();
    let all = programs.iter().flat_map(|program| unreached(program, &placements(program)));
    assert_eq!(all.collect::<Vec<_>>(), ["::stub", "::machines"]);
}

fn programs_with_a_judge() -> Vec<Program> {
    let project = Project::find().unwrap();
    let read = |name: &String| Program::read(&project, &Edit::of(name, &[]).main, None, &|_| ());
    harnesses().0.iter().map(|name| read(name).unwrap()).collect()
}

#[test]
fn every_harness_with_a_scenario_has_a_thorough_judge() {
    let (judged, others) = harnesses();
    assert!(judged.len() >= 52, "{others:?}");
    for edit in others.iter().map(|name| Edit::of(name, &[])) {
        assert!(!edit.code.contains("Harness::of("), "{}", edit.main);
        assert_eq!(edit.start()["end"], "no-judge");
    }
}

#[test]
#[ignore = "slow"]
fn the_judge_starts_on_every_unedited_algorithm_which_can_be_taken_over() {
    for program in programs_with_a_judge() {
        let edit = Edit::of_file(program.files[0].path.clone(), None, &[]);
        edit.expect_first_runs_to_pass();
        let run = json!({ "version": 4, "subject": placements(&program)[0].place.scenario });
        taken_over(&edit, &json!({ "replay": [0, run.to_string()] }));
    }
}

#[test]
#[ignore = "slow"]
fn another_design_of_each_exercise_passes() {
    for (harness, design) in [
        ("abd", "abd"),
        ("deduplication", "dedup"),
        ("fifo_link", "fifo"),
        ("fifo_link_recovery", "durable"),
        ("lamport_order", "lamport_order"),
        ("multi_value_map", "multi_value_map"),
    ] {
        Edit::of_starter(harness, Some(&format!("code/harnesses/other-designs/{design}.rs")), &[])
            .expect("holds", "");
    }
}

#[test]
#[ignore = "slow"]
fn verdicts_depend_neither_on_timeouts_nor_on_hand_made_runs() {
    const ELECTION: &str = "500 * MILLIS..1_000 * MILLIS";
    let heartbeat = ("200 * MILLIS..200 * MILLIS + 1", "50 * MILLIS..50 * MILLIS + 1");
    Edit::of("raft", &[(ELECTION, "150 * MILLIS..300 * MILLIS"), heartbeat]).expect("holds", "");
    let any_term = (" && self.last_term(ready) == self.current_term", "");
    for edit in [
        Edit::of("raft", &[(ELECTION, "600 * MILLIS..1_200 * MILLIS"), any_term]),
        Edit::of("raft", &[("ctx.store(RaftWrite::Truncate(length));", "")]),
        Edit::of(
            "two_phase_commit",
            &[("if outcome == Outcome::Commit {", "if outcome != Outcome::Commit {")],
        ),
    ] {
        taken_over(&edit, &edit.expect("broken", ""));
    }
    let forgets = ("None => node.decide(tx, Outcome::Abort, ctx),", "None => {}");
    let run = &Edit::of("two_phase_commit", &[forgets]).expect("broken", "")["run"];
    assert!(run["trace"].to_string().contains("Crash"), "{run}");
}

#[test]
#[ignore = "slow"]
fn a_detector_may_learn_slowly_but_must_keep_learning() {
    for growth in ["growth: period / 10", "growth: period / 100"] {
        Edit::of("failure_detector", &[("growth: period / 2", growth)]).expect("holds", "");
    }
    for timeout in ["+= 0", "= (self.timeout[from] + self.growth / 20).min(self.period - 2)"] {
        Edit::of("failure_detector", &[("+= self.growth", timeout)]).expect("broken", "");
    }
}
