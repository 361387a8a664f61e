//! The projects for Python, in a terminal and in the page, by turns with the Rust projects.

use super::{cargo_test, command, rounds, write};
use benches::{Figure, Section, Wanted, children, wall_nanos};
use std::path::Path;
use std::process::{Command, Stdio};
use std::{env, fs};
use templates::{Template, python_names};

/// Grades a file of a project, which must pass or fail as given, and returns the processor time.
type Grade = fn(&Path, &str, &Path, bool) -> Result<f64, String>;
const PLACES: [(&str, Grade); 2] = [("terminal", terminal), ("page", page)];

/// The greatest ratios to the time in Rust: the highest that were measured, with room for noise.
const MOST: [(&str, f64); 2] = [("terminal", 6.0), ("page", 12.0)];

/// Projects with a text of their solution, and the mistake that replaces it.
const MISTAKES: [(&str, &str, &str); 2] =
    [("fifo-link", "while (", "if ("), ("raft", ">= own_log", "> own_log")];

pub(crate) fn compare(templates: &[&Template], code: &Path, folder: &Path) -> Result<(), String> {
    let mut section = Section::new(
        "The processor time for grading a solution in Python: in a terminal once wasmtime has cached the module, and in \
         Chromium once Pyodide has started in the first worker. Two cores share it. The worked solutions are given as \
         multiples of the same project's time in Rust.",
        &command("--python --record"),
        Vec::new(),
    );
    let solution = |name: &str| code.join(format!("python/projects/{name}/solution.py"));
    fs::create_dir_all(folder).map_err(|error| error.to_string())?;
    for (name, old, new) in MISTAKES {
        let file = folder.join("main.py");
        let text = fs::read_to_string(solution(name));
        text.and_then(|it| fs::write(&file, it.replace(old, new))).map_err(|it| it.to_string())?;
        terminal(code, name, &file, false)?;
        for (place, grade) in PLACES {
            let runs =
                (0..rounds()).map(|_| grade(code, name, &file, false)).collect::<Result<_, _>>()?;
            let title = format!("{name}, a mistake in step 1, {place}");
            section.add_with_limit(Figure::new(&title, "CPU s", runs), 4.0);
        }
    }
    waiting(&mut section, code, &folder.join("main.py"))?;
    for template in templates.iter().filter(|it| python_names().contains(&it.name)) {
        write(template, code, folder)?;
        measure(&mut section, template.name, &solution(template.name), code, folder)?;
    }
    section.finish("python")
}

/// Measures what a second core saves, and how soon a late mistake is found again.
fn waiting(section: &mut Section, code: &Path, file: &Path) -> Result<(), String> {
    let abd = code.join("python/projects/abd/solution.py");
    let text = fs::read_to_string(code.join("python/projects/raft/solution.py"));
    let forgetful = text.map(|it| it.replace(r#"self.save("voted_for")"#, "pass"));
    forgetful.and_then(|it| fs::write(file, it)).map_err(|it| it.to_string())?;
    python(code, file, "--all", false)?;
    let (mut again, mut one, mut two) = (Vec::new(), Vec::new(), Vec::new());
    for _ in 0..rounds() {
        again.push(python(code, file, "--jobs=2", false)?);
        for (runs, jobs) in [(&mut one, "--jobs=1"), (&mut two, "--jobs=2")] {
            let (nanos, result) = wall_nanos(|| python(code, &abd, jobs, true));
            runs.push(result.map(|_| nanos / 1e9)?);
        }
    }
    section.add_with_limit(
        Figure::new("raft, a mistake in step 6 once more, terminal", "CPU s", again),
        2.0,
    );
    section
        .figures
        .extend([Figure::new("abd, one core", "s", one), Figure::new("abd, two cores", "s", two)]);
    section.claim(
        "a second core shortens the wait",
        "abd, two cores",
        "abd, one core",
        Wanted::AtMost(0.95),
    );
    Ok(())
}

fn measure(
    section: &mut Section,
    name: &str,
    solution: &Path,
    code: &Path,
    folder: &Path,
) -> Result<(), String> {
    cargo_test(folder, &["--no-run"])?;
    let mut ratios = [Vec::new(), Vec::new()];
    for _ in 0..rounds() {
        let in_rust = cargo_test(folder, &[])?;
        for (runs, (_, grade)) in ratios.iter_mut().zip(PLACES) {
            runs.push(grade(code, name, solution, true)? / in_rust);
        }
    }
    for (runs, (place, most)) in ratios.into_iter().zip(MOST) {
        section.add_with_limit(Figure::new(&format!("{name}, {place}"), "× Rust", runs), most);
    }
    Ok(())
}

fn terminal(code: &Path, _: &str, file: &Path, passes: bool) -> Result<f64, String> {
    python(code, file, "--all", passes)
}

/// Runs a file with this option, and returns the processor time, including that of its workers.
fn python(code: &Path, file: &Path, option: &str, passes: bool) -> Result<f64, String> {
    let mut python = Command::new(env::var_os("PYTHON").unwrap_or_else(|| "python3".into()));
    let before = children()?;
    run(python.arg(file).arg(option).env("PYTHONPATH", code.join("python")), passes)?;
    Ok(children()? - before)
}

fn page(code: &Path, name: &str, file: &Path, passes: bool) -> Result<f64, String> {
    let script = code.join("tests/browser/python-bench.mjs");
    let site = shell::scratch_folder().with_file_name("book");
    let said = run(Command::new("node").arg(script).arg(site).arg(name).arg(file), passes)?;
    said.trim().parse().map_err(|_| said.clone())
}

fn run(command: &mut Command, passes: bool) -> Result<String, String> {
    let output =
        command.stderr(Stdio::inherit()).output().map_err(|it| format!("{command:?}: {it}"))?;
    let said = String::from_utf8_lossy(&output.stdout).into_owned();
    if output.status.code() == Some(i32::from(!passes)) {
        Ok(said)
    } else {
        Err(format!("{command:?}: {said}"))
    }
}
