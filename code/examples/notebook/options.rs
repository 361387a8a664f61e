//! The options of the programs that show runs.

use crate::broken::{self, Mutant};
use crate::show::{Scene, show};
use distsys::scenarios::{Run, Scenario, scenarios};
use distsys::sim::{FaultMenu, Network, Rate};
use lexopt::{Arg, Parser, ValueExt};
use std::path::PathBuf;
use std::process::ExitCode;

/// The options of an exercise.
#[derive(Default)]
pub struct Options {
    /// `--seed`.
    pub seed: Option<u64>,
    /// `--loss`, in per cent.
    pub loss: Option<u32>,
    /// `--duplicate`, in per cent.
    pub duplicate: Option<u32>,
    /// `--faults`.
    pub faults: Option<FaultMenu>,
    /// `--messages`.
    pub messages: Option<u64>,
    /// `--nodes`.
    pub nodes: Option<u64>,
    /// `--scene`, from 1.
    pub scene: Option<usize>,
    /// `--zoo`.
    pub mutant: Option<&'static Mutant>,
    /// `--replay`.
    pub replay: Option<PathBuf>,
    /// `--json`.
    pub json: bool,
    /// `--svg`.
    pub svg: Option<PathBuf>,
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
    pub fn read(about: &str) -> Result<Options, ExitCode> {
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
    pub fn scenario(&self, name: &str) -> Result<Scenario, String> {
        if let Some(mutant) = self.mutant {
            return broken::scenario(mutant);
        }
        let found = scenarios().into_iter().find(|scenario| scenario.name == name);
        found.ok_or_else(|| format!("there is no scenario {name}"))
    }

    /// Whether the options say anything about the network.
    pub fn network_was_asked_for(&self) -> bool {
        self.loss.is_some() || self.duplicate.is_some() || self.faults.is_some()
    }

    /// The seed that was asked for, or the usual one.
    pub fn seed(&self) -> u64 {
        self.seed.unwrap_or(1)
    }

    /// If a run was given to replay, shows it.
    pub fn replayed(&self) -> Result<Option<ExitCode>, String> {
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
    pub fn mutant_caught(&self) -> Result<Option<Vec<Scene>>, String> {
        match (self.mutant, self.seed) {
            (Some(mutant), None) => broken::caught(mutant).map(|scene| Some(vec![scene])),
            _ => Ok(None),
        }
    }

    /// A run with the seed, the network and the parameters that were asked for.
    pub fn run(&self, scenario: &Scenario) -> Run {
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
