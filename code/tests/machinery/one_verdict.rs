//! Every entry point gives a program the same verdict.

use distsys::prelude::*;
use distsys::scenarios::{Run, Scenario};
use distsys::search::{Budget, Search};
use grader::{Answer, Task};
use lab::{CHAPTERS, Chapter, Lab, State};
use notebook::{Options, Scene};
use serde_json::json;
use std::cell::Cell;
use std::process::ExitCode;

const BUDGET: Budget = Budget::USUAL.with_events(20_000);

/// What a [`Batcher`] does with its notes when its timer expires.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Sends {
    All,
    /// One note, and then it sets the timer again.
    OneByOne,
    OnlyTheLast,
    /// Another number in place of each note.
    Garbled,
    EachTwice,
}

/// Collects notes, and sends them to B after a while.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Batcher {
    wait: Time,
    sends: Sends,
    notes: Vec<u32>,
}

impl Layer for Batcher {
    type Implements = Interface<u32, u32>;
    type Uses = ReliableLink<u32>;
    type Timer = ();
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, note: u32, ctx: &mut Context<Self>) {
        self.notes.push(note);
        ctx.set_timer((), self.wait..self.wait + 1);
    }

    fn on_timeout(&mut self, (): (), ctx: &mut Context<Self>) {
        let mut notes = std::mem::take(&mut self.notes);
        match self.sends {
            Sends::All => {}
            Sends::OneByOne => self.notes = notes.split_off(1),
            Sends::OnlyTheLast => notes = notes.split_off(notes.len() - 1),
            Sends::Garbled => notes.fill(0),
            Sends::EachTwice => notes = notes.repeat(2),
        }
        if !self.notes.is_empty() {
            ctx.set_timer((), self.wait..self.wait + 1);
        }
        notes.into_iter().for_each(|note| ctx.send(NodeId(1), note));
    }

    fn on_receive(&mut self, Deliver { msg, .. }: Deliver<u32>, ctx: &mut Context<Self>) {
        ctx.indicate(msg);
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

/// A hands out tickets, and forgets its counter in a crash.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Tickets {
    next: u32,
}

impl Layer for Tickets {
    type Implements = Interface<u32, u32>;
    type Uses = ReliableLink<Option<u32>>;
    type Timer = ();
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashRecovery, Timing::Asynchronous);

    fn on_request(&mut self, _: u32, ctx: &mut Context<Self>) {
        ctx.send(NodeId(0), None);
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Option<u32>>, ctx: &mut Context<Self>) {
        if let Some(ticket) = msg {
            ctx.indicate(ticket);
        } else {
            self.next += 1;
            ctx.send(from, Some(self.next));
        }
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

/// No number is indicated twice, and none is 0.
fn safe(events: &Events<u32, u32>) -> Result<(), String> {
    let mut seen = BTreeSet::from([0]);
    let wrong = events.indications().find(|(_, number)| !seen.insert(**number));
    wrong.map_or(Ok(()), |(_, number)| Err(format!("{number} is wrong")))
}

/// Each request is answered by a number other than 0.
fn live(events: &Events<u32, u32>) -> Result<(), String> {
    let answers = events.indications().filter(|(_, number)| **number > 0).count();
    if answers >= events.requests().count() { Ok(()) } else { Err("an answer is missing".into()) }
}

#[derive(Clone, Copy, Debug)]
enum Design {
    /// A [`Batcher`] with its wait and the number of notes.
    Batches(Sends, Time, u32),
    Tickets,
}

/// The designs, each with the guarantee to blame.
const TABLE: &[(Design, Option<&str>)] = &[
    (Design::Batches(Sends::All, MILLIS, 2), None),
    (Design::Batches(Sends::All, 15 * SECONDS, 2), None),
    (Design::Batches(Sends::All, 1_200 * SECONDS, 2), None),
    (Design::Batches(Sends::OneByOne, SECONDS, 45), None),
    (Design::Batches(Sends::OneByOne, 60 * SECONDS, 3), None),
    (Design::Batches(Sends::All, 7_200 * SECONDS, 2), Some("live")),
    (Design::Batches(Sends::OnlyTheLast, 15 * SECONDS, 2), Some("live")),
    (Design::Batches(Sends::Garbled, MILLIS, 2), Some("safe")),
    (Design::Batches(Sends::Garbled, 15 * SECONDS, 2), Some("safe")),
    (Design::Batches(Sends::EachTwice, 15 * SECONDS, 2), Some("safe")),
    (Design::Tickets, Some("safe")),
];

#[derive(Clone, Copy, Debug)]
struct Program {
    design: Design,
    has_liveness_first: bool,
}

impl Program {
    fn algorithm(self) -> Algorithm<u32, u32> {
        let algorithm = match self.design {
            Design::Batches(sends, wait, notes) => Algorithm::new(
                "Batches",
                move |n| Batcher { wait, sends, notes: Vec::new() }.over(reliable_links(n)),
                move |_| (1..=notes).map(|note| (MILLIS, NodeId(0), note)).collect(),
            ),
            Design::Tickets => Algorithm::new(
                "Tickets",
                |n| Tickets { next: 0 }.over(reliable_links(n)),
                |_| (1..7).map(|n| (Time::from(n) * 40 * MILLIS, NodeId(1 + n % 2), n)).collect(),
            )
            .quick_runs(1_000),
        };
        if self.has_liveness_first {
            algorithm.liveness("live", live).safety("safe", safe)
        } else {
            algorithm.safety("safe", safe).liveness("live", live)
        }
    }

    fn scenario(self) -> Scenario {
        (self.algorithm().subject().unwrap().scenario)()
    }
}

/// The name of the guarantee that an entry point blames.
type Blamed = Option<String>;

/// Searches as `--search --seed N` does. Returns the guarantee to blame, and the run that is shown.
fn searched(program: Program, seed: u64) -> (Blamed, Run) {
    let subject = program.algorithm().subject().unwrap();
    let usual = subject.usual.with_seed(seed);
    let Some(found) = subject.search(&usual, BUDGET, None).unwrap().found else {
        return (None, usual);
    };
    let name = found.report.broken().unwrap().0.name;
    assert!(found.text.contains(&format!("Here is a run that breaks {name}:")));
    (Some(name.to_owned()), found.run)
}

fn by_the_quick_runs(program: Program) -> Blamed {
    let report = program.algorithm().quick_harness().report();
    let verdict: serde_json::Value = serde_json::from_str(&report.to_verdict(0)).unwrap();
    let headline = verdict["headline"].as_str().unwrap();
    (!report.holds()).then(|| if headline.contains("is wrong") { "safe" } else { "live" }.into())
}

fn by_the_grader(scenario: &Scenario, run: &Run) -> Blamed {
    let task = Task::Play { run: run.clone(), twice: false };
    let Answer::Played(grader::Judgement { broken, .. }) =
        grader::foreign::carry_out(scenario, task, &mut |_| {})
    else {
        panic!("the run does not fit")
    };
    broken.into_iter().next()
}

fn by_an_exercise(scenario: &Scenario, run: &Run) -> Blamed {
    let (blamed, scenes) = (Cell::new(None), vec![Scene { title: "", run: run.clone() }]);
    let explain = |report: &distsys::scenarios::Report| {
        blamed.set(report.broken().map(|(it, _)| it.name.to_owned()));
        notebook::Explanation::default()
    };
    let point = notebook::Point { scene: 1, is_violation: true, explain: &explain };
    let status = notebook::show_point(scenario, scenes, &Options::default(), |_| {}, Some(&point));
    let blamed = blamed.take();
    assert_eq!(status.unwrap() == ExitCode::SUCCESS, blamed.is_none());
    blamed
}

thread_local! {
    /// The program of the lab, because a chapter can only hold functions.
    static IN_THE_LAB: Cell<Option<Program>> = const { Cell::new(None) };
}

/// Returns the guarantee that a lab shows as broken, which is that of safety if there are two. It must stay broken if the
/// reader asks for a smaller run.
fn by_a_lab(program: Program, run: &Run) -> Blamed {
    IN_THE_LAB.set(Some(program));
    let scenarios = || vec![IN_THE_LAB.get().unwrap().scenario()];
    let lab = Lab { name: "own", scenario: program.scenario().name, ..Lab::PLAIN };
    let (state, labs) = (State { run: run.clone(), ..State::of(&lab) }, vec![lab].leak());
    let zoo = CHAPTERS.iter().find_map(|chapter| chapter.zoo);
    let chapter = Chapter {
        name: "own",
        labs,
        explorers: &[],
        scenarios,
        opened: scenarios,
        judge: None,
        zoo,
    };
    let shown = |state: &State| {
        let verdicts = state.view(&chapter).unwrap().verdicts;
        let is_broken =
            |name: &&str| verdicts.iter().any(|it| (it.name, it.verdict) == (name, "broken"));
        ["safe", "live"].into_iter().find(is_broken).map(str::to_owned)
    };
    let blamed = shown(&state)?;
    let smaller = lab::answer(&chapter, &json!({ "Shrink": { "state": state } }).to_string());
    let mut smaller: serde_json::Value = serde_json::from_str(&smaller).unwrap();
    shown(&serde_json::from_value(smaller["ok"].take()).unwrap()).filter(|it| *it == blamed)
}

/// Returns what each entry point says about a program. Those that take a single run get the one that the search shows, and
/// the usual one if the design needs no fault to go wrong.
fn verdicts(program: Program) -> Vec<(&'static str, Blamed)> {
    let (scenario, (blamed, shown)) = (program.scenario(), searched(program, 1));
    let found = Search::new(&scenario).unwrap().run(BUDGET).unwrap();
    let mut all = vec![
        ("--search", blamed),
        ("--search --seed 3", searched(program, 3).0),
        ("Search::run", found.and_then(|run| by_the_grader(&scenario, &run))),
        ("the quick runs", by_the_quick_runs(program)),
    ];
    let usual = program.algorithm().subject().unwrap().usual;
    let needs_no_fault = matches!(program.design, Design::Batches(..));
    for run in [Some(shown), needs_no_fault.then_some(usual)].iter().flatten() {
        all.push(("the grader", by_the_grader(&scenario, run)));
        all.push(("an exercise", by_an_exercise(&scenario, run)));
        all.push(("a lab", by_a_lab(program, run)));
    }
    all
}

#[test]
fn all_entry_points_agree_on_each_program() {
    let mut wrong = Vec::new();
    for &(design, expected) in TABLE {
        // With the liveness property first, an entry point is likelier to blame the wrong one.
        let orders: &[bool] = if tests::effort::quick() { &[true] } else { &[true, false] };
        for &has_liveness_first in orders {
            let program = Program { design, has_liveness_first };
            // A lab remembers its last runs in its thread, and takes them for those of the same program.
            let verdicts = std::thread::scope(|it| it.spawn(|| verdicts(program)).join().unwrap());
            for (entry, blamed) in verdicts {
                if blamed.as_deref() != expected {
                    wrong.push(format!("{program:?}: {entry} blames {blamed:?}, not {expected:?}"));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_report_shows_what_a_slow_timer_does() {
    for sends in [Sends::All, Sends::OnlyTheLast] {
        let design = Design::Batches(sends, 15 * SECONDS, 2);
        let program = Program { design, has_liveness_first: true };
        let (scenario, (_, run)) = (program.scenario(), searched(program, 1));
        let trace = run.verdict(&scenario).unwrap().report(&scenario).trace;
        assert!(trace.records.last().unwrap().at > 15 * SECONDS, "{sends:?}");
    }
}
