//! Exercise 3: a server that drops repeated requests.
//!
//! First, calls with retries over a network that loses packets: how often is each call executed, with and without a
//! table of executed calls? Then a crash of the server at every possible point. Last, a table that is too small.

use distsys::draw::label::short;
use distsys::layer::MILLIS;
use distsys::scenarios::{Report, Run, Scenario};
use distsys::search::Systematic;
use distsys::sim::printed::Printed;
use distsys::sim::{FaultMenu, Network, Text, Trace, What};
use notebook::{Options, Scene, full, is_bad};
use std::collections::{BTreeMap, BTreeSet};
use std::process::ExitCode;

pub(crate) fn main() -> ExitCode {
    let about = "Exercise 3: the server deduplicates repeated requests. The options --seed, --loss, --zoo and --replay apply.";
    let options = match Options::read(about) {
        Ok(options) => options,
        Err(status) => return status,
    };
    notebook::end(exercise(&options))
}

fn exercise(options: &Options) -> Result<ExitCode, String> {
    if let Some(status) = options.replayed()? {
        return Ok(status);
    }
    if options.json || options.messages.or(options.nodes).is_some() {
        return Err(
            "exercise 3 takes --seed, --loss, --duplicate, --faults, --zoo and --replay".into()
        );
    }
    if let Some(scenes) = options.mutant_caught()? {
        return notebook::show(&options.scenario("")?, scenes, options, |_| ());
    }
    let mut findings = Findings::default();
    let played = findings.play(options);
    if let Some((name, run)) = findings.bad.clone().filter(|_| !full() && played.is_ok()) {
        let scene = Scene { title: "The first run that breaks a guarantee", run };
        let options = Options { mutant: options.mutant, ..Options::default() };
        return notebook::show(&options.scenario(&name)?, vec![scene], &options, |_| ());
    }
    let text = &findings.text;
    print!("{}", if full() { text } else { text.strip_suffix('\n').unwrap_or(text) });
    played?;
    notebook::conclude(&findings.conclusion(options));
    Ok(ExitCode::from(u8::from(findings.bad.is_some())))
}

/// The results of all runs so far.
#[derive(Default)]
struct Findings {
    /// The tables that describe them.
    text: String,
    /// The first run that went wrong, with the name of its scenario.
    bad: Option<(String, Run)>,
    /// The scenarios in which a call was executed more than once.
    repeating: BTreeSet<&'static str>,
}

/// Result of one call: how often it was executed, and the client's answer.
type Outcome = (usize, String);

/// The calls of a run, each with its result.
fn outcomes(trace: &Trace<Text>) -> Result<BTreeMap<String, Outcome>, String> {
    let (mut calls, mut names) = (BTreeMap::<String, Outcome>::new(), BTreeMap::new());
    for record in &trace.records {
        let (What::Request { request: text, .. } | What::Deliver { indication: text }) =
            &record.what
        else {
            continue;
        };
        let value = Printed::parse(text).map_err(|error| format!("{text}: {error}"))?;
        let field = |name| value.field(name).ok_or_else(|| format!("{text} has no field {name}"));
        match value.name() {
            "Call" => {
                let call = format!("{} {}", record.node, short(field("args")?));
                names.insert(field("op")?.text(), call.clone());
                calls.insert(call, (0, "no result".to_string()));
            }
            "Executed" => {
                let call = format!("{} {}", field("client")?.text(), short(field("args")?));
                calls.entry(call).or_default().0 += 1;
            }
            _ => {
                if let Some(call) = names.get(field("op")?.text()) {
                    calls.entry(call.clone()).or_default().1 = answer(field("result")?);
                }
            }
        }
    }
    Ok(calls)
}

/// The client's answer, in words.
fn answer(result: &Printed) -> String {
    match (result.inside("Ok"), result.inside("Err").map(Printed::name)) {
        (Some(number), _) => format!("receipt {}", number.text()),
        (_, Some("TimedOut")) => if full() { "a time-out" } else { "a timeout" }.to_string(),
        (_, Some("Unknown")) => "the answer \"unknown\"".to_string(),
        _ => short(result),
    }
}

impl Findings {
    /// Plays the three parts of the exercise.
    fn play(&mut self, options: &Options) -> Result<(), String> {
        self.text += "1. Two clients call over a network that loses packets\n\n";
        for name in ["remote-call", "remote-call-once"] {
            self.calls(&options.scenario(name)?, options)?;
        }
        self.text += "2. The server crashes at every possible point\n\n";
        for name in ["remote-call", "remote-call-once"] {
            self.every_crash(&options.scenario(name)?)?;
        }
        self.text += "3. Three clients call, but the table has room for only one result\n\n";
        for name in ["remote-call-once", "remote-call-once-little-room"] {
            self.many_seeds(&options.scenario(name)?, options)?;
        }
        Ok(())
    }

    /// Notes what went wrong in a run, and returns its calls.
    fn note(
        &mut self,
        scenario: &Scenario,
        run: Run,
        report: &Report,
    ) -> Result<BTreeMap<String, Outcome>, String> {
        if is_bad(report) {
            self.bad.get_or_insert((scenario.name.to_string(), run));
        }
        let calls = outcomes(&report.trace)?;
        if calls.values().any(|(executed, _)| *executed > 1) {
            self.repeating.insert(scenario.name);
        }
        Ok(calls)
    }

    /// One run, call by call.
    fn calls(&mut self, scenario: &Scenario, options: &Options) -> Result<(), String> {
        let run = options.run(scenario).with("nodes", 3);
        let report = run.verdict(scenario)?.report(scenario);
        self.text += &format!("{}\n   call         executed   the client gets\n", scenario.title);
        for (call, (executed, answer)) in self.note(scenario, run, &report)? {
            self.text += &format!("   {call:12} {executed:>6} ×   {answer}\n");
        }
        self.text += "\n";
        Ok(())
    }

    /// Crashes the server at every point, and counts the results of the first call.
    fn every_crash(&mut self, scenario: &Scenario) -> Result<(), String> {
        let calm = FaultMenu { until: 0, ..FaultMenu::of_network(Network::calm()) };
        let run = Run::new(scenario, 1).with("calls", 1).with_faults(calm);
        let (mut counts, mut points) = (BTreeMap::<Outcome, u32>::new(), 0);
        for next in Systematic::crashes(1, 100 * MILLIS).of_run(scenario, &run).skip(1) {
            let run = next?.run;
            let report = run.verdict(scenario)?.report(scenario);
            // Only crashes of the server.
            let crashed = |what: &What<Text>| matches!(what, What::Crash { .. });
            if !report.trace.records.iter().any(|it| crashed(&it.what) && it.node.0 == 1) {
                continue;
            }
            points += 1;
            for outcome in self.note(scenario, run, &report)?.into_values() {
                *counts.entry(outcome).or_default() += 1;
            }
        }
        self.table(&format!("{}: {points} points", scenario.title), &counts);
        Ok(())
    }

    /// Plays many runs, and counts the results of all calls.
    fn many_seeds(&mut self, scenario: &Scenario, options: &Options) -> Result<(), String> {
        let mut counts = BTreeMap::<Outcome, u32>::new();
        for seed in 0..100 {
            let run = options.run(scenario).with("nodes", 4).with_seed(options.seed() + seed);
            let report = run.verdict(scenario)?.report(scenario);
            for (executed, answer) in self.note(scenario, run, &report)?.into_values() {
                let answer =
                    if answer.starts_with("receipt") { "its receipt".to_string() } else { answer };
                *counts.entry((executed, answer)).or_default() += 1;
            }
        }
        self.table(&format!("{}, 100 runs", scenario.title), &counts);
        Ok(())
    }

    fn table(&mut self, title: &str, counts: &BTreeMap<Outcome, u32>) {
        self.text += &format!("{title}\n");
        for ((executed, answer), &times) in counts {
            let calls = if times == 1 && !full() { "call " } else { "calls" };
            self.text += &format!(
                "   {times:>5} {calls}   executed {executed} ×, the client gets {answer}\n"
            );
        }
        self.text += "\n";
    }

    /// Returns the conclusion if no run went wrong.
    fn conclusion(&self, options: &Options) -> String {
        if options.mutant.is_some() {
            return notebook::MUTANT_SURVIVES.to_string();
        }
        let without = if self.repeating.contains("remote-call") { "some" } else { "no" };
        format!(
            "With retries alone, {without} calls are executed more than once. With a table of executed calls, none \
             is, but after a crash or when the table is too small, the client may get the answer \"unknown\"."
        )
    }
}
