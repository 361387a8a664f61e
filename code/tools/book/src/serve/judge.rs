//! Turns an edited program of a page into one that judges its algorithm thoroughly, or that answers a live lab.
//!
//! A file of the course has its placements, and a program that describes an `Algorithm` brings its own scenario. The
//! reader's lines keep their numbers, so that the page can follow the compiler's messages.

use std::path::Path;
use std::process::Command;
use std::sync::{Mutex, PoisonError};

use anyhow::{Context as _, Error, Result};
use front::project::Project;
use pages::index::originals;
use pages::index::placements::{Placement, defined_in, placements};
use serde::Deserialize;
use snippets::editable::Program;
use snippets::externs::{self, Externs, LIBRARY};

/// Sends what the algorithm prints to the judge, which shows it with its event.
const PRINTING: [&str; 5] = [
    "macro_rules! print { ($($all:tt)*) => { ::grader::page::print(format_args!($($all)*)) } }",
    "macro_rules! println { () => { print!(\"\\n\") }; ($($all:tt)*) => { print!(\"{}\\n\", format_args!($($all)*)) } }",
    "macro_rules! eprint { ($($all:tt)*) => { print!($($all)*) } }",
    "macro_rules! eprintln { ($($all:tt)*) => { println!($($all)*) } }",
    "macro_rules! dbg { ($($it:expr),* $(,)?) => { ($(match $it { it => { println!(\"{} = {:?}\", stringify!($it), &it); it } }),*) } }",
];

const JUDGE: &str = "::grader::page::judge_beside";

/// Returns the scenario of the `Algorithm` whose `main` the program calls, if it does.
const OWN_SCENARIO: &str = "::description::scenario_of(|| _ = quick_runs())";

/// The thorough judge of the programs in one notebook.
#[derive(Clone)]
pub struct Judge(pub Project);

/// A run of an edited program that the reader takes over.
#[derive(Deserialize)]
pub(super) struct TakeOver {
    main: String,
    code: String,
    /// The index of the scenario, and the run as JSON.
    replay: (usize, String),
}

impl Judge {
    /// Returns the program that judges `code`, which is the edited and joined program of the file `main`.
    /// With the `original` program, it also compares the two. Returns `None` if no scenario is known for it.
    pub fn program(&self, main: &str, code: &str, original: Option<&str>) -> Option<String> {
        if describes_an_algorithm(code) {
            return for_algorithm(code, original.filter(|it| describes_an_algorithm(it)));
        }
        let scenarios = self.scenarios(main, code).join(", ");
        let chosen = chosen_scenarios(code).join(", ");
        if scenarios.is_empty() || chosen.is_empty() {
            return None;
        }
        let original =
            if original.is_some() { "Some(::grader::page::of_the_course)" } else { "None" };
        with_main(code, &format!("{JUDGE}(&[{scenarios}], &[{chosen}], {original})"))
    }

    /// Returns whether the library is the one with which the course's verdicts were recorded.
    pub(super) fn is_as_recorded(&self) -> bool {
        originals::edited(&self.0).is_empty()
    }

    /// Compiles the crates that such a program needs.
    pub fn crates(&self) -> Result<Externs> {
        self.crates_with(["--example", "judge_for_pages"], &["description", "grader"])
    }

    /// Compiles the program of a lab in this folder, and returns its command.
    pub(super) fn lab(&self, asked: &TakeOver, folder: &Path) -> Result<Command> {
        static FOLDER_IN_USE: Mutex<()> = Mutex::new(());
        let TakeOver { main, code, replay: (index, run) } = asked;
        let scenario = if describes_an_algorithm(code) {
            Some(format!("|| {OWN_SCENARIO}.unwrap()"))
        } else {
            self.scenarios(main, code).into_iter().nth(*index)
        };
        let code =
            scenario.and_then(|it| with_main(code, &format!("::live::take_over({it}, {run:?})")));
        let code = code.context("this program has no scenario")?;
        let crates =
            self.crates_with(["--bin", "unbuffered-link"], &["description", "grader", "live"])?;
        let _alone = FOLDER_IN_USE.lock().unwrap_or_else(PoisonError::into_inner);
        let program = crates.compile_program(folder, &code)?;
        Ok(Command::new(shell::private(&program).map_err(Error::msg)?))
    }

    /// Builds a target in the library's shared build, and returns the crates of snippets and these further ones.
    fn crates_with(&self, target: [&str; 2], names: &[&str]) -> Result<Externs> {
        let artifacts = externs::compile(&self.0, &[LIBRARY, target].concat())?;
        names.iter().try_fold(Externs::of(&self.0, &artifacts)?, |crates, name| {
            crates.with(name, &artifacts)
        })
    }

    /// Returns a closure in Rust for each way to put a module of a program into a scenario that it mentions.
    fn scenarios(&self, main: &str, code: &str) -> Vec<String> {
        let Ok(program) = Program::read(&self.0, main, None, &|_| ()) else { return Vec::new() };
        let closure = |Placement { module, place }| {
            let made = place.graded().replace("{name}", &format!("{:?}", place.scenario));
            format!("|| {}.for_the_course()", made.replace("{mutant}", &module))
        };
        placements(&program).into_iter().filter(|it| it.fits(code)).map(closure).collect()
    }
}

/// Returns the program that judges an `Algorithm`. The library does not have its original, so that becomes a module.
fn for_algorithm(code: &str, original: Option<&str>) -> Option<String> {
    let module = original.and_then(|it| it.rsplit_once("fn main(")).map(|(before, after)| {
        let code = format!("{before}fn quick_runs({after}").replace("crate::", "crate::unedited::");
        format!("mod unedited {{ {code}\npub fn scenario() -> Option<::distsys::scenarios::Scenario> {{ {OWN_SCENARIO} }} }}\n")
    });
    let original = if module.is_some() { "Some(|_| unedited::scenario())" } else { "None" };
    let judge = format!("{JUDGE}(&[|| {OWN_SCENARIO}.unwrap()], &[\"own\"], {original})");
    let body = format!(
        "if {OWN_SCENARIO}.is_some() {{ {judge} }} else {{ ::std::process::ExitCode::SUCCESS }}"
    );
    Some(with_main(code, &body)? + &module.unwrap_or_default())
}

fn describes_an_algorithm(code: &str) -> bool {
    code.contains("Algorithm::new") && code.contains(".main()")
}

/// Returns an expression for each scenario to be judged. A constant in `Harness::scenario` lets the reader choose a variant.
fn chosen_scenarios(code: &str) -> Vec<String> {
    let arguments = code.split(".scenario(").skip(1).filter_map(|rest| rest.split_once(')'));
    let named: Vec<_> = arguments.map(|(argument, _)| argument.to_owned()).collect();
    if named.is_empty() {
        defined_in(code).iter().map(|it| format!("{it:?}")).collect()
    } else {
        named
    }
}

/// Gives a joined program another `main`. The old one is still checked, but no code is generated for it.
fn with_main(code: &str, body: &str) -> Option<String> {
    // The first line has the page's inner attributes, which must stay in front.
    let (attributes, rest) = code.split_once('\n')?;
    let (before, after) = rest.rsplit_once("fn main(")?;
    let macros = PRINTING.join(" ");
    // An inner doc comment may not follow the macros.
    let before = format!("\n{before}").replace("\n//!", "\n// ");
    Some(format!(
        "{attributes} {macros}{before}fn quick_runs({after}\n\
         fn main() -> ::std::process::ExitCode {{ use ::distsys::{{link, scenarios::*}}; {body} }}\n"
    ))
}
