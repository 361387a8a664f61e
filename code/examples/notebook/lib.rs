//! Shared by the programs of the exercises: options, pictures and verdicts.

#![allow(dead_code, reason = "no exercise needs all of it")]

#[cfg(feature = "zoo")]
mod broken;
#[cfg(not(feature = "zoo"))]
#[path = "no_broken.rs"]
mod broken;
#[cfg(any(feature = "ex01", feature = "ex02"))]
pub(crate) mod json;
#[cfg(any(feature = "ex08", feature = "ex09", feature = "ex11"))]
pub(crate) mod scope;
#[cfg(any(feature = "ex10", feature = "ex12", feature = "ex13"))]
pub(crate) mod stamps;

use broken::Mutant;
use distsys::draw::{Style, svg, terminal};
use distsys::sim::{FaultMenu, Network, Rate};
use distsys::scenarios::{Report, Run, Scenario, scenarios};
use distsys::search::smallest;
use lexopt::{Arg, Parser, ValueExt};
use std::io::IsTerminal;
use std::path::PathBuf;
use std::process::ExitCode;

/// The options of an exercise.
#[derive(Default)]
pub(crate) struct Options {
    pub(crate) seed: Option<u64>,
    pub(crate) loss: Option<u32>,
    pub(crate) duplicate: Option<u32>,
    pub(crate) faults: Option<FaultMenu>,
    pub(crate) messages: Option<u64>,
    pub(crate) nodes: Option<u64>,
    pub(crate) scene: Option<usize>,
    pub(crate) mutant: Option<&'static Mutant>,
    pub(crate) replay: Option<PathBuf>,
    pub(crate) json: bool,
    pub(crate) svg: Option<PathBuf>,
}

const HELP: &str = "\
Options:
  --seed N         seed of the run (default 1)
  --loss P         lose P % of all packets, 0 to 90 (default 20)
  --duplicate P    deliver P % of all packets twice, 0 to 90 (default 10)
  --faults MENU    all faults of the run, as in \"loss=20% partitions=2 pauses=1\"; `--faults list` explains them
  --messages N     number of messages from each sender to each receiver
  --nodes N        number of nodes, 2 to 26
  --scene N        only this scene
  --zoo NAME       show how a broken variant fails, or with --seed, its run with that seed; `--zoo list` names them
  --replay FILE    show the run in FILE, which --json or a failing test has printed
  --json           print runs and verdicts as JSON
  --svg FILE       draw the run (the first that breaks a guarantee, or else the first) into FILE
  --help           this text
Exit status: 0 if all guarantees were kept, 1 if one was broken, 2 if the options are wrong.";

impl Options {
    /// Reads the options. If the program must end at once, it prints why, and `Err` holds the exit status.
    pub(crate) fn read(about: &str) -> Result<Options, ExitCode> {
        match Options::parse(about) {
            Ok(Some(options)) => Ok(options),
            Ok(None) => Err(ExitCode::SUCCESS),
            Err(error) => {
                eprintln!("error: {error}\n\n{HELP}");
                Err(ExitCode::from(2))
            }
        }
    }

    fn parse(about: &str) -> Result<Option<Options>, lexopt::Error> {
        let mut options = Options::default();
        let mut parser = crate::arguments();
        while let Some(argument) = parser.next()? {
            match argument {
                Arg::Long("seed") => options.seed = Some(parser.value()?.parse()?),
                Arg::Long("loss") => options.loss = Some(percentage(&mut parser, "--loss")?),
                Arg::Long("duplicate") => {
                    options.duplicate = Some(percentage(&mut parser, "--duplicate")?);
                }
                Arg::Long("faults") => match parser.value()?.string()?.as_str() {
                    "list" => {
                        list_faults();
                        return Ok(None);
                    }
                    menu => options.faults = Some(menu.parse()?),
                },
                Arg::Long("messages") => options.messages = Some(parser.value()?.parse()?),
                Arg::Long("nodes") => options.nodes = Some(parser.value()?.parse()?),
                Arg::Long("scene") => options.scene = Some(parser.value()?.parse()?),
                Arg::Long("zoo") => match parser.value()?.string()?.as_str() {
                    "list" => {
                        broken::list();
                        return Ok(None);
                    }
                    name => options.mutant = Some(Mutant::named(name)?),
                },
                Arg::Long("replay") => options.replay = Some(parser.value()?.into()),
                Arg::Long("json") => options.json = true,
                Arg::Long("svg") => options.svg = Some(parser.value()?.into()),
                Arg::Short('h') | Arg::Long("help") => {
                    println!("{about}\n\n{HELP}");
                    return Ok(None);
                }
                other => return Err(other.unexpected()),
            }
        }
        Ok(Some(options))
    }

    /// The scenario of that name, or the mutant that was asked for.
    pub(crate) fn scenario(&self, name: &str) -> Result<Scenario, String> {
        if let Some(mutant) = self.mutant {
            return broken::scenario(mutant);
        }
        let found = scenarios().into_iter().find(|scenario| scenario.name == name);
        found.ok_or_else(|| format!("there is no scenario {name}"))
    }

    /// Whether the options say anything about the network.
    pub(crate) fn network_was_asked_for(&self) -> bool {
        self.loss.is_some() || self.duplicate.is_some() || self.faults.is_some()
    }

    /// The seed that was asked for, or the usual one.
    pub(crate) fn seed(&self) -> u64 {
        self.seed.unwrap_or(1)
    }

    /// If a run was given to replay, shows it.
    pub(crate) fn replayed(&self) -> Result<Option<ExitCode>, String> {
        let Some(file) = &self.replay else { return Ok(None) };
        let name = file.display();
        let text = std::fs::read_to_string(file).map_err(|e| format!("cannot read {name}: {e}"))?;
        let runs = runs_in(&text).map_err(|e| format!("{name} is no run: {e}"))?;
        let given = &runs.first().ok_or_else(|| format!("{name} holds no run"))?.subject;
        if let Some(other) = runs.iter().find(|run| run.subject != *given) {
            return Err(format!("{name} holds runs of {given} and of {}", other.subject));
        }
        let known = scenarios().into_iter().find(|scenario| scenario.name == *given);
        let scenario = match known {
            Some(scenario) => scenario,
            None => broken::scenario(Mutant::named(given)?)?,
        };
        let scene = |run| Scene { title: "The run that was given", run };
        show(&scenario, runs.into_iter().map(scene).collect(), self, |_| ()).map(Some)
    }

    /// If a mutant was asked for, and no seed to try it with: the smallest run found in which it
    /// breaks its guarantee.
    pub(crate) fn mutant_caught(&self) -> Result<Option<Vec<Scene>>, String> {
        match (self.mutant, self.seed) {
            (Some(mutant), None) => broken::caught(mutant).map(|scene| Some(vec![scene])),
            _ => Ok(None),
        }
    }

    /// A run with the seed, the network and the parameters that were asked for.
    pub(crate) fn run(&self, scenario: &Scenario) -> Run {
        let (loss, duplication) = (Rate::percent(20), Rate::percent(10));
        let usual = Network { loss, duplication, ..Network::reliable() };
        let mut menu = self.faults.clone().unwrap_or(FaultMenu::of_network(usual));
        let asked = |percent: Option<u32>, rate| percent.map_or(rate, Rate::percent);
        menu.network.loss = asked(self.loss, menu.network.loss);
        menu.network.duplication = asked(self.duplicate, menu.network.duplication);
        let mut run = Run::new(scenario, self.seed()).with_faults(menu);
        for (name, value) in [("messages", self.messages), ("nodes", self.nodes)] {
            if let Some(value) = value {
                run = run.with(name, value);
            }
        }
        run
    }
}

/// The runs in a file: one by itself, or the list that `--json` prints.
fn runs_in(text: &str) -> serde_json::Result<Vec<Run>> {
    #[derive(serde::Deserialize)]
    struct Printed {
        run: Run,
    }
    if text.trim_start().starts_with('[') {
        let printed: Vec<Printed> = serde_json::from_str(text)?;
        Ok(printed.into_iter().map(|printed| printed.run).collect())
    } else {
        serde_json::from_str(text).map(|run| vec![run])
    }
}

fn percentage(parser: &mut Parser, option: &str) -> Result<u32, lexopt::Error> {
    match parser.value()?.parse()? {
        percent @ 0..=90 => Ok(percent),
        percent => Err(format!(
            "{option} takes 0 to 90, not {percent}: beyond that hardly anything arrives"
        )
        .into()),
    }
}

fn list_faults() {
    for (name, about) in FaultMenu::knobs() {
        println!("{name:<16} {about}");
    }
}

/// One run that an exercise shows.
pub(crate) struct Scene {
    pub(crate) title: &'static str,
    pub(crate) run: Run,
}

/// Runs the scenes, shows each, and returns whether all guarantees were kept.
///
/// `summarise` prints the exercise's remarks on a run beside its picture.
pub(crate) fn show(
    scenario: &Scenario,
    scenes: Vec<Scene>,
    options: &Options,
    summarise: impl Fn(&Report),
) -> Result<ExitCode, String> {
    let number = scenes.len();
    let wanted = |(i, _): &(usize, Scene)| options.scene.is_none_or(|scene| scene == i + 1);
    let mut shown = Vec::new();
    for (i, scene) in scenes.into_iter().enumerate().filter(wanted) {
        let report = scene.run.report(scenario)?;
        if !options.json {
            println!("{}. {}\n", i + 1, scene.title);
            println!("{}", picture(&report, &scenario.style));
            summarise(&report);
            print_verdicts(&report);
            println!();
        }
        shown.push((scene, report));
    }
    if shown.is_empty() {
        return Err(format!("--scene takes 1 to {number}"));
    }
    if options.json {
        print_json(&shown)?;
    }
    let broken = shown.iter().find(|(_, report)| is_bad(report));
    if let Some((scene, report)) = broken
        && !options.json
        && options.mutant.is_none()
    {
        print_smallest(scenario, &scene.run, report)?;
    }
    if let Some(file) = &options.svg {
        let (_, report) = broken.unwrap_or(&shown[0]);
        std::fs::write(file, svg(&report.trace, &scenario.style))
            .map_err(|error| format!("cannot write {}: {error}", file.display()))?;
    }
    Ok(if broken.is_some() { ExitCode::from(1) } else { ExitCode::SUCCESS })
}

/// Prints the smallest run found that breaks the same guarantee, for readers who have changed the algorithm.
fn print_smallest(scenario: &Scenario, run: &Run, report: &Report) -> Result<(), String> {
    let Some((guarantee, _)) = report.broken() else { return Ok(()) };
    let (_, smallest) = smallest(scenario, run, guarantee.name)?;
    if smallest.trace.records.len() < report.trace.records.len() {
        println!("The smallest run found that breaks {}:\n", guarantee.name);
        println!("{}", picture(&smallest, &scenario.style));
        print_verdicts(&smallest);
    }
    Ok(())
}

/// Whether something went wrong that must not.
pub(crate) fn is_bad(report: &Report) -> bool {
    report.error.is_some() || report.broken().is_some()
}

/// The run as a diagram for the terminal; of a long one, the beginning.
pub(crate) fn picture(report: &Report, style: &Style) -> String {
    let mut trace = report.trace.clone();
    let all = trace.records.len();
    if all > LONG {
        trace.records.truncate(SHOWN);
    }
    let mut text = terminal(&trace, colour_wanted(), style);
    if all > LONG {
        text += &format!("… and {} events more (--json has them all)\n", all - SHOWN);
    }
    text
}

/// Of a run with more records than this …
const LONG: usize = 400;
/// … but only this many are drawn.
const SHOWN: usize = 60;

/// Whether to use colours: not if the output goes to a file, or if the reader has turned them off (see no-color.org).
pub(crate) fn colour_wanted() -> bool {
    let asked_not_to = std::env::var_os("NO_COLOR").is_some_and(|value| !value.is_empty());
    std::io::stdout().is_terminal() && !asked_not_to
}

/// Each guarantee, and whether it was kept.
pub(crate) fn print_verdicts(report: &Report) {
    for (guarantee, violation) in &report.verdicts {
        match violation {
            None => println!("kept    {:<32} {}", guarantee.name, guarantee.says),
            Some(violation) => {
                println!("BROKEN  {:<32} {}", guarantee.name, guarantee.says);
                println!("        {}", violation.explanation);
            }
        }
    }
    let marks = report.marks();
    let seen: Vec<_> = marks.iter().map(|(mark, times)| format!("{mark} {times} ×")).collect();
    if !seen.is_empty() {
        println!("seen    {}", seen.join(", "));
    }
    if let Some(error) = &report.error {
        println!("ERROR   {error}");
    }
    if !report.promised {
        println!(
            "(The faults of this run are not in the model of the algorithm, so it guarantees nothing here.)"
        );
    }
}

fn print_json(shown: &[(Scene, Report)]) -> Result<(), String> {
    let scenes: Vec<_> = shown
        .iter()
        .map(|(scene, report)| {
            serde_json::json!({
                "title": scene.title,
                "run": scene.run,
                "trace": report.trace,
                "promised": report.promised,
                "error": report.error,
                "verdicts": report.verdicts.iter().map(|(guarantee, violation)| {
                    serde_json::json!({ "promise": guarantee, "violation": violation })
                }).collect::<Vec<_>>(),
            })
        })
        .collect();
    let text = serde_json::to_string_pretty(&scenes).map_err(|error| error.to_string())?;
    println!("{text}");
    Ok(())
}

/// Ends the program: an error that was not foreseen above is about the options.
pub(crate) fn end(result: Result<ExitCode, String>) -> ExitCode {
    result.unwrap_or_else(|error| {
        eprintln!("error: {error}");
        ExitCode::from(2)
    })
}
