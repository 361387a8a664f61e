//! The options of the programs that show runs.

use crate::broken::{self, Mutant};
use crate::show::{Scene, show};
use distsys::scenarios::{Run, Scenario, scenarios};
use distsys::sim::{FaultMenu, Network, Rate};
use lexopt::{Arg, Parser, ValueExt};
use std::ops::ControlFlow;
use std::path::{Path, PathBuf};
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
  --full           print every detail, without the conclusion
  --help           this text
Exit status: 0 if all guarantees hold, 1 if one is broken, 2 if the options are wrong.";

/// Options that a program has beyond those of the exercises.
pub(crate) trait MoreOptions {
    /// Reads the option `--name`, and returns false if the program has no such option of its own.
    fn take(&mut self, name: &str, parser: &mut Parser) -> Result<bool, lexopt::Error>;
}

impl MoreOptions for () {
    fn take(&mut self, _: &str, _: &mut Parser) -> Result<bool, lexopt::Error> {
        Ok(false)
    }
}

impl Options {
    /// Reads the options. If the program must end at once, it prints why, and `Err` holds the exit status.
    pub fn read(about: &str) -> Result<Options, ExitCode> {
        Options::read_with(about, HELP, &mut ())
    }

    /// Like [`read`](Options::read), for a program with more options and a help text of its own.
    pub(crate) fn read_with(
        about: &str,
        help: &str,
        more: &mut dyn MoreOptions,
    ) -> Result<Options, ExitCode> {
        match Options::parse(&format!("{about}\n\n{help}"), more) {
            Ok(Some(options)) => Ok(options),
            Ok(None) => Err(ExitCode::SUCCESS),
            Err(error) => {
                eprintln!("error: {error}\n\n{help}");
                Err(ExitCode::from(2))
            }
        }
    }

    fn parse(help: &str, more: &mut dyn MoreOptions) -> Result<Option<Options>, lexopt::Error> {
        let mut options = Options::default();
        let mut parser = crate::arguments();
        while let Some(argument) = parser.next()? {
            let name = match argument {
                Arg::Short('h') | Arg::Long("help") => {
                    println!("{help}");
                    return Ok(None);
                }
                Arg::Long(name) => name.to_owned(),
                other => return Err(other.unexpected()),
            };
            if !more.take(&name, &mut parser)? && options.take(&name, &mut parser)?.is_break() {
                return Ok(None);
            }
        }
        Ok(Some(options))
    }

    /// Reads the option `--name`. Breaks if it has printed a list, which ends the program.
    fn take(&mut self, name: &str, parser: &mut Parser) -> Result<ControlFlow<()>, lexopt::Error> {
        match name {
            "seed" => self.seed = Some(parser.value()?.parse()?),
            "loss" => self.loss = Some(percentage(parser, "--loss")?),
            "duplicate" => self.duplicate = Some(percentage(parser, "--duplicate")?),
            "faults" => match parser.value()?.string()?.as_str() {
                "list" => {
                    list_faults();
                    return Ok(ControlFlow::Break(()));
                }
                menu => self.faults = Some(menu.parse()?),
            },
            "messages" => self.messages = Some(parser.value()?.parse()?),
            "nodes" => self.nodes = Some(parser.value()?.parse()?),
            "scene" => self.scene = Some(parser.value()?.parse()?),
            "zoo" => match parser.value()?.string()?.as_str() {
                "list" => {
                    broken::list();
                    return Ok(ControlFlow::Break(()));
                }
                name => self.mutant = Some(Mutant::named(name)?),
            },
            "replay" => self.replay = Some(parser.value()?.into()),
            "json" => self.json = true,
            "svg" => self.svg = Some(parser.value()?.into()),
            other => return Err(Arg::Long(other).unexpected()),
        }
        Ok(ControlFlow::Continue(()))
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
        let runs = runs_in_file(file)?;
        let given = &runs[0].subject;
        if let Some(other) = runs.iter().find(|run| run.subject != *given) {
            return Err(format!("{name} holds runs of {given} and of {}", other.subject));
        }
        let known = scenarios().into_iter().find(|scenario| scenario.name == *given);
        let scenario = match known {
            Some(scenario) => scenario,
            None => broken::scenario(Mutant::named(given)?)?,
        };
        let scene = |run| Scene { title: "The replayed run", run };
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
        self.applied_to(Run::new(scenario, 1).with_faults(FaultMenu::of_network(usual)))
    }

    /// Returns the run with the changes that were asked for.
    pub(crate) fn applied_to(&self, mut run: Run) -> Run {
        run.seed = self.seed.unwrap_or(run.seed);
        run.faults = self.faults.clone().unwrap_or(run.faults);
        let network = &mut run.faults.network;
        network.loss = self.loss.map_or(network.loss, Rate::percent);
        network.duplication = self.duplicate.map_or(network.duplication, Rate::percent);
        for (name, value) in [("messages", self.messages), ("nodes", self.nodes)] {
            if let Some(value) = value {
                run = run.with(name, value);
            }
        }
        run
    }
}

/// Returns the runs in a file, of which there is at least one.
pub(crate) fn runs_in_file(file: &Path) -> Result<Vec<Run>, String> {
    let name = file.display();
    let text = shell::read_text(file).map_err(|e| format!("cannot read {name}: {e}"))?;
    let runs = runs_in(&text).map_err(|e| format!("{name} is not a run: {e}"))?;
    if runs.is_empty() { Err(format!("{name} holds no run")) } else { Ok(runs) }
}

/// The runs in a text: one by itself, or the list that `--json` prints.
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
