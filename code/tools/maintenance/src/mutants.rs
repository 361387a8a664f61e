//! `cargo book mutants`: finds changes to the algorithms that no test notices.
//!
//! `cargo-mutants` lists small changes to the algorithms, such as another operator or an empty body. To compile the
//! notebook once for each change would take days. So all changes are compiled at once, into one copy of the notebook,
//! in which each changed function asks which mutant is active. The tests then run once for each mutant.

mod copied;
mod schemata;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;

use anyhow::{Context, Result, bail};
use checks::side_by_side;
use front::project::Project;
use serde::Deserialize;
use templates::{TEMPLATES, Template};

use copied::Copied;

/// A group of worked solutions: its name, the topic whose tests should notice changes, and its files below `code`.
type Tested = (&'static str, &'static str, &'static [&'static str]);

const TESTED: [Tested; 6] = [
    ("links", "link", &["src/algorithms/link/{direct,durable,fifo,retransmit}.rs"]),
    ("broadcasts", "broadcast", &["src/algorithms/broadcast/*.rs"]),
    ("abd", "quorum", &["src/algorithms/quorum/{abd*,replica}.rs"]),
    ("two-phase-commit", "commit", &["src/algorithms/commit/two_phase.rs"]),
    (
        "crdts",
        "crdt",
        &["src/algorithms/crdt/{fraction,fugue,text}.rs", "src/algorithms/crdt/*_map.rs"],
    ),
    ("raft", "raft", &["src/algorithms/raft/course/{election,log,mod}.rs"]),
];

/// File with the mutants that behave like the original, and the reasons.
const ALIKE: &str = "tests/survivors.toml";

/// File with the mutants that behave differently, but break no guarantee, and the reasons.
const HARMLESS: &str = "tests/accepted.toml";

/// The programs that should notice the mutants.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoticedBy {
    /// The tests of the notebook.
    Tests,
    /// The graders of the projects that `cargo book new` starts.
    Graders,
}

impl NoticedBy {
    /// The package of these programs.
    fn package(self) -> &'static str {
        match self {
            Self::Tests => "tests",
            Self::Graders => "grader",
        }
    }

    /// Arguments for cargo. The graders are optimised, because they run hundreds of times. They are compiled without the
    /// assertions of the worked solutions, because builders' solutions have none.
    fn profile(self) -> &'static [&'static str] {
        match self {
            Self::Tests => &[],
            Self::Graders => &["--profile", "mutants"],
        }
    }

    /// The files that name mutants that may survive.
    fn reasons(self) -> &'static [&'static str] {
        match self {
            Self::Tests => &[ALIKE],
            Self::Graders => &[ALIKE, HARMLESS],
        }
    }

    /// File with the results, for a page.
    fn figures(self) -> &'static str {
        match self {
            Self::Tests => "tests/golden/mutants.md",
            Self::Graders => "tests/golden/mutants-graded.md",
        }
    }

    /// All groups of mutants.
    fn groups(self) -> Vec<Group> {
        match self {
            Self::Tests => TESTED.iter().map(Group::tested).collect(),
            // The large ones come last.
            Self::Graders => TEMPLATES.iter().rev().map(Group::graded).collect(),
        }
    }
}

/// A group of files to change, and the programs that should notice the changes.
struct Group {
    name: &'static str,
    files: &'static [&'static str],
    /// Run one after another, until one fails.
    tests: Vec<Tests>,
    /// The feature of `distsys` that a grader needs.
    feature: Option<&'static str>,
}

/// Tests of one program: those with one of these words in their names.
struct Tests {
    program: &'static str,
    names: Vec<String>,
    /// Their environment variables.
    variables: Vec<(&'static str, &'static str)>,
}

impl Group {
    fn tested((name, topic, files): &Tested) -> Self {
        let tests = |program, filter: &[&str]| Tests {
            program,
            names: filter.iter().map(|&word| word.to_owned()).collect(),
            variables: vec![("DISTSYS_FULL", "1")],
        };
        // The scripts are quick and notice most mutants.
        let tests = vec![
            tests(topic, &["scripts::"]),
            tests("guarantees", &[&format!("{topic}::")]),
            tests(topic, &["--skip", "scripts::"]),
        ];
        Group { name, files, tests, feature: None }
    }

    fn graded(template: &Template) -> Self {
        let tests = |effort| Tests {
            program: "worked",
            names: vec!["a_worked_solution_passes".to_owned()],
            variables: vec![("DISTSYS_TEMPLATE", template.name), ("DISTSYS_EFFORT", effort)],
        };
        let tests = ["quick", "usual"].map(tests).into();
        let feature = Some(template.feature());
        Group { name: template.name, files: template.sources, tests, feature }
    }
}

/// A small change, as listed by `cargo mutants --list --json`.
#[derive(Clone, Debug, Deserialize)]
struct Mutant {
    file: String,
    /// The place and the change.
    name: String,
    replacement: String,
    span: Span,
}

/// Range from the first character to the one after the last.
#[derive(Clone, Copy, Debug, Deserialize)]
struct Span {
    start: Place,
    end: Place,
}

/// Both are counted from 1.
#[derive(Clone, Copy, Debug, Deserialize)]
struct Place {
    line: usize,
    column: usize,
}

/// Tries the mutants of these groups, or of all. Fails if a mutant survives without a reason on record.
pub fn run(project: &Project, by: NoticedBy, wanted: &[String]) -> Result<()> {
    if !cfg!(unix) {
        bail!(
            "mutants may loop forever, and only Linux and macOS limit their processor time; on Windows, use WSL"
        );
    }
    let groups = wanted_of(by.groups(), wanted)?;
    let reasons = reasons(project, by)?;
    let listed: Vec<_> =
        groups.iter().map(|group| list(project, group)).collect::<Result<_, _>>()?;
    let features = groups.iter().filter_map(|group| group.feature).collect();
    let copied = Copied::build(project, &listed.concat(), by, (&programs(&groups), &features))?;
    for group in &groups {
        copied.can_notice(&group.tests)?;
    }
    let (mut first, mut unexplained) = (1, 0);
    for (group, mutants) in groups.iter().zip(&listed) {
        let living = living(project, &copied, group, (first, mutants))?;
        let numbers = first..first + mutants.len();
        first = numbers.end;
        let new: Vec<_> = living.iter().filter(|name| !reasons.contains_key(*name)).collect();
        new.iter().for_each(|name| println!("lives: {name}"));
        unexplained += new.len();
        let viable = copied.viable.range(numbers.clone()).count();
        let constant = copied.left_out.range(numbers).count();
        let alike = living.len() - new.len();
        let figures = [viable, viable - living.len(), alike, new.len(), constant];
        write_row(project, by, group.name, figures)?;
    }
    let files = by.reasons().join(" or code/");
    match unexplained {
        0 => Ok(()),
        n => bail!("{n} mutants live: write a test, or say why in code/{files}"),
    }
}

/// Tries the mutants of a group, the first of which has the number `first`. Returns the keys of the survivors.
fn living(
    project: &Project,
    copied: &Copied,
    group: &Group,
    (first, mutants): (usize, &[Mutant]),
) -> Result<Vec<String>> {
    let viable = copied.viable.range(first..first + mutants.len()).copied().collect();
    let tried =
        side_by_side(viable, |n| copied.notice(&group.tests, n).map(|noticed| (n, noticed)));
    let mut living = Vec::new();
    for tried in tried {
        let (number, noticed) = tried?;
        if !noticed {
            living.push(key(project, &mutants[number - first])?);
        }
    }
    living.sort();
    Ok(living)
}

/// Returns the groups with these names, or all groups if there are no names.
fn wanted_of(groups: Vec<Group>, wanted: &[String]) -> Result<Vec<Group>> {
    let names: Vec<_> = groups.iter().map(|group| group.name).collect();
    if let Some(unknown) = wanted.iter().find(|name| !names.contains(&name.as_str())) {
        let names = names.join(", ");
        bail!("there are no mutants of {unknown}; there are those of {names}");
    }
    let is_wanted = |group: &Group| wanted.is_empty() || wanted.iter().any(|it| it == group.name);
    Ok(groups.into_iter().filter(is_wanted).collect())
}

fn programs(groups: &[Group]) -> BTreeSet<&'static str> {
    groups.iter().flat_map(|group| &group.tests).map(|tests| tests.program).collect()
}

/// Lists the possible changes to a group.
fn list(project: &Project, group: &Group) -> Result<Vec<Mutant>> {
    let mut cargo = shell::cargo();
    cargo.args(["mutants", "--list", "--json", "-p", "algorithms"]);
    cargo.args(group.files.iter().flat_map(|file| ["--file", file]));
    let list = shell::output_of(cargo.current_dir(project.code()));
    let list = list.context("cannot list the mutants: run `cargo install cargo-mutants` first")?;
    serde_json::from_str(&list).context("cargo mutants")
}

/// Reads the mutants that may survive, with the reasons.
fn reasons(project: &Project, by: NoticedBy) -> Result<BTreeMap<String, String>> {
    let mut reasons = BTreeMap::new();
    for file in by.reasons() {
        let file = project.code().join(file);
        let name = || file.display().to_string();
        let text = fs::read_to_string(&file).with_context(name)?;
        reasons.extend(toml::from_str::<BTreeMap<_, _>>(&text).with_context(name)?);
    }
    Ok(reasons)
}

/// Name of a mutant that survives edits elsewhere in the file: the change and the line that it changes.
fn key(project: &Project, mutant: &Mutant) -> Result<String> {
    let text = fs::read_to_string(project.code().join(&mutant.file))?;
    let line = text.lines().nth(mutant.span.start.line - 1).unwrap_or_default().trim();
    let change = mutant.name.split_once(": ").map_or(mutant.name.as_str(), |(_, change)| change);
    Ok(format!("{}: {change}: {line}", mutant.file))
}

/// Puts the results of a group into the table, in place of older ones.
fn write_row(project: &Project, by: NoticedBy, group: &str, figures: [usize; 5]) -> Result<()> {
    const HEAD: &str = "| Worked solution | Mutants | Noticed | Alike | Missed | Not tried |\n\
                        | --- | ---: | ---: | ---: | ---: | ---: |\n";
    let file = project.code().join(by.figures());
    let old = fs::read_to_string(&file).unwrap_or_default();
    let mut rows: BTreeMap<&str, String> = old
        .lines()
        .skip(2)
        .filter_map(|row| {
            Some((row.trim_start_matches("| ").split_once(" |")?.0, format!("{row}\n")))
        })
        .collect();
    let cells = figures.map(|figure| figure.to_string()).join(" | ");
    rows.insert(group, format!("| {group} | {cells} |\n"));
    println!(
        "{group}: {} mutants, {} noticed, {} alike, {} missed",
        figures[0], figures[1], figures[2], figures[3]
    );
    let table = HEAD.to_owned() + &rows.into_values().collect::<String>();
    fs::write(&file, table).with_context(|| file.display().to_string())
}
