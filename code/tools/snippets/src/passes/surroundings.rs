//! All that a test depends on besides its own code: the notebook's files, the compiled crates, the compiler and the settings.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::path::Path;
use std::process::Command;
use std::{env, fs};

use anyhow::{Context as _, Result};
use cache::{hash, hash_of_file};
use front::owner;
use front::project::{Project, is_folder_of_a_tool};
use walkdir::{DirEntry, WalkDir};

use crate::externs::Dependency;

/// The beginnings of the environment variables that change how a test is compiled or run.
const SETTINGS: [&str; 9] = [
    "CARGO_BUILD_",
    "CARGO_PROFILE_",
    "DISTSYS_",
    "NOTEBOOK_",
    "RUSTC_",
    "RUSTDOCFLAGS",
    "RUSTFLAGS",
    "RUST_MIN_STACK",
    "RUST_TEST_",
];

/// The files and folders that the notebook's commands write outside the build folder.
const WRITTEN: [&str; 4] = [".staged", "book", "code/projects.txt", "code/web/theme/head.hbs"];

/// The names by which code reaches the disk, the environment, the network or another program. A false alarm only costs time.
const OUTSIDE: [&str; 11] = [
    "Command",
    "Path",
    "PathBuf",
    "TcpStream",
    "UdpSocket",
    "env",
    "fs",
    "include",
    "include_bytes",
    "include_str",
    "option_env",
];

/// The start of the attribute that names a module's file.
pub(crate) const MODULE_PATH: &str = "#[path";

/// The part of the notebook in which a file has been saved, added or removed.
pub(super) enum Change {
    None,
    /// Only among the owner's files.
    Own,
    Course,
}

/// Two hashes, so that an edit of the owner's files does not repeat the course's tests.
pub(super) struct Surroundings {
    /// The hash of the course's code, the compiled library, the compiler and the settings.
    pub(super) course: String,
    /// The hash of the owner's compiled crate, and of all other files that are not pages.
    pub(super) own: String,
    /// Whether the owner's Rust may depend on more than these.
    pub(super) own_code_reaches_outside: bool,
    /// The dates and lengths of the files, from before they were read.
    files: Vec<shell::File>,
}

impl Surroundings {
    pub(super) fn read(project: &Project, crates: &[String]) -> Result<Self> {
        let files = files(project);
        let mut course = Vec::new();
        let mut own = Vec::new();
        let mut own_code_reaches_outside = has_dependency_elsewhere(project)?;
        for (path, ..) in &files {
            let name = project.name_of(path);
            if is_course_code(&name) {
                course.push((name, hash_of_file(path)));
            } else {
                own_code_reaches_outside |= name.ends_with(".rs")
                    && fs::read_to_string(path)
                        .is_ok_and(|code| reaches_outside(&code) || code.contains(MODULE_PATH));
                own.push((name, hash_of_file(path)));
            }
        }
        // The compiled crates reflect what the sources do not show, such as features and Cargo's global configuration.
        let named = crates.iter().filter_map(|it| it.strip_prefix("--extern=")?.split_once('='));
        for (name, file) in named {
            let part = if name == owner::CRATE { &mut own } else { &mut course };
            part.push((name.to_owned(), hash_of_file(Path::new(file))));
        }
        let compilers = [version(Project::rustc())?, version(Command::new(Project::rustdoc()))?];
        let course = hash(&(course, compilers, settings()));
        Ok(Self { course, own: hash(&own), own_code_reaches_outside, files })
    }

    /// Returns what has changed since the files were read.
    pub(super) fn change(&self, project: &Project) -> Change {
        let now = files(project);
        let is_course_s = |(path, ..): &&shell::File| is_course_code(&project.name_of(path));
        if now == self.files {
            Change::None
        } else if now.iter().filter(is_course_s).eq(self.files.iter().filter(is_course_s)) {
            Change::Own
        } else {
            Change::Course
        }
    }
}

/// Returns whether the course's own tests may depend on a file.
pub(super) fn is_course_code(name: &str) -> bool {
    let path = Path::new(name);
    ["code", ".cargo", "book.toml"].iter().any(|it| path.starts_with(it))
        && !path.starts_with(owner::FOLDER)
}

/// Returns whether code uses one of these names as a macro or in a path, or imports it under another name.
pub(super) fn reaches_outside(code: &str) -> bool {
    let is_used = |(at, name): (usize, &str)| {
        let after = code[at + name.len()..].trim_start();
        // Many algorithms have an enum `Command`, whose variants must not count.
        let path = if name == "Command" { "::new" } else { "::" };
        [path, "!", "as "].iter().any(|sign| after.starts_with(sign))
    };
    OUTSIDE.iter().any(|name| code.match_indices(name).any(is_used))
}

fn has_dependency_elsewhere(project: &Project) -> Result<bool> {
    if !owner::has_crate(project) {
        return Ok(false);
    }
    let mut folders = Dependency::all(project)?.into_iter().filter_map(|it| it.folder);
    Ok(folders.any(|folder| !folder.starts_with(project.root())))
}

/// Lists the notebook's files, apart from the pages and from what tools and editors write.
fn files(project: &Project) -> Vec<shell::File> {
    let written = WRITTEN.iter().map(|name| project.root().join(name));
    let written: Vec<_> = written.chain([project.target()]).collect();
    let src = project.src();
    let counts = |entry: &DirEntry| {
        let name = entry.file_name().to_string_lossy();
        let is_left_out = if entry.file_type().is_dir() {
            is_folder_of_a_tool(entry.path())
        } else {
            name.trim_end_matches('~').ends_with(".md") && entry.path().starts_with(&src)
        };
        let is_hidden = name.starts_with('.') && name != ".cargo";
        !is_left_out && !is_hidden && !written.iter().any(|path| path == entry.path())
    };
    let all = WalkDir::new(project.root()).follow_links(true).sort_by_file_name();
    let entries = all.into_iter().filter_entry(|entry| entry.depth() == 0 || counts(entry));
    let described = |entry: DirEntry| {
        let file = entry.metadata().ok().filter(walkdir::Metadata::is_file)?;
        Some((entry.into_path(), file.modified().ok(), file.len()))
    };
    entries.flatten().filter_map(described).collect()
}

fn version(mut compiler: Command) -> Result<Vec<u8>> {
    let output = compiler.arg("-vV").output();
    Ok(output.with_context(|| format!("cannot start {}", compiler.get_program().display()))?.stdout)
}

fn settings() -> BTreeMap<OsString, OsString> {
    let is_setting =
        |name: &str| name != super::FRESH && SETTINGS.iter().any(|start| name.starts_with(start));
    env::vars_os().filter(|(name, _)| is_setting(&name.to_string_lossy())).collect()
}
