//! How long builders wait to be graded: each worked solution is written into a real project, and compiled before the
//! clock starts. Linux only. Names of templates as arguments select some of them, and `--python` compares the
//! projects for Python with these.

mod python;

use benches::{Figure, Section, children};
use std::path::Path;
use std::process::Command;
use std::{env, fs};
use templates::{Source, TEMPLATES, Template, Texts, compile_in_own_target};

/// Seconds of processor time that a grading may take: of Raft, and of anything else.
const MOST: [f64; 2] = [10.0, 8.0];

fn main() -> Result<(), String> {
    let names: Vec<_> = env::args().skip(1).filter(|it| !it.starts_with('-')).collect();
    let mut templates: Vec<_> = TEMPLATES.iter().collect();
    templates.retain(|template| names.is_empty() || names.iter().any(|it| it == template.name));
    let code = &shell::code_folder();
    // All templates use one folder, so that the simulator is compiled once.
    let folder = shell::scratch_folder().join("graded");
    if env::args().any(|it| it == "--python") {
        return python::compare(&templates, code, &folder);
    }
    let mut section = Section::new(
        "The table shows how long `cargo test` takes to grade each project's worked solution. The times are seconds \
         of processor time, summed over all cores. They do not include compiling.",
        &command("--record"),
        Vec::new(),
    );
    for template in templates {
        write(template, code, &folder)?;
        cargo_test(&folder, &["--no-run"])?;
        let runs = (0..rounds()).map(|_| cargo_test(&folder, &[])).collect::<Result<_, _>>()?;
        let figure = Figure::new(template.title, "CPU s", runs);
        eprintln!("{}: {} CPU s", figure.name, figure.median);
        section.add_with_limit(figure, MOST[usize::from(template.name != "raft")]);
    }
    if names.is_empty() { section.finish("grading") } else { section.verdict() }
}

/// Returns how often each figure is measured.
fn rounds() -> usize {
    if env::args().any(|it| it == "--once") { 1 } else { 3 }
}

/// Returns the command that repeats the measurement.
fn command(options: &str) -> String {
    let once = if rounds() == 1 { " --once" } else { "" };
    format!(
        "cargo bench --manifest-path code/Cargo.toml --profile dev -p benches --bench grading -- {options}{once}"
    )
}

/// Writes the files of a project with the worked solution.
fn write(template: &Template, code: &Path, folder: &Path) -> Result<(), String> {
    let (about, guarantees, reference) = Default::default();
    let given = Template { bodies: &[], ..*template }.given(code)?;
    let texts = Texts { given, about, guarantees, reference };
    let with_path = |error: std::io::Error| format!("{}: {error}", folder.display());
    // Not every template has this file.
    let _ = fs::remove_file(folder.join("tests/own.rs"));
    for (name, text) in template.files("graded", &Source::Path(code.display().to_string()), &texts)
    {
        let file = folder.join(name);
        fs::create_dir_all(file.parent().unwrap_or(folder)).map_err(with_path)?;
        fs::write(file, text).map_err(with_path)?;
    }
    fs::copy(code.join("Cargo.lock"), folder.join("Cargo.lock")).map(drop).map_err(with_path)
}

/// Runs `cargo test`, which must pass, and returns its processor time.
fn cargo_test(folder: &Path, options: &[&str]) -> Result<f64, String> {
    let mut cargo = Command::new(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    // With only its own topic, almost every project would compile the library and the grader again.
    cargo.args(["test", "--features", "distsys/all"]);
    compile_in_own_target(cargo.args(options).current_dir(folder), folder);
    let before = children()?;
    let output = cargo.output().map_err(|error| format!("cannot start cargo: {error}"))?;
    if !output.status.success() {
        return Err(String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned());
    }
    Ok(children()? - before)
}
