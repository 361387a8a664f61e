//! Prints runs with their pictures and verdicts.

use crate::{Options, Point, brief, full};
use distsys::draw::{Style, svg, terminal};
use distsys::scenarios::{Report, Run, RunVerdict, Scenario};
use distsys::search::smaller_verdict;
use std::process::ExitCode;

/// One run that an exercise shows.
pub struct Scene {
    /// The heading above its picture.
    pub title: &'static str,
    /// The run.
    pub run: Run,
}

/// Runs the scenes, and returns whether all guarantees were kept. Shows the first scene that goes wrong, or else the
/// first.
///
/// With `--full`, it shows every scene, and `summarise` prints the exercise's remarks on a run beside its picture.
pub fn show(
    scenario: &Scenario,
    scenes: Vec<Scene>,
    options: &Options,
    summarise: impl Fn(&Report),
) -> Result<ExitCode, String> {
    show_point(scenario, scenes, options, summarise, None)
}

/// Like [`show`], for an exercise that explains one of its scenes.
pub fn show_point(
    scenario: &Scenario,
    scenes: Vec<Scene>,
    options: &Options,
    summarise: impl Fn(&Report),
    point: Option<&Point>,
) -> Result<ExitCode, String> {
    let number = scenes.len();
    let wanted = |(i, _): &(usize, Scene)| options.scene.is_none_or(|scene| scene == i + 1);
    let (mut shown, mut verdicts) = (Vec::new(), Vec::new());
    for (i, scene) in scenes.into_iter().enumerate().filter(wanted) {
        let verdict = judged(scenario, &scene.run, options)?;
        let report = verdict.report(scenario);
        if full() && !options.json {
            println!("{}. {}\n", i + 1, scene.title);
            println!("{}", picture(&report, &scenario.style));
            summarise(&report);
            print!("{}", verdict.excuses_as_text());
            print_verdicts(&report);
            println!();
        }
        shown.push((scene, report));
        verdicts.push(verdict);
    }
    if shown.is_empty() {
        return Err(format!("--scene takes 1 to {number}"));
    }
    let broken = shown.iter().position(|(_, report)| is_bad(report));
    if options.json {
        print_json(&shown)?;
    } else if !full() {
        brief::print(scenario, &shown, &verdicts, options, point)?;
    } else if let Some(index) = broken
        && let Some((name, smaller)) =
            smaller(scenario, &verdicts[index], &shown[index].1, options)?
    {
        println!("Here is a run that breaks {name}:\n");
        println!("{}", picture(&smaller, &scenario.style));
        print_verdicts(&smaller);
    }
    let drawn = &shown[broken.unwrap_or(0)];
    write_svg(options, &drawn.1, &scenario.style)?;
    #[cfg(feature = "own")]
    crate::figure::write_if_wanted(drawn.0.title, &drawn.1, &scenario.style, None, false)?;
    Ok(if broken.is_some() { ExitCode::from(1) } else { ExitCode::SUCCESS })
}

/// Plays and judges a run. That of a broken variant has been shrunk.
fn judged(scenario: &Scenario, run: &Run, options: &Options) -> Result<RunVerdict, String> {
    if options.mutant.is_none() {
        return run.verdict(scenario);
    }
    run.verdict_under(scenario, run.circumstances(scenario)?.of_shrunk_run())
}

/// Draws the run into the file that `--svg` names, if it names one.
pub(crate) fn write_svg(options: &Options, report: &Report, style: &Style) -> Result<(), String> {
    let Some(file) = &options.svg else { return Ok(()) };
    std::fs::write(file, svg(&report.trace, style))
        .map_err(|error| format!("cannot write {}: {error}", file.display()))
}

/// Returns the guarantee to blame and a run that breaks it in fewer records than the report has, for readers who have changed
/// the algorithm. The run of a broken variant has been shrunk already.
pub(crate) fn smaller(
    scenario: &Scenario,
    verdict: &RunVerdict,
    report: &Report,
    options: &Options,
) -> Result<Option<(&'static str, Report)>, String> {
    let Some(blamed) = verdict.blamed().filter(|_| options.mutant.is_none()) else {
        return Ok(None);
    };
    let smaller = smaller_verdict(scenario, verdict)?.map(|it| it.report(scenario));
    let is_shorter = |it: &Report| it.trace.records.len() < report.trace.records.len();
    Ok(smaller.filter(is_shorter).map(|smaller| (blamed.name, smaller)))
}

/// Whether something went wrong that must not.
pub fn is_bad(report: &Report) -> bool {
    report.is_bad()
}

/// The run as a diagram for the terminal; of a long one, the beginning.
pub fn picture(report: &Report, style: &Style) -> String {
    let mut trace = report.trace.clone();
    let all = trace.records.len();
    if all > LONG {
        trace.records.truncate(SHOWN);
    }
    let mut text = terminal(&trace, colour_wanted(), style);
    if all > LONG {
        text += &format!("… and {} more events (--json lists them all)\n", all - SHOWN);
    }
    text
}

/// Of a run with more records than this …
const LONG: usize = 400;
/// … but only this many are drawn.
const SHOWN: usize = 60;

/// Whether to use colours: not if the output goes to a file, or if the reader has turned them off (see no-color.org).
pub fn colour_wanted() -> bool {
    distsys::draw::colour_wanted()
}

/// Prints each guarantee, and whether it was kept.
pub fn print_verdicts(report: &Report) {
    print!("{}", verdicts(report));
}

/// Returns the lines that [`print_verdicts`] prints.
pub fn verdicts(report: &Report) -> String {
    report.verdicts_as_text()
}

pub(crate) fn print_json(shown: &[(Scene, Report)]) -> Result<(), String> {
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
                "undecided": report.undecided,
            })
        })
        .collect();
    let text = serde_json::to_string_pretty(&scenes).map_err(|error| error.to_string())?;
    println!("{text}");
    Ok(())
}

/// Ends the program: an error that was not foreseen above is about the options.
pub fn end(result: Result<ExitCode, String>) -> ExitCode {
    result.unwrap_or_else(|error| {
        eprintln!("error: {error}");
        ExitCode::from(2)
    })
}
