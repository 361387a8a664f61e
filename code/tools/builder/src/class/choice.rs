//! Chooses the files of a submission that are graded.

use super::code::Code;
use super::download::Content;
use super::handouts::Handouts;
use super::platforms::Label;
use super::source::{Language, Source, file_name, without_extension};
use super::submissions::{Submission, Upload, cannot_hold_code};
use std::collections::{BTreeMap, BTreeSet};

/// The start of the note on a submission without code.
pub(super) const NO_CODE: &str = "no file in Python or Rust";
const GRADED: &str = "graded";
const EARLIER: &str = "an earlier attempt";
const HANDOUT: &str = "the untouched handout";

/// A submission with the decision about its files.
pub(super) struct Choice<'a> {
    pub(super) submission: &'a Submission<'a>,
    /// The code to grade, or the reason why the teacher has to look at the submission.
    pub(super) solution: Result<Solution<'a>, String>,
    /// The facts that a teacher should know before accepting the mark.
    pub(super) remarks: String,
    /// The notebook's algorithms that the solution uses.
    pub(super) borrowed: BTreeSet<String>,
    attempts: BTreeSet<&'a str>,
    handouts: &'a Handouts,
}

pub(super) struct Solution<'a> {
    pub(super) source: Source,
    /// The path of the main file in the download.
    pub(super) main: &'a str,
    /// The paths of all its files in the download.
    paths: Vec<&'a str>,
}

/// The claim of a file to be the main file, from the weakest to the strongest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Claim {
    Accessory,
    Empty,
    Handout,
    Unknown,
    Solution,
}

impl<'a> Choice<'a> {
    pub(super) fn of(submission: &'a Submission<'a>, handouts: &'a Handouts) -> Self {
        let attempts: BTreeSet<_> = submission.uploads.iter().map(|it| &*it.attempt).collect();
        let last = submission.uploads.iter().filter(|it| attempts.last() == Some(&&*it.attempt));
        let solution = choose(&last.collect::<Vec<_>>(), handouts);
        let rust = solution.iter().filter(|it| it.source.language == Language::Rust);
        let files = rust.flat_map(|it| it.source.files.values());
        let code: String = files.map(|it| shell::decode_lossy(it).0 + "\n").collect();
        let borrowed = handouts.worked.used_in(&code);
        let choice =
            Choice { submission, solution, remarks: String::new(), borrowed, attempts, handouts };
        Choice { remarks: choice.collect_remarks(), ..choice }
    }

    /// Returns the student's file or folder in the download, preferably the one with the main file.
    pub(super) fn item(&self) -> &str {
        let uploads = &self.submission.uploads;
        let main = uploads.iter().find(|it| it.entry.path == self.main());
        main.or(uploads.last()).map_or("", |it| it.item)
    }

    /// Returns the path of the main file, which is empty if none was chosen.
    pub(super) fn main(&self) -> &str {
        self.solution.as_ref().map_or("", |it| it.main)
    }

    pub(super) fn source(&self) -> Option<&Source> {
        self.solution.as_ref().ok().map(|it| &it.source)
    }

    /// Says whether a file is graded, or why it is not.
    pub(super) fn use_of(&self, upload: &Upload) -> &'static str {
        let path = upload.entry.path.as_str();
        match &upload.entry.content {
            _ if self.solution.as_ref().is_ok_and(|it| it.paths.contains(&path)) => GRADED,
            _ if self.attempts.last() != Some(&&*upload.attempt) => EARLIER,
            Content::Refused(reason) => reason,
            Content::Generated => "hidden or generated",
            _ if cannot_hold_code(upload.entry) => "not Python or Rust",
            Content::Read(bytes) if self.handouts.contains(bytes) => HANDOUT,
            _ => "not used",
        }
    }

    pub(super) fn is_untouched(&self) -> bool {
        self.source().is_some_and(|it| self.handouts.contains(&it.files[it.language.main_file()]))
    }

    /// Returns whether the student's own code was left out, so that the wrong file may have been graded.
    pub(super) fn leaves_out_code(&self) -> bool {
        let mut code = self.submission.uploads.iter().filter(|it| !is_routine(it));
        code.any(|it| ![GRADED, EARLIER, HANDOUT].contains(&self.use_of(it)))
    }

    fn collect_remarks(&self) -> String {
        let mut remarks = Vec::from_iter(self.submission.is_late.then(|| "late".to_owned()));
        if let members @ 2.. = self.submission.students.len() {
            remarks.push(format!("a group of {members}"));
        }
        if let attempts @ 2.. = self.attempts.len() {
            remarks.push(format!("the last of {attempts} attempts"));
        }
        for upload in &self.submission.uploads {
            let is_handout = upload.entry.bytes().is_some_and(|it| self.handouts.contains(it));
            match self.use_of(upload) {
                GRADED if is_handout => remarks.push(format!("only {HANDOUT}")),
                GRADED | EARLIER => {}
                _ if is_routine(upload) || self.solution.is_err() => {}
                reason => remarks.push(format!("left out {} ({reason})", upload.name)),
            }
        }
        remarks.extend(self.borrowed.iter().map(|it| format!("uses the notebook's own {it}")));
        remarks.join("; ")
    }
}

/// Returns whether a file can be left out without a remark.
fn is_routine(upload: &Upload) -> bool {
    cannot_hold_code(upload.entry)
        || Code::of(upload.entry, &upload.name).is_some_and(|it| it.is_accessory())
}

fn choose<'a>(uploads: &[&Upload<'a>], handouts: &Handouts) -> Result<Solution<'a>, String> {
    let mut files: Vec<_> = uploads.iter().filter_map(|it| Code::of(it.entry, &it.name)).collect();
    if files.iter().any(|it| !it.is_saved_as_text() && own_claim(it, handouts) == Claim::Solution) {
        // Beside a solution, a text file counts only as a module that is otherwise missing.
        let proper = files.iter().filter(|it| !it.is_saved_as_text());
        let names: BTreeSet<_> = proper.map(|it| it.name.clone()).collect();
        files.retain(|it| {
            !(it.is_saved_as_text() && (it.resembles_solution() || names.contains(&it.name)))
        });
    }
    let claims = claims(&files, handouts);
    let best = claims.iter().copied().max().unwrap_or(Claim::Accessory);
    for upload in uploads {
        // The unread file may be the solution, or one of its modules.
        if let Content::Refused(reason) = upload.entry.content
            && (best < Claim::Solution || Language::of(&upload.name).is_some())
        {
            return Err(format!("cannot read {} ({reason})", upload.entry.path));
        }
    }
    if files.is_empty() {
        return Err(without_code(uploads));
    }
    let (mut mains, mut modules) = (Vec::new(), Vec::new());
    for (file, claim) in files.iter().zip(claims) {
        if claim == best {
            mains.push(file);
        } else if claim != Claim::Handout && !file.has_main_name() {
            modules.push(file);
        }
    }
    // Of equal copies, the last one is graded.
    mains.sort_by_key(|it| it.has_main_name());
    only_solution(&mains, &modules, best).or_else(|reason| {
        mains.retain(|it| it.has_main_name());
        if mains.is_empty() { Err(reason) } else { only_solution(&mains, &modules, best) }
    })
}

/// Returns the most complete solution, provided that the other main files are copies of it.
fn only_solution<'a>(
    mains: &[&Code<'a>],
    modules: &[&Code<'a>],
    claim: Claim,
) -> Result<Solution<'a>, String> {
    let solutions = mains.iter().map(|main| assemble(main, modules));
    let mut solutions = solutions.collect::<Result<Vec<_>, _>>()?;
    solutions.sort_by_key(|it| it.source.files.len());
    let largest = solutions.pop().ok_or(NO_CODE)?;
    let are_copies = solutions.iter().all(|it| largest.source.includes(&it.source));
    if are_copies || claim == Claim::Handout { Ok(largest) } else { Err(unclear(mains)) }
}

fn claims(files: &[Code], handouts: &Handouts) -> Vec<Claim> {
    let mut claims: Vec<_> = files.iter().map(|file| own_claim(file, handouts)).collect();
    let importers: Vec<_> = (0..files.len()).filter(|it| claims[*it] >= Claim::Unknown).collect();
    for index in importers {
        let (importer, words) = (&files[index], files[index].imported_words());
        for (other, file) in files.iter().enumerate().filter(|(other, _)| *other != index) {
            if file.name.starts_with(importer.folder()) && words.contains(&file.module()) {
                // A script that imports `main.py` only tries it out.
                claims[if file.has_main_name() { index } else { other }] = Claim::Accessory;
            }
        }
    }
    claims
}

fn own_claim(file: &Code, handouts: &Handouts) -> Claim {
    if handouts.contains(file.bytes) {
        Claim::Handout
    } else if file.bytes.trim_ascii().is_empty() {
        Claim::Empty
    } else if file.resembles_solution() {
        Claim::Solution
    } else if file.is_accessory() {
        Claim::Accessory
    } else {
        Claim::Unknown
    }
}

/// Joins a main file with the modules in and below its folder.
fn assemble<'a>(main: &Code<'a>, modules: &[&Code<'a>]) -> Result<Solution<'a>, String> {
    let mut chosen = BTreeMap::from([(main.language.main_file(), main)]);
    for module in modules.iter().filter(|it| it.language == main.language) {
        if let Some(name) = module.name.strip_prefix(main.folder()).filter(|it| is_module(it))
            && let Some(other) = chosen.insert(name, module)
            && other.bytes != module.bytes
        {
            return Err(unclear(&[other, module]));
        }
    }
    let files = chosen.iter().map(|(name, file)| (name.to_string(), file.bytes.into())).collect();
    let paths = chosen.values().map(|it| it.path).collect();
    Ok(Solution { source: Source { language: main.language, files }, main: main.path, paths })
}

/// Returns whether a path can be imported. Such a path cannot lead out of its folder on any system.
fn is_module(path: &str) -> bool {
    let is_word = |it: &str| !it.is_empty() && it.chars().all(|c| c.is_alphanumeric() || c == '_');
    let is_program = path == "main.rs" || path.starts_with("bin/") && path.ends_with(".rs");
    without_extension(path).split('/').all(is_word) && !is_program
}

fn unclear(files: &[&Code]) -> String {
    let paths = files.iter().map(|it| it.path).collect::<Vec<_>>().join(" or ");
    format!("unclear which file to grade: {paths}. Keep one, and grade again")
}

/// Says what was handed in instead of code, and how to get it graded.
fn without_code(uploads: &[&Upload]) -> String {
    const LISTED: usize = 3;
    let own =
        uploads.iter().filter(|it| matches!(it.entry.content, Content::Read(_) | Content::Other));
    let mut found: Vec<_> = own.map(|it| description(it)).collect();
    if found.is_empty() {
        return format!("{NO_CODE}: ask the student for the code");
    }
    if found.len() > LISTED {
        found.truncate(LISTED);
        found.push("and more");
    }
    format!(
        "{NO_CODE}, only {}. Save any code as a .py or .rs file of this student in the unpacked download{}, and grade again",
        found.join(", "),
        naming_advice(uploads)
    )
}

fn description<'a>(upload: &'a Upload) -> &'a str {
    let path = &upload.entry.path;
    match file_name(&upload.name) {
        "onlinetext.html" => "online text",
        "" if path.ends_with("_text.html") => "online text",
        "" if path.ends_with("_link.html") => "a link",
        "" => file_name(path),
        name => name,
    }
}

/// Suggests a name by which a new file belongs to the same student, if the platform makes no folders.
fn naming_advice(uploads: &[&Upload]) -> String {
    let mut names =
        uploads.iter().filter(|it| it.item == it.entry.path).map(|it| file_name(it.item));
    let Some(name) = names.next() else { return String::new() };
    let stem = without_extension(name);
    let stem = match Label::parse(name) {
        None => stem.into(),
        Some(label) if label.is_receipt() => format!("{stem}_main"),
        // Canvas numbers every file, but neither a text nor a link.
        Some(label) if label.file.is_empty() => {
            format!("{}_0_main", stem.rsplit_once('_').unwrap_or_default().0)
        }
        Some(label) => format!("{}main", name.strip_suffix(&label.file).unwrap_or(name)),
    };
    format!(", such as {stem}.py")
}
