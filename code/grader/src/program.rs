//! The program of a project: runs the nodes, and draws the run.

use crate::assumptions::{excuse, is_faultless};
use crate::judge::judged;
use crate::live::Live;
use crate::report::{capitalised, is_coloured, print_run};
use crate::task::is_about_the_code;
use crate::{ANSWERS, LEADS, hint, limits, watch};
use distsys::draw::{svg, terminal};
use distsys::scenarios::{Guarantee, Run, Scenario};
use distsys::spec::Kind;
use lexopt::{Arg, Parser, ValueExt};
use std::fs;
use std::path::PathBuf;
use templates::Template;

const HELP: &str = "\
Usage: cargo run -- [OPTION…]

Without options, shows your nodes in the browser, where you are the network. With any of these, or if the output is no
terminal, prints a run:
  --seed N           another seed, another run (default 1)
  --faults MENU      what goes wrong, as in \"loss=20% crashes=2 recovery until=2s\"
  --set NAME=VALUE   another parameter: see below
  --replay FILE      the run in FILE, as a failing test wrote it
  --svg FILE         draw the run into FILE
  --text             print the run in any case
  --hint             the next of three hints about the step that failed
  --help             this text

Options of the live picture, which can begin with any of these runs:
  --live             show the run in the browser
  --port N           at this port of 127.0.0.1 (default: any that is free)
  --no-open          do not open the browser";

/// The action that the options ask for.
enum Wanted {
    Help,
    Hint,
    Run(Box<Run>, Option<PathBuf>),
    Live(Live, Option<Box<Run>>),
}

/// Does what the options ask for, and returns whether the nodes kept their guarantees.
pub(crate) fn run(scenario: &Scenario) -> Result<bool, String> {
    watch::keep_panics_quiet();
    let (run, file) = match options(scenario).map_err(|error| format!("{error}\n\n{HELP}"))? {
        Wanted::Help => {
            println!("{HELP}\n\nParameters:");
            for parameter in scenario.parameters {
                println!("  {:<10} {} ({})", parameter.name, parameter.about, parameter.default);
            }
            return Ok(true);
        }
        Wanted::Hint => return hint::next(scenario).map(|()| true),
        Wanted::Run(run, file) => (run, file),
        Wanted::Live(live, run) => return live.show(run.as_deref()).map(|()| true),
    };
    // A run without an end must not compute for ever.
    limits::allow(limits::seconds_for(scenario, &run));
    let report = run.report(scenario)?;
    let mut trace = report.trace.clone();
    let for_good = run.permanently_broken(scenario)?;
    let mut broken = None;
    for (guarantee, violation) in report.verdicts.iter().rev() {
        if for_good.contains(&guarantee.name) && applies(scenario, &run, guarantee)? {
            broken = violation.as_ref().map(|violation| (guarantee, violation)).or(broken);
        }
    }
    let last = broken.and_then(|(_, violation)| violation.records.iter().max());
    if let Some(last) = last {
        trace.records.truncate(*last as usize + 1);
    }
    print_run(&terminal(&trace, is_coloured(), &scenario.style), last.is_some());
    if let Some(file) = file {
        fs::write(&file, svg(&trace, &scenario.style))
            .map_err(|error| format!("cannot write {}: {error}", file.display()))?;
        println!("\nThe run is drawn in {}.", file.display());
    }
    match (broken, &report.error) {
        (Some((guarantee, violation)), _) => println!(
            "\n{}\nThe broken guarantee: {} ({})",
            capitalised(&violation.explanation),
            guarantee.says,
            guarantee.name
        ),
        (None, Some(error)) => println!("\nThe run could not be finished: {error}."),
        (None, None) => println!("\n{}", kept(scenario, &run)?),
    }
    Ok(broken.is_none() && report.error.is_none())
}

/// Whether a run that belongs to no step must keep this guarantee.
fn applies(scenario: &Scenario, run: &Run, guarantee: &Guarantee) -> Result<bool, String> {
    if [ANSWERS, LEADS].contains(guarantee) {
        let steps = Template::of_scenario(scenario.name).map_or(&[][..], |it| it.steps);
        let mut names = steps.iter().flat_map(|step| judged(step, scenario));
        if !is_faultless(run) || !names.any(|name| name == guarantee.name) {
            return Ok(false);
        }
    }
    Ok(is_about_the_code(guarantee.name) || excuse(scenario, run, guarantee.kind)?.is_none())
}

/// Returns the verdict on a run that breaks no guarantee which applies to it.
fn kept(scenario: &Scenario, run: &Run) -> Result<String, String> {
    Ok(match [excuse(scenario, run, Kind::Safety)?, excuse(scenario, run, Kind::Liveness)?] {
        [Some(reason), _] => format!("No guarantee applies to this run: {reason}."),
        [None, Some(reason)] => {
            format!("All safety guarantees hold. Progress is not judged: {reason}.")
        }
        [None, None] => "All guarantees hold.".to_string(),
    })
}

fn options(scenario: &Scenario) -> Result<Wanted, lexopt::Error> {
    let mut run = Run::new(scenario, 1);
    let usual = run.clone();
    let (mut file, mut live) = (None, Live::default());
    let mut parser = Parser::from_env();
    while let Some(argument) = parser.next()? {
        match argument {
            Arg::Long("seed") => run.seed = parser.value()?.parse()?,
            Arg::Long("faults") => run.faults = parser.value()?.string()?.parse()?,
            Arg::Long("set") => {
                let value = parser.value()?.string()?;
                let (name, value) = value.split_once('=').ok_or("--set takes NAME=VALUE")?;
                run = run.with(name, value.parse().map_err(|error| format!("{name}: {error}"))?);
            }
            Arg::Long("replay") => run = read(&parser.value()?.into())?,
            Arg::Long("svg") => file = Some(parser.value()?.into()),
            Arg::Long("text") => live.asked = Some(false),
            Arg::Long("live") => live.asked = Some(true),
            Arg::Long("no-open") => live.pass_on("--no-open".to_string()),
            Arg::Long("port") => {
                live.pass_on(format!("--port={}", parser.value()?.parse::<u16>()?));
            }
            Arg::Long("hint") => return Ok(Wanted::Hint),
            Arg::Long("help") | Arg::Short('h') => return Ok(Wanted::Help),
            other => return Err(other.unexpected()),
        }
    }
    if live.is_wanted() {
        return Ok(Wanted::Live(live, (run != usual).then(|| Box::new(run))));
    }
    Ok(Wanted::Run(Box::new(run), file))
}

fn read(file: &PathBuf) -> Result<Run, String> {
    let failed = |error: String| format!("{}: {error}", file.display());
    let text = shell::read_text(file).map_err(|error| failed(error.to_string()))?;
    serde_json::from_str(&text).map_err(|error| failed(error.to_string()))
}
