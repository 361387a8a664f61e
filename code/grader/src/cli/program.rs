//! The program of a project: runs the nodes, and draws the run.

use super::live::Live;
use super::{failed, hints};
use crate::report::explain::Explained;
use crate::report::shown::beginning;
use crate::report::single_run::{first_broken, kept};
use crate::report::text::{capitalised, is_coloured, print_indented};
use crate::solution::{guard, limits};
use crate::verdict::task::{Answer, Shown, Task};
use crate::workers::pool::Pool;
use distsys::draw::{Style, svg, terminal};
use distsys::scenarios::{Guarantee, Report, Run, Scenario};
use distsys::sim::trace::{Text, Trace};
use distsys::spec::{Kind, Violation};
use lexopt::{Arg, Parser, ValueExt};
use std::fs;
use std::path::PathBuf;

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
  --all              print every event of a long run
  --hint             the next of three hints about the step that failed
  --help             this text

Options of the live picture, which can begin with any of these runs:
  --live             show the run in the browser
  --port N           at this port of 127.0.0.1 (default: any that is free)
  --no-open          do not open the browser";

/// The greatest number of lines of a run that are printed without `--all`.
const LINES: usize = 60;

/// The options for printing a run.
#[derive(Default)]
struct Output {
    /// The file for its picture.
    file: Option<PathBuf>,
    /// Whether all events of a long run are wanted.
    all: bool,
}

/// The action that the options ask for.
enum Wanted {
    Help,
    Hint,
    Run(Box<Run>, Output),
    Live(Live, Option<Box<Run>>),
}

/// Does what the options ask for, and returns whether the nodes kept their guarantees.
pub(crate) fn run(scenario: &Scenario) -> Result<bool, String> {
    guard::keep_panics_quiet();
    let (run, output) = match options(scenario).map_err(|error| format!("{error}\n\n{HELP}"))? {
        Wanted::Help => {
            println!("{HELP}\n\nParameters:");
            for parameter in scenario.parameters {
                println!("  {:<10} {} ({})", parameter.name, parameter.about, parameter.default);
            }
            return Ok(true);
        }
        Wanted::Hint => return hints::next(scenario).map(|()| true),
        Wanted::Run(run, output) => (run, output),
        Wanted::Live(live, run) => return live.show(run.as_deref()).map(|()| true),
    };
    // A worker tries the run first, because a process that exceeds a limit cannot report that.
    let mut pool = Pool::new();
    if let Answer::Died(how, _) = pool.ask(&Task::Play { run: (*run).clone(), twice: false }) {
        let (Explained { shown, .. }, events) = failed::died(&mut pool, &run, &how, true);
        if !shown.terminal.is_empty() {
            output.print(&beginning(scenario, &run, events)?, &scenario.style, &shown.terminal)?;
        }
        println!("\n{}", format!("{}\n{}", capitalised(&how), shown.ending).trim_end());
        return Ok(false);
    }
    limits::allow_each_run(limits::SECONDS_TO_SHRINK + limits::seconds_for(scenario, &run));
    play(scenario, &run, &output, &mut pool)
}

/// Prints a run with its verdict, and returns whether the nodes kept their guarantees.
fn play(scenario: &Scenario, run: &Run, output: &Output, pool: &mut Pool) -> Result<bool, String> {
    let verdict = run.verdict(scenario)?;
    let Report { mut trace, error, .. } = verdict.report(scenario);
    let broken = first_broken(scenario, &verdict)?;
    let Some((Guarantee { name, kind, .. }, Violation { explanation, records })) = broken else {
        output.print(&trace, &scenario.style, "")?;
        match &error {
            Some(error) => println!("\nThe run could not be finished: {error}."),
            None => println!("\n{}", kept(scenario, run)?),
        }
        return Ok(error.is_none());
    };
    if kind == Kind::Safety
        && let Some(last) = records.iter().max()
    {
        trace.records.truncate(*last as usize + 1);
    }
    let (guarantee, colour) = (name.to_string(), is_coloured());
    let show = Task::Show { run: run.clone(), guarantee, events: None, colour, names_faults: true };
    let shown = match pool.ask(&show) {
        Answer::Shown(shown) if !shown.explanation.is_empty() => *shown,
        _ => Shown { explanation, ..Shown::default() },
    };
    output.print(&trace, &scenario.style, &shown.terminal)?;
    let shown = Shown { terminal: String::new(), ..shown };
    println!("\n{}", Explained { run: run.clone(), shown, ask: "" }.screen(scenario, name));
    Ok(false)
}

impl Output {
    /// Prints and draws a run. Of a long run, prints the excerpt, or its beginning and its end if the excerpt is empty.
    fn print(&self, trace: &Trace<Text>, style: &Style, excerpt: &str) -> Result<(), String> {
        let whole = terminal(trace, is_coloured(), style);
        let mut lines: Vec<_> = whole.lines().collect();
        if self.all || lines.len() <= LINES {
            print_indented(&whole);
        } else {
            let events = lines.len() - 1;
            lines.splice(LINES - 10..lines.len() - 10, ["…"]);
            print_indented(&if excerpt.is_empty() {
                lines.join("\n")
            } else {
                excerpt.to_string()
            });
            println!("\nThis is an excerpt. Add --all to print all {events} events.");
        }
        let Some(file) = &self.file else { return Ok(()) };
        fs::write(file, svg(trace, style))
            .map_err(|error| format!("cannot write {}: {error}", file.display()))?;
        println!("\nThe run is drawn in {}.", file.display());
        Ok(())
    }
}

fn options(scenario: &Scenario) -> Result<Wanted, lexopt::Error> {
    let mut run = Run::new(scenario, 1);
    let usual = run.clone();
    let (mut output, mut live) = (Output::default(), Live::default());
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
            Arg::Long("replay") if run != usual => {
                return Err(
                    "--replay replaces the whole run, so put it before the other options".into()
                );
            }
            Arg::Long("replay") => run = read(&parser.value()?.into())?,
            Arg::Long("svg") => output.file = Some(parser.value()?.into()),
            Arg::Long("all") => output.all = true,
            Arg::Long("text") => live.asked = Some(false),
            Arg::Long("live") => live.asked = Some(true),
            Arg::Long("no-open") => live.pass_on("--no-open".to_string()),
            Arg::Long("port") => {
                live.pass_on(format!("--port={}", parser.value()?.parse::<u16>()?));
            }
            Arg::Long("hint") if std::env::args_os().len() > 2 => {
                return Err("--hint takes no other option".into());
            }
            Arg::Long("hint") => return Ok(Wanted::Hint),
            Arg::Long("help") | Arg::Short('h') => return Ok(Wanted::Help),
            other => return Err(other.unexpected()),
        }
    }
    if live.is_wanted() {
        if output.all || output.file.is_some() {
            return Err(
                "--svg and --all are for a printed run, and not for the live picture".into()
            );
        }
        return Ok(Wanted::Live(live, (run != usual).then(|| Box::new(run))));
    }
    Ok(Wanted::Run(Box::new(run), output))
}

fn read(file: &PathBuf) -> Result<Run, String> {
    let failed = |error: String| format!("{}: {error}", file.display());
    let text = shell::read_text(file).map_err(|error| failed(error.to_string()))?;
    serde_json::from_str(&text).map_err(|error| failed(error.to_string()))
}
