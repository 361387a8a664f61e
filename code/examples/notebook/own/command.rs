//! The program of an algorithm: its options, and what it prints or draws.

use super::lab;
use super::search::{self, Budget, NO_GUARANTEES, Searched, Subject};
use crate::options::{MoreOptions, runs_in_file};
use crate::show::{print_json, write_svg};
use crate::{Options, Scene, figure, is_bad};
use distsys::layer::{MILLIS, Time};
use distsys::scenarios::{Report, Run, RunVerdict};
use lexopt::{Parser, ValueExt};
use std::process::ExitCode;

const HELP: &str = "\
Shows one run with its verdicts. Without --seed, also searches for a run that breaks a guarantee.

Options:
  --seed N         seed of the run, and of the aimed faults in a search (default 1)
  --nodes N        number of nodes, at most 26
  --loss P         lose P % of all packets, 0 to 90
  --duplicate P    deliver P % of all packets twice, 0 to 90
  --faults MENU    all faults of the run, as in \"loss=20% crashes=1\"; `--faults list` explains them
  --with NAME=N    set a parameter of one of the course's scenarios
  --search         search for a run that breaks a guarantee, and show it after shrinking
  --seeds N        number of seeds that the search tries (default 200)
  --events N       number of events for which it then aims faults (default 200000; 0: not at all)
  --replay FILE    show the run in FILE, which --json has printed
  --json           print the run and its verdicts as JSON
  --svg FILE       draw the run into FILE
  --until MS       draw only the first MS milliseconds; the verdicts are those of the whole run
  --caption TEXT   caption of the picture, for {{#run}} on a page
  --help           this text
Exit status: 0 if all guarantees hold, 1 if one is broken, 2 if the options are wrong or the code panics.";

/// The options that exercises lack.
#[derive(Default)]
struct Own {
    search: bool,
    seeds: Option<u64>,
    events: Option<u64>,
    parameters: Vec<(String, u64)>,
    caption: Option<String>,
    until: Option<Time>,
}

impl Own {
    fn budget(&self) -> Result<Budget, String> {
        let mut budget = search::usual_budget()?;
        budget.seeds = self.seeds.unwrap_or(budget.seeds);
        budget.events = self.events.unwrap_or(budget.events);
        Ok(budget)
    }
}

impl MoreOptions for Own {
    fn take(&mut self, name: &str, parser: &mut Parser) -> Result<bool, lexopt::Error> {
        match name {
            "search" => self.search = true,
            "seeds" => match parser.value()?.parse()? {
                0 => return Err("--seeds takes a number from 1".into()),
                seeds => self.seeds = Some(seeds),
            },
            "events" => self.events = Some(parser.value()?.parse()?),
            "caption" => self.caption = Some(parser.value()?.string()?),
            "until" => self.until = Some(parser.value()?.parse::<Time>()?.saturating_mul(MILLIS)),
            "with" => {
                let text = parser.value()?.string()?;
                let pair = text.split_once('=');
                let pair = pair.and_then(|(name, value)| Some((name.into(), value.parse().ok()?)));
                self.parameters.push(pair.ok_or("--with takes NAME=N, as in messages=3")?);
            }
            "zoo" | "scene" => return Err(format!("--{name} is for the course's exercises").into()),
            _ => return Ok(false),
        }
        Ok(true)
    }
}

/// Runs the program, for a terminal, for a page's figure or for its live lab.
pub(super) fn run(mut subject: Subject) -> Result<ExitCode, String> {
    limit_memory();
    let scenario = (subject.scenario)();
    let mut own = Own::default();
    let options = match Options::read_with(scenario.title, HELP, &mut own) {
        Ok(options) => options,
        Err(status) => return Ok(status),
    };
    let mut run = asked_for(&subject, &options, &own)?;
    // A menu does not show whether its usual value was given.
    subject.has_deadline |= std::env::args_os().any(|it| it.to_string_lossy().contains("until=1s"));
    let searched = own.search.then(|| subject.search(&run, own.budget()?, None)).transpose()?;
    let verdict = search::verdict(&scenario, &run)?;
    let mut report = verdict.report(&scenario);
    if let Some(Searched { found: Some(found), .. }) = &searched {
        (run, report) = (found.run.clone(), found.report.clone());
    }
    let title = own.caption.as_deref().unwrap_or(scenario.title);
    if lab::is_wanted() {
        lab::answer_questions(subject, run, own.caption.clone().unwrap_or_default(), own.until)?;
        return Ok(ExitCode::SUCCESS);
    }
    if figure::write_if_wanted(title, &report, &scenario.style, own.until, true)? {
        return Ok(ExitCode::SUCCESS);
    }
    print(
        &subject,
        &options,
        &own,
        Scene { title: scenario.title, run },
        (&verdict, report),
        searched,
    )
}

/// Prints the run of the verdict, or the run that `--search` has found, and returns the exit status. The scene and the report
/// are those of the run to print.
fn print(
    subject: &Subject,
    options: &Options,
    own: &Own,
    scene: Scene,
    (verdict, report): (&RunVerdict, Report),
    searched: Option<Searched>,
) -> Result<ExitCode, String> {
    let scenario = (subject.scenario)();
    let mut drawn = report.clone();
    drawn.trace.records.retain(|record| own.until.is_none_or(|until| record.at <= until));
    write_svg(options, &drawn, &scenario.style)?;
    let mut is_wrong = is_bad(&report);
    if options.json {
        print_json(&[(scene, report)])?;
    } else if let Some(Searched { found: Some(found), .. }) = &searched {
        print!("{}", found.text);
    } else {
        let run = scene.run;
        match options.replay.as_ref().filter(|_| run.script != Default::default()) {
            Some(file) => println!("{}, replayed from {}\n", scenario.title, file.display()),
            None => println!("{}, seed {}, faults: {}\n", scenario.title, run.seed, run.faults),
        }
        print!("{}", search::described(&scenario, verdict, &drawn));
        let is_one_run = options.seed.is_some() || options.replay.is_some();
        let is_asked = own.search || own.seeds.or(own.events).is_some();
        let budget = (!is_one_run || is_asked).then_some(own.budget()?);
        is_wrong = print_search(subject, verdict, &report, budget, searched)?;
    }
    Ok(ExitCode::from(u8::from(is_wrong)))
}

/// Limits the program to 2 GB, so that a handler that sends in an endless loop does not take the machine with it.
fn limit_memory() {
    // Some systems refuse the limit; the program works without it.
    #[cfg(unix)]
    let _ = rlimit::Resource::DATA.set(2 << 30, 2 << 30);
}

/// Returns the run that the options describe.
fn asked_for(subject: &Subject, options: &Options, own: &Own) -> Result<Run, String> {
    let Some(file) = &options.replay else {
        let run = options.applied_to(subject.usual.clone());
        return Ok(own.parameters.iter().fold(run, |run, (name, value)| run.with(name, *value)));
    };
    let run = runs_in_file(file)?.swap_remove(0);
    if run.subject == subject.usual.subject {
        return Ok(run);
    }
    Err(format!(
        "{} holds a run of {}, not of {}",
        file.display(),
        run.subject,
        subject.usual.subject
    ))
}

/// Prints the smallest run that goes wrong as this one does, or else one that a search with this budget finds. Returns
/// whether there is one.
fn print_search(
    subject: &Subject,
    verdict: &RunVerdict,
    report: &Report,
    budget: Option<Budget>,
    searched: Option<Searched>,
) -> Result<bool, String> {
    if is_bad(report) {
        let found = subject.shrunk(verdict);
        if found.report.trace.records.len() < report.trace.records.len() {
            print!("\n{}", found.text);
        }
        return Ok(true);
    }
    if verdict.outcomes().is_empty() {
        println!("\n{NO_GUARANTEES}");
        return Ok(false);
    }
    let Some(budget) = budget else { return Ok(false) };
    let searched = searched.map_or_else(|| subject.search(&verdict.run, budget, None), Ok)?;
    match &searched.found {
        Some(found) => print!("\n{}", found.text),
        None => print!("\n{}", searched.in_vain(subject, budget, "--events ")),
    }
    Ok(searched.found.is_some() || searched.is_undecided())
}
