//! Tests that type a mistake into a program of the pages, as a reader would, and expect the program to say so.

#[cfg(target_os = "linux")]
mod accidents;
mod experiments;
mod judges;

use std::collections::BTreeSet;
use std::process::Command;

use front::course::is_lesson;
use front::project::Project;
use notes::page::Page;
use pages::index::zoo::Zoo;
use snippets::editable::{Editor, Program, editors};
use snippets::externs::Externs;

use crate::variants;
use checks::side_by_side;

struct Notebook {
    project: Project,
    externs: Externs,
    editors: Vec<Editor>,
    /// The text of all lessons.
    lessons: String,
}

impl Notebook {
    fn read() -> Self {
        let project = Project::find().unwrap();
        let (mut all, mut lessons) = (Vec::new(), String::new());
        for page in Page::all(&project).unwrap().iter().filter(|page| is_lesson(page.below_src())) {
            all.extend(editors(&page.document()).into_iter().map(|it| it.editor.unwrap()));
            lessons += &page.text;
        }
        Notebook { externs: Externs::build(&project).unwrap(), project, editors: all, lessons }
    }

    fn program(&self, main: &str, starter: Option<&str>) -> Program {
        Program::read(&self.project, main, starter, &|_| ()).unwrap()
    }

    /// Returns what a program says if it fails.
    fn failure(&self, code: &str) -> Option<String> {
        let (succeeds, said) = self.run(code);
        (!succeeds).then_some(said)
    }

    /// Returns whether a program succeeds, and what it says. Panics if it does not compile.
    fn run(&self, code: &str) -> (bool, String) {
        let folder = notes::fixture::Fixture::new(&[]);
        let program = self.externs.compile_program(folder.project().root(), code).unwrap();
        let output = Command::new(program).output().unwrap();
        (
            output.status.success(),
            String::from_utf8([output.stdout, output.stderr].concat()).unwrap(),
        )
    }
}

fn typed(code: &str, old: &str, new: &str) -> String {
    assert_eq!(code.matches(old).count(), 1, "{old}");
    code.replace(old, new)
}

#[test]
#[ignore = "slow"]
fn each_mistake_that_a_lesson_names_fails_and_each_harness_rejects_one() {
    let notebook = Notebook::read();
    let zoo = Zoo::read(&notebook.project).unwrap();
    let mains: BTreeSet<_> = notebook.editors.iter().map(|it| it.main.as_str()).collect();
    let with_scenario = mains.iter().filter(|main| !is_without_scenario(main));
    let programs: Vec<_> = with_scenario.map(|main| notebook.program(main, None)).collect();
    // Returns nothing if the program lacks the variant's file.
    let rejects = |program: &Program, name: &str| {
        let (file, old, new) = zoo.patch(name)?;
        let mut program = program.clone();
        let file = program.files.iter_mut().find(|it| it.path.ends_with(file))?;
        file.text = typed(&file.text, old, new);
        let said = notebook.failure(&program.joined()).unwrap_or_default();
        Some(said.contains("BROKEN") || said.contains("STOPPED"))
    };
    let named = variants::shown(zoo.variants(), &BTreeSet::new(), &notebook.lessons);
    let (mut rejecting, mut missed) = (BTreeSet::new(), Vec::new());
    for name in named {
        let verdicts = side_by_side(programs.iter().collect(), |it| {
            Some((&it.files[0].path, rejects(it, name)?))
        });
        let verdicts: Vec<_> = verdicts.into_iter().flatten().collect();
        println!("{name}: {verdicts:?}");
        if !verdicts.is_empty() && verdicts.iter().all(|it| !it.1) {
            missed.push(format!("{name} passes"));
        }
        rejecting.extend(verdicts.iter().filter(|it| it.1).map(|it| it.0));
    }
    assert!(rejecting.len() > 25, "the lessons name few mistakes");
    let others = programs.iter().filter(|it| !rejecting.contains(&it.files[0].path));
    let lenient = side_by_side(others.collect(), |program| {
        let variants_of = |it| zoo.variants().filter(move |(_, file)| str::ends_with(it, file));
        let mut own = program.files.iter().map(|it| it.path.as_str()).flat_map(variants_of);
        let rejects_one = own.any(|(name, _)| rejects(program, name) == Some(true));
        (!rejects_one).then(|| format!("{} rejects no mistake", program.files[0].path))
    });
    missed.extend(lenient.into_iter().flatten());
    assert!(missed.is_empty(), "{}", missed.join("\n"));
}

/// Mistakes for the programs that have no scenario in the zoo: the end of the program's path, the old text and the new one.
const OTHER_MISTAKES: [(&str, &str, &str); 10] = [
    ("/availability.rs", "(k..n).rev()", "(k + 1..n).rev()"),
    ("/ch06_paxos.rs", "Variant = Variant::Correct", "Variant = Variant::AdoptsFirst"),
    ("/ch06_paxos.rs", "Variant = Variant::Correct", "Variant = Variant::ForgetsPromise"),
    ("/clock_filter.rs", "agreeing.len() <= servers / 2", "agreeing.len() < servers / 2"),
    ("/happens_before.rs", "before.0[a][b] |= before.holds(c, b);", ""),
    ("/lease_fenced.rs", " if token >= self.highest", ""),
    ("/quartz.rs", " + i128::from(self.rest)", ""),
    ("/smear.rs", "since.clamp(0, SECOND)", "since.max(0)"),
    ("/strategies.rs", "first != second\n", "first && !second\n"),
    ("/utc.rs", " || year % 400 == 0", ""),
];

fn is_without_scenario(main: &str) -> bool {
    OTHER_MISTAKES.iter().any(|it| main.ends_with(it.0))
}

#[test]
#[ignore = "slow"]
fn each_program_without_a_scenario_rejects_its_mistakes() {
    let notebook = Notebook::read();
    side_by_side(OTHER_MISTAKES.to_vec(), |(file, old, new)| {
        let editor = notebook.editors.iter().find(|it| it.main.ends_with(file)).expect(file);
        let code = notebook.program(&editor.main, None).joined();
        assert_eq!(notebook.failure(&code), None, "{file}");
        assert!(notebook.failure(&typed(&code, old, new)).is_some(), "{file} passes with `{new}`");
    });
}

#[test]
#[ignore = "slow"]
fn each_starter_fails_and_another_design_passes() {
    let notebook = Notebook::read();
    let exercises: Vec<_> = notebook.editors.iter().filter(|it| it.starter.is_some()).collect();
    assert_eq!(exercises.len(), 6);
    side_by_side(exercises, |Editor { main, starter, bare_starter, .. }| {
        let failure = |file: &str| notebook.failure(&notebook.program(main, Some(file)).joined());
        for starter in starter.iter().chain(bare_starter) {
            assert!(failure(starter).is_some(), "{starter} passes");
        }
        let design = starter.as_ref().unwrap().replace("starters", "other-designs");
        assert_eq!(failure(&design), None, "{design}");
    });
}

#[test]
#[ignore = "slow"]
fn mistakes_that_need_a_single_crash_or_a_long_doubt_fail() {
    let notebook = Notebook::read();
    let mistakes = vec![
        ("reliable_link", "restarts.0 + 1", "restarts.0"),
        ("quorum", "Timestamp(self.clock, ctx.me.0)", "Timestamp(self.clock, 0)"),
        ("two_phase_commit", "|other| self.kept.ready.contains_key(&other)", "|_| false"),
        ("fault_tolerant_commit", "|other| self.replicas.contains_key(&other)", "|_| false"),
    ];
    let missed = side_by_side(mistakes, |(name, old, new)| {
        let program = notebook.program(&format!("code/harnesses/examples/{name}.rs"), None);
        let said = notebook.failure(&typed(&program.joined(), old, new));
        said.is_none_or(|it| !it.contains("BROKEN")).then_some(name)
    });
    let missed: Vec<_> = missed.into_iter().flatten().collect();
    assert!(missed.is_empty(), "{missed:?} pass");
}
