//! `cargo book new` and `cargo book grade`, for readers who build their own algorithms.

mod ladder;
mod moved;
mod projects;
#[cfg(test)]
mod readmes;
mod reference;
mod reuse;

use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{self, Command, ExitCode};
use std::thread::sleep;
use std::time::Duration;

use lexopt::{Arg, Parser};
use templates::{Source, TEMPLATES, Template, Texts};

use front::project::{File, Project, clean, list_files};

fn main() -> ExitCode {
    shell::end_when_output_closes();
    let mut arguments = Parser::from_env();
    let done = match arguments.next() {
        Ok(Some(Arg::Value(command))) if command == "new" => new(arguments),
        Ok(Some(Arg::Value(command))) if command == "grade" => grade(arguments),
        _ => Err("there is only `new` and `grade`".to_owned()),
    };
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error}");
            ExitCode::FAILURE
        }
    }
}

/// Interval between two checks of a watched project for changes.
const LOOK: Duration = Duration::from_millis(300);

/// Creates a new project, or lists the templates if no name is given.
fn new(mut arguments: Parser) -> Result<(), String> {
    let (mut values, mut git) = (Vec::new(), None);
    while let Some(argument) = arguments.next().map_err(|error| error.to_string())? {
        match argument {
            Arg::Value(value) if values.len() < 2 => values.push(value),
            Arg::Long("git") => git = Some(text_of(arguments.value())?),
            other => return Err(other.unexpected().to_string() + "; try `cargo book help`"),
        }
    }
    let project = Project::find()?;
    let begun = projects::begun(&project);
    let Some(name) = values.first() else {
        print!("{}", ladder::ladder(&begun));
        return Ok(());
    };
    let template = Template::named(&name.to_string_lossy())?;
    let folder = values
        .get(1)
        .ok_or_else(|| format!("where to? As in `cargo book new {0} ../my-{0}`", template.name))?;
    let folder = free_folder(&project, Path::new(folder))?;
    write(&project, template, &folder, git)?;
    // Before the first line, because the program ends if its output is closed.
    let is_compiled = reuse::take_over(&begun, &folder);
    projects::remember(&project, &folder);
    println!("{} is yours to write: src/lib.rs in {}.\n", template.title, folder.display());
    println!("  cd {}\n  cargo test", typed(&folder));
    if !is_compiled {
        println!("\nThe first time, that compiles the simulator and the grader, too.");
    }
    Ok(())
}

/// Returns a folder as one word for a shell or PowerShell, in quotes if necessary.
fn typed(folder: &Path) -> String {
    let text = folder.display().to_string();
    let is_plain = |c: char| c.is_alphanumeric() || "/\\:._-+@%,".contains(c);
    if text.chars().all(is_plain) {
        text
    } else if cfg!(windows) {
        format!("\"{text}\"")
    } else {
        format!("'{}'", text.replace('\'', r"'\''"))
    }
}

fn text_of(value: Result<OsString, lexopt::Error>) -> Result<String, String> {
    value.and_then(lexopt::ValueExt::string).map_err(|error| error.to_string())
}

fn absolute(folder: &Path) -> Result<PathBuf, String> {
    let here = std::env::current_dir().map_err(|error| format!("where are we? {error}"))?;
    Ok(clean(&here.join(folder)))
}

/// Returns the absolute path of a new project's folder. Fails if the folder is not empty, or is
/// inside the notebook.
fn free_folder(project: &Project, folder: &Path) -> Result<PathBuf, String> {
    let folder = absolute(folder)?;
    if folder.starts_with(project.root()) && !folder.starts_with(project.target()) {
        return Err(format!(
            "{} is inside the notebook: choose a folder beside it, as in ../my-raft",
            folder.display()
        ));
    }
    match fs::read_dir(&folder).map(Iterator::count) {
        Ok(0) => Ok(folder),
        Ok(_) => Err(format!(
            "there is something in {} already, and nothing is overwritten: choose a new folder",
            folder.display()
        )),
        Err(_) if folder.exists() => Err(format!("{} is not a folder", folder.display())),
        Err(_) => Ok(folder),
    }
}

fn write(
    project: &Project,
    template: &Template,
    folder: &Path,
    git: Option<String>,
) -> Result<(), String> {
    let code = project.code().display().to_string();
    let source = git.map_or(Source::Path(code), Source::Git);
    let files = files_of(template, &project.code(), &package_name(folder), &source)?;
    for (name, text) in files {
        let path = folder.join(name);
        let parent = path.parent().unwrap_or(folder);
        let written = fs::create_dir_all(parent).and_then(|()| fs::write(&path, text));
        written.map_err(|error| format!("cannot write {}: {error}", path.display()))?;
    }
    // Use the versions with which the notebook was tested, which are the same for all projects.
    // Otherwise cargo would choose newer ones.
    let _ = fs::copy(project.code().join("Cargo.lock"), folder.join("Cargo.lock"));
    Ok(())
}

/// Returns the files of a new project, each with its path and text, from the notebook's folder `code`.
fn files_of(
    template: &Template,
    code: &Path,
    package: &str,
    source: &Source,
) -> Result<Vec<(&'static str, String)>, String> {
    let read = |path: String| {
        let path = code.join(path);
        let text = fs::read_to_string(&path).map(|text| text.replace("\r\n", "\n"));
        text.map_err(|error| format!("{}: {error}", path.display()))
    };
    let given = template.given(code)?;
    let about = read(format!("grader/templates/about/{}.md", template.name))?;
    let texts = Texts {
        guarantees: read(format!("tests/golden/promises-{}.md", template.name))?,
        reference: reference::reference(code, &given, &template.program(), &about)?,
        about,
        given,
    };
    Ok(template.files(package, source, &texts))
}

/// Returns a valid package name, derived from the name of the folder.
fn package_name(folder: &Path) -> String {
    let name = folder.file_name().unwrap_or_default().to_string_lossy().to_lowercase();
    let is_plain = |c: char| c.is_ascii_alphanumeric() || c == '-' || c == '_';
    let name: String = name.chars().map(|c| if is_plain(c) { c } else { '-' }).collect();
    // Names that cargo, Rust or the project itself uses.
    let taken = [
        "test",
        "core",
        "std",
        "alloc",
        "proc_macro",
        "mine",
        "grader",
        "distsys",
        "live",
        "cluster",
    ];
    match name.chars().next() {
        Some(first) if first.is_ascii_alphabetic() && !taken.contains(&&*name) => name,
        _ => format!("my-{name}"),
    }
}

/// Grades a project. With `--watch`, grades it again after every change.
fn grade(mut arguments: Parser) -> Result<(), String> {
    let (mut folder, mut watch, mut tests, mut options) = (None, false, false, Vec::new());
    while let Some(argument) = arguments.next().map_err(|error| error.to_string())? {
        match argument {
            Arg::Value(value) if folder.is_none() => folder = Some(PathBuf::from(value)),
            Arg::Long("watch") => watch = true,
            Arg::Long("tests") => tests = true,
            Arg::Long("thorough") => options.push("--thorough"),
            other => return Err(other.unexpected().to_string() + "; try `cargo book help`"),
        }
    }
    let folder = folder.ok_or("which project? As in `cargo book grade ../my-raft`")?;
    if !folder.join("tests/grade.rs").is_file() {
        return Err(format!(
            "{} is no project of `cargo book new`: there is no tests/grade.rs in it",
            folder.display()
        ));
    }
    if tests && !folder.join("tests/own.rs").is_file() {
        let with: Vec<_> = TEMPLATES.iter().filter(|it| it.service.is_some()).collect();
        let with: Vec<_> = with.iter().map(|template| template.name).collect();
        return Err(format!(
            "there is no tests/own.rs in {}: tests of your own are for {}",
            folder.display(),
            with.join(", ")
        ));
    }
    let target = if tests { &["own", "--features", "zoo"][..] } else { &["grade"] };
    let project = Project::find()?;
    moved::find_notebook_again(&project, &folder)?;
    let whole = absolute(&folder)?;
    if !whole.join("target").exists() {
        reuse::take_over(&projects::begun(&project), &whole);
    }
    projects::remember(&project, &whole);
    if !watch {
        let status = test(&folder, target, &options)?;
        process::exit(status.code().unwrap_or(1));
    }
    loop {
        let seen = files(&folder);
        test(&folder, target, &options)?;
        println!("\nWaiting for a change in {} (Ctrl-C ends it) …", folder.display());
        while files(&folder) == seen {
            sleep(LOOK);
        }
    }
}

fn test(folder: &Path, target: &[&str], options: &[&str]) -> Result<process::ExitStatus, String> {
    let cargo = std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into());
    let mut command = Command::new(cargo);
    // Show cargo's progress, because the first compilation takes long.
    command.args(["test", "--test"]).args(target).arg("--").args(options);
    command.current_dir(folder);
    let folder = std::path::absolute(folder).map_err(|error| format!("where are we? {error}"))?;
    templates::compile_in_own_target(&mut command, &folder);
    reuse::forget_other_code(&folder, &files(&folder))?;
    // This variable refers to the notebook's own tool.
    command.env_remove("CARGO_MANIFEST_DIR");
    command.status().map_err(|error| format!("cannot start cargo: {error}"))
}

/// Returns the files on which the grade depends, with their times and lengths.
fn files(folder: &Path) -> Vec<File> {
    let mut files = Vec::new();
    for part in ["src", "tests", "Cargo.toml"] {
        list_files(&folder.join(part), &mut files);
    }
    files
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_package_has_a_name_that_cargo_takes() {
        for (folder, name) in [
            ("../my-raft", "my-raft"),
            ("x/My Raft", "my-raft"),
            ("2pc", "my-2pc"),
            ("test", "my-test"),
        ] {
            assert_eq!(package_name(Path::new(folder)), name);
        }
    }

    /// Writes a project whose test ends with this status. All its files are older than any build.
    fn project(folder: &Path, status: u8) {
        let manifest = "[package]\nname = \"same\"\nedition = \"2024\"\n\
                        [[test]]\nname = \"grade\"\nharness = false\n[workspace]\n";
        let test = format!("fn main() {{ std::process::exit({status}) }}");
        fs::create_dir_all(folder.join("tests")).unwrap();
        for (name, text) in [("Cargo.toml", manifest), ("tests/grade.rs", &test)] {
            fs::write(folder.join(name), text).unwrap();
            let file = fs::File::options().append(true).open(folder.join(name)).unwrap();
            file.set_modified(std::time::UNIX_EPOCH + Duration::from_secs(1 << 30)).unwrap();
        }
    }

    #[test]
    fn projects_of_one_name_are_graded_by_their_own_code() {
        let class = std::env::temp_dir().join(format!("class-{}", process::id()));
        fs::create_dir_all(class.join(".cargo")).unwrap();
        fs::write(class.join(".cargo/config.toml"), "build.target-dir = \"shared\"\n").unwrap();
        // The last one is unpacked over the first.
        for (student, status) in [("first", 0), ("second", 1), ("first", 1)] {
            project(&class.join(student), status);
            let graded = test(&class.join(student), &["grade", "--quiet"], &[]).unwrap();
            assert_eq!(graded.code(), Some(status.into()), "{student}");
        }
        fs::remove_dir_all(class).unwrap();
    }

    #[test]
    #[cfg(unix)]
    fn a_folder_is_one_word_to_a_shell() {
        for folder in ["../my-raft", "../my raft", "it's mine; $HOME"] {
            let command = format!("printf %s {}", typed(Path::new(folder)));
            let output = Command::new("sh").args(["-c", &command]).output().unwrap();
            assert_eq!(String::from_utf8_lossy(&output.stdout), folder);
        }
    }
}
